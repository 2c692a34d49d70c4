package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.plan.SentinelSettings;
import io.redtier.operator.rediscluster.plan.SentinelView.Watch;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Answers of one sentinel about itself and the primary that it watches, in one round trip. Immutable.
 *
 * @param info of the server
 * @param watch empty when it knows no primary by the cluster's name
 */
public record SentinelQuery(Info info, Optional<Watch> watch) {

    /** Sentinel passes over a replica that it has not heard from for three of its rounds of INFO. */
    private static final long STALE_MILLIS = 30_000;

    /** And over one that has not answered five of its PINGs. */
    private static final long SILENT_MILLIS = 5_000;

    /** @param readings takes what it says of its users, if it is the pod */
    static SentinelQuery of(Jedis jedis, PodRef pod, ClusterCredentials credentials, ObservedNodeConfig readings) {
        String name = credentials.clusterName();
        try (Pipeline pipeline = jedis.pipelined()) {
            Response<Object> info = pipeline.sendCommand(Command.INFO, Info.SENTINEL_SECTIONS);
            Response<Object> primary = pipeline.sendCommand(Command.SENTINEL, "MASTER", name);
            Response<Object> address = pipeline.sendCommand(Command.SENTINEL, "GET-MASTER-ADDR-BY-NAME", name);
            Response<Object> sentinels = pipeline.sendCommand(Command.SENTINEL, "SENTINELS", name);
            Response<Object> replicas = pipeline.sendCommand(Command.SENTINEL, "REPLICAS", name);
            Runnable users = readings.askUsers(pod.name(), pipeline);
            pipeline.sync();

            Info said = Info.parse(SafeEncoder.encode((byte[]) info.get()));
            if (said.belongsTo(credentials.clusterUid(), pod.uid())) {
                users.run();
            }
            return new SentinelQuery(said, watch(said, primary, address, sentinels, replicas));
        }
    }

    private static Optional<Watch> watch(
            Info info,
            Response<Object> primary,
            Response<Object> address,
            Response<Object> sentinels,
            Response<Object> replicas) {
        Map<String, String> fields;
        try {
            fields = BuilderFactory.STRING_MAP.build(primary.get());
        } catch (JedisDataException e) {
            if (e.getMessage().contains("No such master")) {
                return Optional.empty();
            }
            throw e;
        }
        Set<String> flags = Set.copyOf(Arrays.asList(fields.get("flags").split(",")));
        return Optional.of(new Watch(
                // For seconds after a promotion the fields have the epoch of the new primary and the address of the old
                // one.
                BuilderFactory.STRING_LIST.build(address.get()).get(0),
                number(fields, "config-epoch"),
                new SentinelSettings(
                        (int) number(fields, "quorum"),
                        number(fields, "down-after-milliseconds"),
                        number(fields, "failover-timeout"),
                        (int) number(fields, "parallel-syncs")),
                flags.contains("s_down") || flags.contains("o_down"),
                flags.contains("failover_in_progress"),
                number(fields, "s-down-time"),
                addresses(known(sentinels)),
                addresses(known(replicas)),
                addresses(known(replicas).filter(replica -> !info.isTilted()).filter(SentinelQuery::isCandidate))));
    }

    /** Whether a sentinel that says this of a replica would promote it. */
    public static boolean isCandidate(Map<String, String> replica) {
        return "slave".equals(replica.get("flags"))
                && "ok".equals(replica.get("master-link-status"))
                && !"0".equals(replica.get("slave-priority"))
                && Long.parseLong(replica.getOrDefault("info-refresh", "0")) < STALE_MILLIS
                && Long.parseLong(replica.getOrDefault("last-ok-ping-reply", "0")) < SILENT_MILLIS;
    }

    /** Omits the links of a standby's relay, which announce port 0. A sentinel finds them again after every reset. */
    private static Stream<Map<String, String>> known(Response<Object> reply) {
        return ((List<?>) reply.get())
                .stream().map(BuilderFactory.STRING_MAP::build).filter(one -> !"0".equals(one.get("port")));
    }

    private static Set<String> addresses(Stream<Map<String, String>> known) {
        return known.map(one -> one.get("ip")).collect(Collectors.toUnmodifiableSet());
    }

    private static long number(Map<String, String> fields, String name) {
        return Long.parseLong(fields.getOrDefault(name, "0"));
    }
}
