package io.redtier.operator.rediscluster.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who takes the place of a primary in a planned failover; three shards with two replicas each. */
class FailoverCandidateTest {

    private static final ShardsSpec SPEC = new ShardsSpec(3, 2, 5000, false, false, "");
    private static final long MANY = 10 << 20;

    private final ModelCluster model = new ModelCluster(SPEC, 9);
    private Shard shard;

    @BeforeEach
    void form() {
        ModelSteps steps = new ModelSteps(model, ModelSteps.NEVER_KILLED);
        model.settle();
        for (int round = 0; round < 8; round++) {
            ShardsPlanner.plan(model.view(), SPEC).steps().forEach(steps::execute);
            model.settle();
        }
        shard = SlotOwnership.of(model.view()).shards().get(0);
        assertThat(shard.replicas()).hasSize(2);
    }

    @Test
    void theOneThatIsTheLeastBehind() {
        assertThat(candidate(MANY - 1000, MANY - 10))
                .contains(shard.replicas().get(1).pod());
        assertThat(candidate(MANY - 10, MANY - 1000))
                .contains(shard.replicas().get(0).pod());
    }

    @Test
    void nobodyWhileWritesWouldHaveToWaitForLong() {
        assertThat(candidate(0, MANY / 2)).isEmpty();
    }

    private Optional<String> candidate(long first, long second) {
        Map<String, Long> offsets = Map.of(
                shard.primary().pod(), MANY,
                shard.replicas().get(0).pod(), first,
                shard.replicas().get(1).pod(), second);
        SlotOwnership ownership = SlotOwnership.of(new ShardsView(model.view().nodes().stream()
                .map(node -> at(node, offsets.getOrDefault(node.pod(), 0L)))
                .toList()));
        return ownership
                .failoverCandidate(ownership.shards().get(0), node -> true)
                .map(ShardNode::pod);
    }

    private static ShardNode at(ShardNode node, long offset) {
        NodeView pod = node.node();
        Data was = pod.data();
        return new ShardNode(
                new NodeView(
                        pod.pod(),
                        pod.uid(),
                        pod.ip(),
                        pod.state(),
                        false,
                        pod.roleLabel(),
                        new Data(
                                was.role(),
                                was.replicationId(),
                                "",
                                offset,
                                was.keys(),
                                was.primaryHost(),
                                was.linkUp(),
                                was.version())),
                node.placement(),
                node.id(),
                node.key(),
                node.vitals(),
                node.entries());
    }
}
