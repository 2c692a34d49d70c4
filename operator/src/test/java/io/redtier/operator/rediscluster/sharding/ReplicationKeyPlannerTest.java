package io.redtier.operator.rediscluster.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Step;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Every shard has a key of its own, and each of its nodes has it. */
class ReplicationKeyPlannerTest {

    private static final ShardsSpec SPEC = new ShardsSpec(3, 1, 5000, true, false, "");

    private final ModelCluster model = new ModelCluster(SPEC, SPEC.pods());

    ReplicationKeyPlannerTest() {
        untilNothingIsLeftToDo();
    }

    @Test
    void nodesOfAnEarlierVersionGetAKeyPerShardAndReplicasAfterTheirPrimaries() {
        model.servers.forEach(server -> server.key = "the same for all");

        List<String> first = steps();
        assertThat(first).hasSize(3).allMatch(step -> step.startsWith("RenewKey of "));
        carryOut();
        assertThat(steps()).hasSize(3).allMatch(step -> step.startsWith("ShareKey of "));
        untilNothingIsLeftToDo();

        assertOneKeyPerShard();
    }

    @Test
    void nodesWithoutAnyKeyGetOne() {
        model.servers.forEach(server -> server.key = "");

        untilNothingIsLeftToDo();

        assertOneKeyPerShard();
        assertThat(model.servers).noneMatch(server -> server.key.isEmpty());
    }

    @Test
    void aReplicaThatHasLostItsKeyGetsThatOfItsPrimary() {
        Shard shard = SlotOwnership.of(model.view()).shards().get(0);
        ShardNode replica = shard.replicas().get(0);
        model.servers.get(replica.node().ordinal()).renewKey();

        assertThat(steps()).containsExactly("ShareKey of " + shard.primary().pod() + " with " + replica.pod());
    }

    @Test
    void aNodeThatIsInNoShardKeepsTheKeyOfNone() {
        model.scale(SPEC.pods() + 1);
        untilNothingIsLeftToDo();
        model.servers.get(SPEC.pods()).key = model.servers.get(0).key;

        assertThat(steps()).containsExactly("RenewKey of shop-" + SPEC.pods());
    }

    private void assertOneKeyPerShard() {
        List<Set<String>> keys = SlotOwnership.of(model.view()).shards().stream()
                .map(shard -> shard.members().map(ShardNode::key).collect(Collectors.toSet()))
                .toList();
        assertThat(keys).hasSize(3).doesNotHaveDuplicates().allMatch(ofShard -> ofShard.size() == 1);
    }

    private List<String> steps() {
        return plan().steps().stream().map(Step::describe).toList();
    }

    private Plan plan() {
        model.settle();
        return ShardsPlanner.plan(model.view(), SPEC);
    }

    private void carryOut() {
        plan().steps().forEach(new ModelSteps(model, ModelSteps.NEVER_KILLED)::execute);
    }

    private void untilNothingIsLeftToDo() {
        for (int round = 0; !plan().steps().isEmpty(); round++) {
            assertThat(round).isLessThan(20);
            carryOut();
        }
    }
}
