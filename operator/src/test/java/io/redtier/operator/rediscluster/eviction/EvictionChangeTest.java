package io.redtier.operator.rediscluster.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.operator.rediscluster.eviction.MemoryReduction.Usage;
import io.redtier.operator.rediscluster.model.ApprovalOffers;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.sharding.ShardNode.NodeMemory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvictionChangeTest {

    private static final Optional<List<String>> WORKERS =
            Optional.of(List.of("Deployment shop/mail", "CronJob shop/report"));

    private final RedisCluster cluster = Specs.persistent();

    @ParameterizedTest
    @CsvSource({
        "AppendOnly, ,             noeviction",
        "Snapshot,   ,             allkeys-lru",
        "None,       ,             allkeys-lru",
        "AppendOnly, ALLKEYS_LRU,  allkeys-lru",
        "AppendOnly, VOLATILE_TTL, volatile-ttl",
        "None,       NOEVICTION,   noeviction"
    })
    void redisAndPoliciesGetTheSameEvictionPolicy(PersistenceMode mode, EvictionPolicy named, String expected) {
        cluster.getSpec().getPersistence().setMode(mode);
        cluster.getSpec().getMemory().setPolicy(named);

        assertThat(RedisConf.live(cluster, Map.of())).containsEntry("maxmemory-policy", expected);
        assertThat(ClusterFacts.of(cluster).server().evictionPolicy()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "noeviction,   VOLATILE_LRU, true,  false",
        "noeviction,   ,             false, false",
        "allkeys-lru,  ALLKEYS_LFU,  false, false",
        "allkeys-lru,  NOEVICTION,   false, false",
        "volatile-lru, ,             false, true"
    })
    void recognizesTheEditsThatMayWait(String before, EvictionPolicy named, boolean starts, boolean ends) {
        EvictionChange change = change(before, named);

        assertThat(change.starts()).isEqualTo(starts);
        assertThat(change.endsImplicitly()).isEqualTo(ends);
    }

    @Test
    void evictionStartsOnlyIfNoWorkloadIsKnownToNeedItsKeys() {
        EvictionChange change = change("noeviction", EvictionPolicy.ALLKEYS_LRU);

        assertThat(change.objectionToStart(Optional.of(List.of()), Optional.empty()))
                .isEmpty();
        assertThat(message(change.objectionToStart(WORKERS, Optional.empty())))
                .contains(
                        "the policies of Deployment shop/mail, CronJob shop/report",
                        "set spec.memory.policy: noeviction");
        assertThat(message(change.objectionToStart(Optional.empty(), Optional.empty())))
                .contains("has not loaded yet");
    }

    @Test
    void evictionEndsOnlyIfEveryRedisNodeIsKnownToHaveRoom() {
        EvictionChange change = change("allkeys-lru", null);

        assertThat(change.objectionToEnd(usage(90, 100), List.of(), Optional.empty()))
                .isEmpty();
        assertThat(message(change.objectionToEnd(usage(91, 100), List.of(), Optional.empty())))
                .contains("shop-0 is nearly full", "set spec.memory.policy: allkeys-lru");
        assertThat(change.objectionToEnd(usage(91, 200), List.of(), Optional.empty()))
                .as("the same edit raises maxmemory")
                .isEmpty();
        assertThat(message(change.objectionToEnd(usage(10, 100), List.of("shop-1"), Optional.empty())))
                .contains("shop-1 is unknown");
    }

    @Test
    void oneApprovalCoversALowerMaxmemoryInTheSameEdit() {
        EvictionChange change = change("noeviction", EvictionPolicy.ALLKEYS_LRU);
        MemoryReduction reduction = new MemoryReduction(cluster, usage(80, 50), List.of());
        OptionalLong one = OptionalLong.of(1);
        BlockingError error =
                change.objectionToStart(WORKERS, reduction.finding(() -> one)).orElseThrow();
        assertThat(error.message()).contains("exceeds the new maxmemory");

        cluster.getMetadata()
                .setAnnotations(
                        Map.of(ClusterSpec.APPROVE, error.approvals().get(0).id()));
        assertThat(change.objectionToStart(WORKERS, Optional.empty())).isEmpty();
        assertThat(reduction.objection(() -> one)).isEmpty();

        cluster.getMetadata().setGeneration(2L);
        assertThat(change.objectionToStart(WORKERS, Optional.empty())).isPresent();
    }

    @Test
    void policiesSeeAnEvictingRedisWhileTheEndOfEvictionWaits() {
        BlockingError error = change("allkeys-lru", null)
                .objectionToEnd(usage(100, 100), List.of(), Optional.empty())
                .orElseThrow();
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus()
                .setPendingApprovals(
                        List.of(ApprovalOffers.entry("", error.approvals().get(0))));

        assertThat(ClusterFacts.of(cluster).evicts()).isTrue();
    }

    private EvictionChange change(String before, EvictionPolicy named) {
        cluster.getSpec().getMemory().setPolicy(named);
        return new EvictionChange(cluster, before);
    }

    private static List<Usage> usage(long used, long newMax) {
        return List.of(new Usage("shop-0", 1000, new NodeMemory(used, 10, 100), newMax));
    }

    private static String message(Optional<BlockingError> error) {
        return error.orElseThrow().message();
    }
}
