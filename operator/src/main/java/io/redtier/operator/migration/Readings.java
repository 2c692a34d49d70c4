package io.redtier.operator.migration;

import io.redtier.operator.migration.audit.NodeReading;
import io.redtier.operator.migration.audit.ServerSettings;
import io.redtier.runtime.protocol.InfoReply;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import redis.clients.jedis.args.ClientType;

/** Reads what a {@link PromotionGate} judges. Changes nothing on the servers. */
final class Readings {

    private static final Pattern CLIENT_ID = Pattern.compile("^id=(\\d+)");

    private Readings() {}

    /** Before Redis 7.0, CONFIG GET takes only one pattern. */
    static ServerSettings ofSource(Node primary) {
        return ServerSettings.of(primary.settings("*"), primary.info().fields());
    }

    /** Reads the counters before the link, so that an error is never attributed to a link that has been replaced. */
    static NodeReading ofCopy(Node node) {
        InfoReply info = node.info();
        Optional<String> client = CLIENT_ID
                .matcher(node.jedis().clientList(ClientType.MASTER))
                .results()
                .map(match -> match.group(1))
                .findFirst();
        Map<String, String> config = node.jedis().configGet(ServerSettings.NAMES.toArray(String[]::new));
        // The value -1 means that the process has never had a link.
        boolean everUp = client.isPresent()
                || (!info.isPrimary()
                        && !info.text("master_link_down_since_seconds").equals("-1"));
        return new NodeReading(
                node.name(),
                info.text("run_id"),
                new NodeReading.Link(info.text("master_host"), client.filter(any -> info.isLinkUp()), everUp),
                info.number("unexpected_error_replies"),
                info.number("evicted_keys"),
                info.keys() == 0 && info.number("master_repl_offset") == 0,
                new NodeReading.Memory(
                        info.usedBytes(), Math.max(info.number("used_memory"), info.number("used_memory_rss"))),
                ServerSettings.of(config, info.fields()));
    }
}
