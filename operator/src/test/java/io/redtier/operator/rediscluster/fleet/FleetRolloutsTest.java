package io.redtier.operator.rediscluster.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.status.Conditions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FleetRolloutsTest {

    private final List<RedisCluster> all =
            IntStream.range(0, 6).mapToObj(FleetRolloutsTest::cluster).toList();
    private final List<RedisCluster> watched = new ArrayList<>(all);
    private FleetRollouts leader = leader("halt-1");

    @Test
    void aPlaceCountsImmediatelyButIsUsedOnlyWhenStored() {
        all.parallelStream().forEach(cluster -> leader.update(cluster, Demand.READY, watched::stream));
        assertThat(rolling()).isEmpty();

        all.forEach(this::store);
        assertThat(rolling()).hasSize(2);
    }

    @Test
    void aNewLeaderKnowsThePlacesInUse() {
        reconcile(Demand.READY, 0, 1, 2);
        leader = leader("halt-1");

        reconcile(Demand.READY, 5, 4, 3, 2);
        reconcile(Demand.UNHEALTHY, 0, 1);

        assertThat(rolling()).containsExactly(0, 1);
        assertThat(condition(2).message()).contains("at most 2");
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "BLOCKED"})
    void aPlaceIsFreeOnceItsReleaseIsStored(Demand demand) {
        reconcile(Demand.READY, 0, 1);
        leader.update(all.get(0), demand, watched::stream);
        reconcile(Demand.READY, 2);
        assertThat(rolling()).containsExactly(1);

        store(all.get(0));
        reconcile(Demand.READY, 2, 0);
        assertThat(rolling()).containsExactly(1, 2);
    }

    @Test
    void deletedAndUnhealthyRedisClustersHoldNoPlace() {
        reconcile(Demand.READY, 0, 1);
        watched.remove(0);
        all.get(1).getMetadata().setDeletionTimestamp("2026-01-01T00:00:00Z");

        reconcile(Demand.UNHEALTHY, 2);
        reconcile(Demand.READY, 3, 4, 5);

        assertThat(rolling()).contains(3, 4).doesNotContain(2, 5);
    }

    @Test
    void aNamespaceThatIsWatchedAgainDoesNotExceedTheLimit() {
        reconcile(Demand.READY, 0, 1);
        watched.remove(0);
        reconcile(Demand.READY, 2);
        watched.add(all.get(0));
        leader = leader("halt-1");

        assertThat(rolling()).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"ROLLED_BACK", "STALLED"})
    void aFailureHaltsTheOthersUntilAnAdministratorContinues(Demand failure) {
        reconcile(Demand.READY, 0, 1, 2);
        reconcile(failure, 0);
        reconcile(Demand.READY, 1, 2, 3);
        assertThat(rolling()).containsExactly(1);
        assertThat(condition(3).message()).contains("team-0/shop failed", "rollouts.continueAfter=halt-1");

        leader = leader("halt-2");
        reconcile(failure, 0);
        reconcile(Demand.READY, 1, 2, 3);
        assertThat(rolling()).containsExactly(1, 2);

        reconcile(failure, 2);
        reconcile(Demand.READY, 3);
        assertThat(condition(3).message()).contains("team-2/shop failed", "halt-2");
    }

    @Test
    void theHaltSurvivesTheFailedRedisClusterAndTheLeader() {
        reconcile(Demand.READY, 0, 1, 2);
        reconcile(Demand.ROLLED_BACK, 0);
        watched.remove(0);
        reconcile(Demand.NONE, 1);
        reconcile(Demand.BLOCKED, 2);
        leader = leader("halt-1");

        reconcile(Demand.READY, 3, 2);

        assertThat(rolling()).isEmpty();
    }

    @Test
    void aFailedRepairHaltsNoOtherRedisCluster() {
        reconcile(Demand.UNHEALTHY, 0);
        reconcile(Demand.ROLLED_BACK, 0);
        reconcile(Demand.READY, 1);

        assertThat(rolling()).containsExactly(1);
    }

    @Test
    void automaticUpgradesShareThePlaces() {
        reconcile(Demand.READY, 0);
        reconcile(Demand.BLOCKED, 1);

        assertThat(leader.beginUpgrade(all.get(1), watched::stream).orElseThrow())
                .contains("comes first");
        assertThat(leader.beginUpgrade(all.get(2), watched::stream)).isEmpty();
        assertThat(leader.beginUpgrade(all.get(3), watched::stream).orElseThrow())
                .contains("at most 2");
    }

    @Test
    void rejectsALimitOfZero() {
        assertThatThrownBy(() -> new FleetRollouts(new ClusterMemory(), 0, "")).hasMessageContaining("1 or more");
    }

    private void reconcile(Demand demand, int... indexes) {
        for (int index : indexes) {
            leader.mayRoll(all.get(index), watched::stream);
            leader.update(all.get(index), demand, watched::stream);
            store(all.get(index));
        }
    }

    private void store(RedisCluster cluster) {
        RedisClusterStatus status = new RedisClusterStatus();
        status.setConditions(
                Conditions.merge(null, leader.condition(cluster).stream().toList(), 1L, Instant.EPOCH));
        status.setRolloutHalt(leader.halt(cluster).orElse(null));
        cluster.setStatus(status);
    }

    private List<Integer> rolling() {
        return IntStream.range(0, all.size())
                .filter(index -> leader.mayRoll(all.get(index), watched::stream))
                .boxed()
                .toList();
    }

    private StatusCondition condition(int index) {
        return leader.condition(all.get(index)).orElseThrow();
    }

    private static FleetRollouts leader(String haltId) {
        return new FleetRollouts(new ClusterMemory(), 2, haltId);
    }

    private static RedisCluster cluster(int index) {
        RedisCluster cluster = Specs.standalone();
        cluster.getMetadata().setNamespace("team-" + index);
        cluster.getMetadata().setUid("uid-" + index);
        return cluster;
    }
}
