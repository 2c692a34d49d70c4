package io.redtier.operator.rediscluster.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.BlockingError;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VolumeClassesTest {

    private static final Instant MADE = Instant.parse("2026-12-20T12:00:00Z");

    private final RedisCluster cluster = Specs.persistent();

    @Test
    void aClaimWithoutAVolumeIsNamedWithItsClassAndWhatHelps() {
        assertThat(trouble(claim(0, "fsat", null))).as("it may come").isEmpty();
        assertThat(VolumeClasses.problem(cluster, List.of(claim(0, "fsat", null)), MADE.plusSeconds(61)))
                .get()
                .extracting(BlockingError::message)
                .asString()
                .contains("data-shop-0 (StorageClass fsat)")
                .endsWith("correct spec.persistence.storageClassName: unbound claims are recreated");

        cluster.getSpec().getPersistence().setStorageClassName("fast");
        assertThat(trouble(claim(0, "fsat", null), claim(1, "fast", null)))
                .as("left by a RedisCluster with a typing error")
                .get()
                .extracting(BlockingError::message)
                .asString()
                .startsWith("no volume is bound to data-shop-0 (StorageClass fsat). ");
    }

    @Test
    void volumesWithDataStayAndAreNamed() {
        assertThat(trouble(claim(0, "slow", "pv"))).as("any class will do").isEmpty();

        cluster.getSpec().getPersistence().setStorageClassName("fast");
        assertThat(trouble(claim(0, "slow", "pv")))
                .get()
                .extracting(BlockingError::message)
                .asString()
                .contains("data-shop-0 (StorageClass slow)", "one volume at a time");
        assertThat(trouble(claim(3, "slow", "pv"))).as("no pod uses it").isEmpty();
    }

    private Optional<BlockingError> trouble(PersistentVolumeClaim... claims) {
        return VolumeClasses.problem(cluster, List.of(claims), MADE);
    }

    private static PersistentVolumeClaim claim(int ordinal, String storageClass, String volume) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("data-shop-" + ordinal)
                .withCreationTimestamp(MADE.toString())
                .endMetadata()
                .withNewSpec()
                .withStorageClassName(storageClass)
                .withVolumeName(volume)
                .endSpec()
                .build();
    }
}
