package io.redtier.operator.rediscluster.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RecoveryStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.observation.ShardedObservation;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.recovery.RecoveryChoice;
import io.redtier.operator.rediscluster.recovery.RecoveryRun;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Automatic recovery of three shards with volumes and without replicas. */
class ShardsAutoRecoveryTest {

    private ModelCluster model = ShardsApprovalTest.formed(0, true);
    private final Set<String> unreachable = new HashSet<>();
    private final RecoveryRun run =
            new RecoveryRun(cluster(), subject -> ShardedObservation.of(subject, view(), 3, false));

    @Test
    void shardsThatFailedTogetherWaitOnlyOnce() {
        stop(1);
        stop(2);
        run.waits(60);

        recover();
        assertThat(recover().getSlots()).isEqualTo("5461-16383");
        assertThat(run.completed()).isEmpty();
        run.ready.add("shop-0");
        assertThat(run.completed()).isPresent();
    }

    @Test
    void aShardThatFailsLaterHasItsOwnTime() {
        stop(2);
        run.waits(40);
        stop(1);
        run.waits(20);

        assertThat(recover().getSlots()).isEqualTo("10922-16383");
        run.waits(40);
        run.grants();
    }

    @Test
    void keepsAPrimaryThatOtherRedisNodesReach() {
        unreachable.add("shop-1");
        assertThat(RecoveryChoice.of(run.plan())).isPresent();
        run.waits(120);
    }

    @Test
    void keepsAPrimaryWhosePodIsReady() {
        stop(1);
        unreachable.add("shop-1");
        run.ready.add("shop-1");
        run.waits(120);
        run.ready.clear();
        run.waits(60);
        run.grants();
    }

    private RecoveryStatus recover() {
        RecoveryStatus record = run.grants().record();
        model = model.as(ShardsApprovalTest.spec(0, true, record.getId()));
        ShardsApprovalTest.heal(model);
        return record;
    }

    private void stop(int ordinal) {
        model.stop(ordinal);
        model.settle();
    }

    private ShardsView view() {
        return new ShardsView(model.view().nodes().stream()
                .map(node -> unreachable.contains(node.pod())
                        ? ShardNode.silent(
                                new NodeView(
                                        node.pod(), "uid", node.ip(), State.UNREACHABLE, false, "", NodeView.Data.NONE),
                                node.placement())
                        : node)
                .toList());
    }

    private static RedisCluster cluster() {
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().setReplicas(0);
        cluster.getSpec().setPersistence(Specs.persistent().getSpec().getPersistence());
        return cluster;
    }
}
