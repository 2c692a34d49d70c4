package io.redtier.operator.migration;

import io.redtier.crds.conditions.MigrationConditions.SourceCompatible;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.conditions.StatusCondition.Truth;
import io.redtier.operator.externalredis.ExternalNodes;
import io.redtier.operator.externalredis.Obstacle;
import io.redtier.operator.migration.Compatibility.Target;
import io.redtier.operator.migration.audit.ServerSettings;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The result of the checks before a copy. Immutable.
 *
 * @param condition the condition {@code SourceCompatible}
 * @param slots the slots of each shard of a Redis Cluster, such as {@code 0-5460,7000}, in ascending order
 * @param dataBytes the memory that the data of all shards uses
 * @param maxRdbVersion the highest {@code REDIS} RDB version that the RedisCluster loads; 0 if it is not known
 * @param maxValkeyRdbVersion the highest {@code VALKEY} RDB version that the RedisCluster loads; 0 for none
 * @param maxDataBytes the {@code maxmemory} of the RedisCluster's nodes; 0 if it is not known
 * @param settings the settings of each primary; empty if the source did not answer
 */
public record SourceCheck(
        StatusCondition condition,
        List<String> slots,
        long dataBytes,
        int maxRdbVersion,
        int maxValkeyRdbVersion,
        long maxDataBytes,
        List<ServerSettings> settings) {

    /** @param target empty while no Redis node of the RedisCluster answers */
    static SourceCheck run(ExternalNodes external, Optional<Target> target) {
        List<SourceFacts> primaries = List.of();
        List<ServerSettings> settings = List.of();
        StatusCondition condition;
        try (SourceNodes source = SourceNodes.connect(external, false)) {
            primaries = source.shards().stream().map(SourceFacts::probe).toList();
            settings = source.primaries().stream().map(Readings::ofSource).toList();
            condition = target.isPresent()
                    ? Compatibility.of(external.spec().getMode(), primaries, target.get())
                    : SourceCompatible.WAITING_FOR_PODS.with(
                            "the source is reachable; the other checks need a running Redis pod of this RedisCluster");
        } catch (Obstacle | JedisException e) {
            Obstacle cause = SourceErrors.of(e);
            condition = SourceCompatible.TYPE.because(cause.reason(), cause.getMessage());
        }
        Optional<ServerVersion> version = target.map(node -> ServerVersion.of(node.info()));
        return new SourceCheck(
                condition,
                primaries.stream()
                        .map(primary -> primary.slots().ranges())
                        .filter(ranges -> !ranges.isEmpty())
                        .toList(),
                Compatibility.dataBytes(primaries),
                version.map(ServerVersion::maxRdbVersion).orElse(0),
                version.map(ServerVersion::maxValkeyRdbVersion).orElse(0),
                target.map(Target::maxMemory).orElse(0L),
                settings);
    }

    /** Returns whether the copy may start. */
    public boolean passed() {
        return condition.truth() == Truth.TRUE;
    }
}
