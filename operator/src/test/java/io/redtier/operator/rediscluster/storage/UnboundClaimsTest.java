package io.redtier.operator.rediscluster.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.TypedLocalObjectReference;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.storage.UnboundClaims.Outdated;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UnboundClaimsTest {

    private final RedisCluster cluster = Specs.persistent();

    @Test
    void aCorrectedStorageClassReplacesWhatNeverGotAVolume() {
        PersistentVolumeClaim typo = claim(0, "fsat", null);
        cluster.getSpec().getPersistence().setStorageClassName("fast");

        Outdated outdated = UnboundClaims.choose(cluster, Optional.of(set("fsat")), List.of(typo));

        assertThat(outdated.set()).as("nobody can change its templates").isPresent();
        assertThat(outdated.claims()).containsExactly(typo);
        assertThat(UnboundClaims.choose(cluster, Optional.of(set("fast")), List.of(claim(0, "fast", null))))
                .as("it may come")
                .isEqualTo(Outdated.NOTHING);
    }

    @Test
    void whatAnEarlierRedisClusterLeftWithoutAVolumeIsReplaced() {
        PersistentVolumeClaim typo = claim(0, "fsat", null);
        cluster.getSpec().getPersistence().setStorageClassName("fast");
        assertThat(UnboundClaims.choose(cluster, Optional.empty(), List.of(typo))
                        .claims())
                .containsExactly(typo);

        cluster.getSpec().getPersistence().setStorageClassName(null);
        assertThat(UnboundClaims.choose(cluster, Optional.empty(), List.of(typo))
                        .claims())
                .as("the default class is asked for")
                .containsExactly(typo);
    }

    @Test
    void aVolumeIsNeverTouchedNorIsWhatAPersonHasMade() {
        cluster.getSpec().getPersistence().setStorageClassName("fast");
        PersistentVolumeClaim own = new PersistentVolumeClaimBuilder(claim(1, "slow", null))
                .editMetadata()
                .withLabels(Map.of())
                .endMetadata()
                .build();

        assertThat(UnboundClaims.choose(cluster, Optional.of(set("slow")), List.of(claim(0, "slow", "pv"), own)))
                .isEqualTo(Outdated.NOTHING);
        assertThat(UnboundClaims.choose(cluster, Optional.empty(), List.of(claim(0, "slow", "pv"), own)))
                .isEqualTo(Outdated.NOTHING);
    }

    @Test
    void whilePersistenceIsAddedUnboundClaimsAreDeletedBetweenTwoStatefulSets() {
        startAddingPersistence();
        PersistentVolumeClaim typo = claim(0, "fsat", null);
        PersistentVolumeClaim restored = claim(2, "fsat", null);
        restored.getSpec().setDataSource(new TypedLocalObjectReference(null, "VolumeSnapshot", "monday"));
        PersistentVolumeClaim own = claim(3, "fsat", null);
        own.getMetadata().setLabels(Map.of());

        assertThat(UnboundClaims.choose(cluster, Optional.empty(), List.of(typo, claim(1, "fsat", "pv"), restored, own))
                        .claims())
                .containsExactly(typo);
    }

    @Test
    void aClaimOfTheDefaultClassStaysWhateverItsAge() {
        startAddingPersistence();
        StatefulSet set = set(null);
        set.getMetadata().setCreationTimestamp("2027-01-01T12:00:01Z");
        PersistentVolumeClaim claim = claim(0, "standard", null);
        claim.getMetadata().setCreationTimestamp("2027-01-01T12:00:00Z");

        assertThat(UnboundClaims.choose(cluster, Optional.of(set), List.of(claim)))
                .isEqualTo(Outdated.NOTHING);
    }

    @Test
    void aRollbackDeletesOnlyTheUnboundClaims() {
        startAddingPersistence();
        cluster.getMetadata().setCreationTimestamp("2027-01-01T12:00:00Z");
        StatefulSet set = set(null);
        set.getSpec().setVolumeClaimTemplates(List.of());
        List<PersistentVolumeClaim> claims = List.of(claim(0, "fast", null), claim(1, "fast", "pv"));
        claims.forEach(claim -> claim.getMetadata().setCreationTimestamp("2027-01-01T13:00:00Z"));

        assertThat(UnboundClaims.choose(cluster, Optional.of(set), claims))
                .isEqualTo(new Outdated(Optional.empty(), List.of(claims.getFirst())));
    }

    private void startAddingPersistence() {
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setPersistence(PersistenceMode.None);
    }

    private static StatefulSet set(String storageClass) {
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withName("shop")
                .endMetadata()
                .withNewSpec()
                .withVolumeClaimTemplates(claim(0, storageClass, null))
                .endSpec()
                .build();
    }

    private static PersistentVolumeClaim claim(int ordinal, String storageClass, String volume) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("data-shop-" + ordinal)
                .withLabels(Map.of(Labels.CLUSTER, "shop"))
                .endMetadata()
                .withNewSpec()
                .withStorageClassName(storageClass)
                .withVolumeName(volume)
                .endSpec()
                .build();
    }
}
