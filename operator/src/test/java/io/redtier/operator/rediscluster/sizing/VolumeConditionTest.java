package io.redtier.operator.rediscluster.sizing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeConditionTest {

    @ParameterizedTest
    @CsvSource({
        "AppendOnly, 300Mi, 100Mi, ",
        "AppendOnly, 299Mi, 299Mi, 300Mi",
        "AppendOnly, 100Mi, 1Gi, ",
        "Snapshot, 200Mi, 200Mi, ",
        "Snapshot, 199Mi, 199Mi, 200Mi",
        "None, 1Mi, 1Mi, "
    })
    void namesTheSizeThatMaxmemoryNeeds(PersistenceMode mode, String size, String capacity, String advice) {
        RedisCluster cluster = Specs.persistent();
        cluster.getSpec().getMemory().setMaxMemory(new Quantity("100Mi"));
        cluster.getSpec().getPersistence().setMode(mode);
        cluster.getSpec().getPersistence().setSize(new Quantity(size));
        PersistentVolumeClaim claim =
                Serialization.unmarshal("status: {capacity: {storage: " + capacity + "}}", PersistentVolumeClaim.class);

        assertThat(VolumeCondition.of(cluster, List.of(claim))
                        .map(found -> found.message().replaceFirst(".*size to (\\w+).*", "$1")))
                .isEqualTo(Optional.ofNullable(advice));
    }
}
