package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.plan.SentinelSettings;
import io.redtier.operator.rediscluster.plan.SentinelView.Suspicion;
import io.redtier.operator.rediscluster.plan.SentinelView.Watch;
import io.redtier.runtime.protocol.SentinelEntry;
import java.util.List;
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

/**
 * Answers of one sentinel about itself and the primary that it watches, in one round trip. Immutable.
 *
 * @param info of the server
 * @param watch empty when it knows no primary by the cluster's name
 */
public record SentinelQuery(Info info, Optional<Watch> watch) {

    /** @param readings takes what it says of its users, if it is the pod */
    static SentinelQuery of(Jedis jedis, PodRef pod, ClusterCredentials credentials, ObservedNodeConfig readings) {
        String name = credentials.primaryName();
        try (Pipeline pipeline = jedis.pipelined()) {
            Response<Object> info = pipeline.sendCommand(Command.INFO, Info.SENTINEL_SECTIONS);
            Response<Object> primary = pipeline.sendCommand(Command.SENTINEL, "MASTER", name);
            Response<Object> address = pipeline.sendCommand(Command.SENTINEL, "GET-MASTER-ADDR-BY-NAME", name);
            Response<Object> sentinels = pipeline.sendCommand(Command.SENTINEL, "SENTINELS", name);
            Response<Object> replicas = pipeline.sendCommand(Command.SENTINEL, "REPLICAS", name);
            Runnable users = readings.askUsers(pod.name(), pipeline);
            pipeline.sync();

            Info said = Info.parse(info.get());
            if (said.belongsTo(pod.uid())) {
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
        SentinelEntry fields;
        try {
            fields = entry(primary.get());
        } catch (JedisDataException e) {
            if (e.getMessage().contains("No such master")) {
                return Optional.empty();
            }
            throw e;
        }
        // For seconds after a promotion the fields have the epoch of the new primary and the address of the old one.
        String ip = BuilderFactory.STRING_LIST.build(address.get()).get(0);
        return Optional.of(new Watch(
                ip,
                fields.number("config-epoch"),
                new SentinelSettings(
                        (int) fields.number("quorum"),
                        fields.number("down-after-milliseconds"),
                        fields.number("failover-timeout"),
                        (int) fields.number("parallel-syncs")),
                new Suspicion(fields.isDown(), fields.number("s-down-time")),
                fields.isFailingOver(),
                addresses(known(sentinels)),
                addresses(known(replicas)),
                addresses(known(replicas).filter(replica -> !info.isTilted()).filter(SentinelEntry::isCandidate))));
    }

    /** Omits the links of a standby's relay, which announce port 0. A sentinel finds them again after every reset. */
    private static Stream<SentinelEntry> known(Response<Object> reply) {
        return ((List<?>) reply.get())
                .stream().map(SentinelQuery::entry).filter(one -> !one.address().isRelayLink());
    }

    private static Set<String> addresses(Stream<SentinelEntry> known) {
        return known.map(one -> one.address().host()).collect(Collectors.toUnmodifiableSet());
    }

    private static SentinelEntry entry(Object reply) {
        return new SentinelEntry(BuilderFactory.STRING_MAP.build(reply));
    }
}
