package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.top.Top;
import io.redtier.kubectl.top.TopReader;
import io.redtier.kubectl.top.TopText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows who uses the memory of Redis. */
@Command(
        name = "top",
        description =
                "Lists caches, locks, queues and limits by memory and operations, with the biggest and the hottest keys.")
final class TopCommand extends NamespacesCommand {

    @Option(
            names = "--cluster",
            paramLabel = "[NAMESPACE/]NAME",
            description = "Show only this RedisCluster or ExternalRedis.")
    private String cluster;

    @Option(
            names = "--sort-by",
            paramLabel = "COLUMN",
            defaultValue = "memory",
            description = "Order of the owners: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
    private TopReader.Order order;

    @Option(
            names = "--limit",
            paramLabel = "NUMBER",
            defaultValue = "20",
            description = "Number of owners, and of keys, to show. Default: ${DEFAULT-VALUE}.")
    private int limit;

    @Mixin
    private OutputFormat output;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        if (limit < 1) {
            throw new PluginFailure(ExitCode.USAGE, "--limit " + limit + " is out of range; use 1 or more");
        }
        TopReader reader = new TopReader(this::isWanted);
        kubectl.list(Kind.CachePolicy.resource() + "," + Kind.RateLimitPolicy.resource())
                .forEach(reader::addPolicy);
        redises(kubectl, terminal).forEach(reader::addRedis);
        Top top = reader.result(order, limit);
        if (top.isEmpty()) {
            terminal.say("no policy"
                    + (allNamespaces() ? "" : " in namespace " + kubectl.namespace())
                    + " reports keys or operations" + (cluster == null ? "" : " on '" + cluster + "'")
                    + "; new keys appear within about a minute"
                    + (allNamespaces() ? "" : ", and -A includes all namespaces"));
        }
        output.print(terminal, top, () -> TopText.lines(top, terminal.style()));
        OperatorCheck operator = new OperatorCheck(kubectl, terminal);
        return operator.warn(operator.outdated(), ExitCode.OK);
    }

    /** A team may be allowed to read its policies, but not the Redis that they use. */
    private static List<JsonNode> redises(Kubectl kubectl, Terminal terminal) {
        try {
            return kubectl.list(Kind.RedisCluster.resource() + "," + Kind.ExternalRedis.resource());
        } catch (PluginFailure e) {
            terminal.say("the totals of each Redis are omitted: " + e.getMessage());
            return List.of();
        }
    }

    private boolean isWanted(String redis) {
        String plain = redis.replace("/externalredis.", "/");
        return cluster == null
                || List.of(redis, plain).stream().anyMatch(id -> id.equals(cluster) || id.endsWith("/" + cluster));
    }
}
