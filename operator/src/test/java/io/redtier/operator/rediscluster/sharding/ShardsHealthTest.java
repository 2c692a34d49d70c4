package io.redtier.operator.rediscluster.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.ShardedObservation;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.sharding.ModelServer.Row;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What nodes that have just met have yet to tell each other. */
class ShardsHealthTest {

    private static final ShardsSpec FOUR = new ShardsSpec(4, 0, 5000, false, false, "");
    private static final ShardsSpec THREE = new ShardsSpec(3, 0, 5000, false, false, "");

    private final ModelCluster model = new ModelCluster(FOUR, 4);

    @BeforeEach
    void form() {
        ModelSteps steps = new ModelSteps(model, ModelSteps.NEVER_KILLED);
        model.settle();
        for (int round = 0; round < 4; round++) {
            ShardsPlanner.plan(model.view(), FOUR).steps().forEach(steps::execute);
            model.settle();
        }
        assertThat(ShardsHealth.shortcomings(model.view(), FOUR)).isEmpty();
    }

    @Test
    void aNewPrimaryServesItsSlotsBeforeItsPodIsReady() {
        assertThat(state(Set.of("shop-0", "shop-1", "shop-2")).takesWrites()).isTrue();
        assertThat(state(Set.of()).takesWrites())
                .as("the Service has no endpoint")
                .isFalse();
    }

    private ClusterState state(Set<String> ready) {
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().setShards(4);
        cluster.getSpec().setReplicas(0);
        return ClusterState.of(
                Optional.empty(),
                new Rollout(new RollingUpdate(RollingSet.none(), RollingSet.none()), false, Optional.empty(), false),
                ShardedObservation.of(cluster, model.view(), 4, false),
                new ClusterPods(List.of(), 4, List.of(), ready));
    }

    @Test
    void everyNodeKnowsWhoOwnsTheSlots() {
        model.servers.get(3).table.replaceAll((id, row) -> new Row(row.ip(), row.epoch(), Slots.NONE, row.primaryId()));

        assertThat(ShardsHealth.shortcomings(model.view(), FOUR))
                .containsExactly("shop-3 knows the owners of only 4096 slots");
    }

    @Test
    void whoStillHasAShardIsLookedAtAlsoWhereItsPodIsOneTooMany() {
        assertThat(ShardsHealth.shortcomings(model.view(), THREE)).containsExactly("4 of 3 primaries own slots");
        model.servers.get(3).importing.put(0, model.servers.get(0).id);

        assertThat(ShardsHealth.shortcomings(model.view(), THREE))
                .containsExactly("4 of 3 primaries own slots", "shop-3 has slots that are being migrated");
    }

    @Test
    void slotsStayWhereTheyAreUntilEveryOwnerKnowsTheEpochsOfTheOthers() {
        assertThat(ShardsPlanner.plan(model.view(), THREE).steps()).anyMatch(MoveSlots.class::isInstance);
        Map<String, Row> heard = model.servers.get(0).table;
        heard.replaceAll((id, row) -> new Row(row.ip(), row.epoch() - 1, row.slots(), row.primaryId()));

        assertThat(ShardsHealth.shortcomings(model.view(), FOUR))
                .containsExactly("shop-0 has not learned the config epoch of shop-1 yet");
        assertThat(ShardsPlanner.plan(model.view(), THREE).steps()).noneMatch(MoveSlots.class::isInstance);
    }

    @Test
    void slotsStayWhereTheyAreWhileTwoOwnersHaveOneEpoch() {
        model.servers.get(1).epoch = model.servers.get(0).epoch;
        model.servers.forEach(server -> server.table.computeIfPresent(
                model.servers.get(1).id, (id, row) -> model.servers.get(1).row()));

        assertThat(ShardsHealth.shortcomings(model.view(), FOUR)).isNotEmpty();
        assertThat(ShardsPlanner.plan(model.view(), THREE).steps()).noneMatch(MoveSlots.class::isInstance);
    }

    @Test
    void newPrimariesWithEqualEpochsGetSlots() {
        ShardsSpec six = new ShardsSpec(6, 0, 5000, false, false, "");
        ModelCluster grown = model.as(six);
        grown.scale(6);
        ModelSteps steps = new ModelSteps(grown, ModelSteps.NEVER_KILLED);
        ShardsPlanner.plan(grown.view(), six).steps().forEach(steps::execute);
        grown.settle();
        ModelServer first = grown.servers.get(4);
        ModelServer second = grown.servers.get(5);
        first.epoch = 0;
        second.epoch = 0;
        second.table.put(first.id, first.row());
        first.table.put(second.id, new Row(second.ip, grown.servers.get(0).epoch + 1, Slots.NONE, ""));

        assertThat(ShardsPlanner.plan(grown.view(), six).steps()).anyMatch(MoveSlots.class::isInstance);
    }

    @Test
    void anEpochThatItsOwnerForgotHoldsNothingUp() {
        Map<String, Row> heard = model.servers.get(0).table;
        heard.replaceAll((id, row) -> new Row(row.ip(), row.epoch() + 10, row.slots(), row.primaryId()));

        assertThat(ShardsHealth.shortcomings(model.view(), FOUR)).isEmpty();
        assertThat(ShardsPlanner.plan(model.view(), THREE).steps()).anyMatch(MoveSlots.class::isInstance);
    }
}
