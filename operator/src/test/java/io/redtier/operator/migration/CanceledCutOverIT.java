package io.redtier.operator.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.externalredis.ExternalNodes;
import io.redtier.operator.externalredis.ForeignServers;
import io.redtier.testredis.RedisProcess;
import java.util.Map;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** Cut-overs that are given up because of what happens to the source. */
class CanceledCutOverIT extends MigrationFixture {

    private static final String REPLICAS = "min-replicas-to-write";

    @Test
    void aSourceIsNotCutOverWhileItsSentinelsStillNameTheOldPrimary() {
        RedisProcess source = primary();
        RedisProcess successor = servers.replicaOf(source);
        awaitLink(successor);
        Copies target = new Copies(copyOf(source));
        String sentinel = servers.sentinel(source);
        try (Jedis jedis = new Jedis(sentinel, 26379)) {
            jedis.auth(ForeignServers.SENTINEL_PASSWORD);
            jedis.sentinelSet("mymaster", Map.of("down-after-milliseconds", "600000"));
        }
        servers.awaitKnown(sentinel, successor);
        // The first step of a failover. The sentinel must not undo it.
        on(successor, jedis -> jedis.aclSetUser("default", "-slaveof"));
        on(successor, jedis -> jedis.sendCommand(Node.command("REPLICAOF"), "NO", "ONE"));
        until(() -> on(source, jedis -> jedis.info("replication")), info -> info.contains("connected_slaves:1"));

        advanceTo("SourceFailover", new CutOver(FENCE, true, clock), external(Mode.Sentinel, sentinel), target);

        assertThat(target.isCommitted()).isFalse();
        assertThat(setting(source, REPLICAS)).isEqualTo("0");
        assertThat(setting(successor, REPLICAS)).isEqualTo("0");
    }

    @Test
    void aFenceThatCannotBeLiftedIsReportedAndLiftedWhenItsNodeReturns() {
        RedisProcess source = primary();
        RedisProcess replica = servers.replicaOf(source);
        awaitLink(replica);
        ExternalNodes external = external(Mode.Standalone, source.host(), user("+@all ~*", source, replica));
        Copies crashing = new Copies(copyOf(source)) {
            @Override
            public void commit(String writeCounters) {
                throw new IllegalStateException("no answer");
            }
        };
        CutOver cutOver = new CutOver(FENCE, true, clock);
        assertThatThrownBy(() -> advanceTo("CutOverComplete", cutOver, external, crashing))
                .hasMessage("no answer");

        on(source, jedis -> jedis.aclSetUser("mover", "off"));
        on(replica, jedis -> jedis.aclSetUser("mover", "off"));
        assertThat(cutOver.advance(external, crashing).condition().reason()).isEqualTo("FenceNotLifted");

        on(source, jedis -> jedis.aclSetUser("mover", "on"));
        assertThat(FenceRollback.cancel(external, FENCE, () -> false)).isEmpty();
        assertThat(setting(source, REPLICAS)).isEqualTo("0");
        assertThat(setting(replica, REPLICAS)).isNotEqualTo("0");

        on(replica, jedis -> jedis.aclSetUser("mover", "on"));
        assertThat(FenceRollback.cancel(external, FENCE, () -> false)).isEmpty();
        assertThat(setting(replica, REPLICAS)).isEqualTo("0");
    }

    @Test
    void aCancellationWithoutTheExternalRedisReportsThatTheFenceMayRemain() {
        RedisCluster cluster = new RedisCluster();
        cluster.setMetadata(new ObjectMetaBuilder().withUid("the-uid").build());

        assertThat(new Migration(null, null, null, clock).abort(cluster, null))
                .map(StatusCondition::reason)
                .contains("FenceNotLifted");
    }
}
