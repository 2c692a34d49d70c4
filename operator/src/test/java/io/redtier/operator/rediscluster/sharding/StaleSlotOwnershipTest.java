package io.redtier.operator.rediscluster.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.sharding.ModelServer.Row;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import io.redtier.operator.rediscluster.sharding.ShardStep.Release;
import io.redtier.operator.rediscluster.sharding.ShardStep.Takeover;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes that have not heard yet who owns what, and those that nobody needs where they are. */
class StaleSlotOwnershipTest {

    private static final int MOVED = ModelCluster.SAMPLES[0];

    @Test
    void whoSleptThroughAMoveOfSlotsHearsOfItBeforeItTakesOver() {
        ModelCluster model = formed(new ShardsSpec(3, 1, 5000, true, false, ""));
        ModelServer replica = replicaOf(model, 0);
        model.stop(replica.ordinal);
        move(model, 0, 1);
        model.stop(0);
        model.wipe(0);
        model.restart(0, false);
        model.restart(replica.ordinal, true);

        Plan meets = ShardsPlanner.plan(model.view(), model.spec);
        meets.steps().forEach(new ModelSteps(model, ModelSteps.NEVER_KILLED)::execute);
        Plan plan = ShardsPlanner.plan(model.view(), model.spec);

        assertThat(meets.steps()).isNotEmpty().noneMatch(Takeover.class::isInstance);
        assertThat(plan.steps()).noneMatch(Takeover.class::isInstance);
        assertThat(plan.problems()).anySatisfy(problem -> assertThat(problem.message())
                .isEqualTo("shop-" + replica.ordinal + " will replace its lost primary as soon as it learns that slots "
                        + MOVED + " now belong to other shards"));

        heal(model);

        assertThat(replica.isPrimary()).isTrue();
        for (int s = 0; s < ModelCluster.SAMPLES.length; s++) {
            assertThat(model.served(s)).as("key %d", s).isEqualTo(1);
        }
    }

    @Test
    void aReplicaThatHasNotHeardOfAnElectionKeepsItsCopy() {
        ModelCluster model = formed(new ShardsSpec(3, 2, 5000, true, false, ""));
        ModelServer primary = model.servers.get(0);
        Row lastHeard = primary.row();
        model.stop(0);
        model.settle();
        ModelServer elected = model.servers.stream()
                .filter(server -> server.slots.equals(lastHeard.slots()) && server != primary)
                .findFirst()
                .orElseThrow();
        ModelServer late = replicaOf(model, elected.ordinal);
        late.primaryId = primary.id;
        late.masterHost = primary.ip;
        late.table.put(primary.id, lastHeard);

        assertThat(ShardsPlanner.plan(model.view(), model.spec).steps()).noneMatch(Release.class::isInstance);
    }

    @Test
    void aReplicaOfAPrimaryWithoutSlotsCanLeadAShardThatIsMissing() {
        ModelCluster model =
                formed(new ShardsSpec(3, 1, 5000, true, false, "")).as(new ShardsSpec(4, 0, 5000, true, false, ""));
        ModelServer leaves = model.servers.get(4);
        leaves.release();
        model.servers.get(3).release();
        model.servers.get(3).follow(leaves);

        heal(model);

        assertThat(SlotOwnership.of(model.view()).shards()).hasSize(4);
    }

    private static ModelServer replicaOf(ModelCluster model, int primary) {
        return model.servers.stream()
                .filter(server -> server.primaryId.equals(model.servers.get(primary).id))
                .findFirst()
                .orElseThrow();
    }

    private static ModelCluster formed(ShardsSpec spec) {
        ModelCluster model = new ModelCluster(spec, spec.pods());
        heal(model);
        model.write();
        return model;
    }

    private static void heal(ModelCluster model) {
        ModelSteps steps = new ModelSteps(model, ModelSteps.NEVER_KILLED);
        for (int round = 0; round < 9; round++) {
            ShardsPlanner.plan(model.view(), model.spec).steps().forEach(steps::execute);
            model.settle();
        }
    }

    private static void move(ModelCluster model, int from, int to) {
        List<ShardNode> nodes = model.view().nodes();
        new ModelSteps(model, ModelSteps.NEVER_KILLED)
                .execute(new MoveSlots(
                        nodes.get(from),
                        nodes.get(to),
                        Slots.of(List.of(MOVED)),
                        List.of(),
                        model.spec.largestKeyBytes(),
                        "a test moves it"));
        model.settle();
    }
}
