package io.redtier.operator.migration;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.crds.rediscluster.Promotion;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SourceSpec;
import io.redtier.operator.rediscluster.ObservedNodes;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.plan.NodeStorage.FileState;
import io.redtier.operator.rediscluster.plan.NodeView;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterTargetTest {

    @Test
    void aPlannedPromotionWaitsForTheFirstRewrite() {
        RedisCluster cluster = Specs.persistent();
        cluster.getSpec().setSource(new SourceSpec());
        cluster.getSpec().getSource().setPromote(Promotion.StopWrites);
        NodeView copy = ObservedNodes.replica(0, 9, 100);
        NodeView rewriting = copy.with(copy.data().storage().with(FileState.BEING_WRITTEN));
        ClusterTarget target = new ClusterTarget(null, null, cluster, List.of(rewriting), null, null, null, null);

        assertThatThrownBy(() -> target.open(0)).hasMessageContaining("waits until the append-only file of shop-0");
    }
}
