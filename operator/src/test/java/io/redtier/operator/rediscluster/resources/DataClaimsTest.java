package io.redtier.operator.rediscluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.Specs;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DataClaimsTest {

    @Test
    void whatAnEarlierVersionWroteIntoTheTemplateStaysWhileTheStatefulSetExists() {
        StatefulSet present = statefulSet(Specs.persistent());
        template(present).getMetadata().setLabels(Labels.of("shop", Labels.REDIS));
        RedisCluster larger = Specs.persistent();
        larger.getSpec().getPersistence().setSize(new Quantity("2Gi"));

        StatefulSet kept = DataClaims.keep(statefulSet(larger), Stream.of(present), false);

        assertThat(template(kept)).isEqualTo(template(present));
        assertThat(template(DataClaims.keep(statefulSet(larger), Stream.empty(), false))
                        .getMetadata()
                        .getLabels())
                .as("a new one")
                .containsEntry(Labels.CLUSTER, "shop")
                .doesNotContainKey(Labels.INSTANCE);
    }

    private static PersistentVolumeClaim template(StatefulSet set) {
        return set.getSpec().getVolumeClaimTemplates().get(0);
    }

    private static StatefulSet statefulSet(RedisCluster cluster) {
        return RedisStatefulSet.desired(cluster, "redis", 3, NodeConfig.initial(cluster));
    }
}
