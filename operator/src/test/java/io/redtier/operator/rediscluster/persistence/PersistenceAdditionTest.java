package io.redtier.operator.rediscluster.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.admission.PodAdmission;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.DataVolumes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The decisions about the StatefulSet, the pods and the claims while persistence is being added. */
class PersistenceAdditionTest {

    private static final Instant NOW = Instant.parse("2027-01-01T12:00:00Z");

    private final StatefulSet withClaims = set("new", true);
    private final StatefulSet withoutClaims = set("old", false);

    @Test
    void aMissingPodIsCreatedAfterItsClaimWhileAnotherPodLacksItsVolume() {
        PodSupply supply = PodSupply.of(withClaims, List.of(adopted(0), adopted(1)), List.of());

        assertThat(supply.missing())
                .extracting(object -> object.getMetadata().getName())
                .containsExactly("data-shop-2", "shop-2");
        Pod pod = (Pod) supply.missing().getLast();
        assertThat(pod.getMetadata().getLabels()).containsEntry(ClusterPods.REVISION, "revision");
        assertThat(DataVolumes.isMissingIn(pod.getSpec())).isFalse();
    }

    @Test
    void anExistingClaimIsUsedUnlessItIsBeingDeleted() {
        List<Pod> pods = List.of(adopted(0), adopted(1));
        PersistentVolumeClaim claim = claim(NOW);
        assertThat(PodSupply.of(withClaims, pods, List.of(claim)).missing())
                .extracting(HasMetadata::getKind)
                .containsExactly("Pod");

        claim.getMetadata().setDeletionTimestamp(NOW.toString());
        assertThat(PodSupply.of(withClaims, pods, List.of(claim)).missing()).isEmpty();
    }

    @Test
    void endedAndExcessPodsAreDeleted() {
        Pod ended = adopted(1);
        ended.getStatus().setPhase("Failed");
        Pod excess = adopted(3);

        assertThat(PodSupply.of(withClaims, List.of(adopted(0), ended, adopted(2), excess), List.of())
                        .unwanted())
                .containsExactly(ended, excess);
    }

    @Test
    void aControllerThatIsNotBlockedGetsNoHelp() {
        assertThat(PodSupply.of(withClaims, List.of(pod(withClaims, 0)), List.of())
                        .missing())
                .isEmpty();
        assertThat(PodSupply.of(withoutClaims, List.of(pod(withoutClaims, 0)), List.of())
                        .missing())
                .isEmpty();
    }

    @Test
    void reconciliationsWaitForTheTransferOfAllPodsButNotForever() {
        List<Pod> partly = List.of(adopted(0), orphan(1));

        assertThat(SetReplacement.isTransferringPods(withClaims, partly, NOW)).isTrue();
        assertThat(SetReplacement.isTransferringPods(withClaims, List.of(pod(withoutClaims, 1)), NOW))
                .isTrue();
        assertThat(SetReplacement.isTransferringPods(withClaims, partly, NOW.plusSeconds(30)))
                .isFalse();
        assertThat(SetReplacement.isTransferringPods(withClaims, List.of(adopted(0), adopted(1)), NOW))
                .isFalse();
    }

    @Test
    void aNewStatefulSetKeepsThePodsOfAnUnfinishedScaleIn() {
        assertThat(SetReplacement.replicasToAdopt(withClaims, List.of(orphan(0), orphan(7))))
                .isEqualTo(8);
    }

    @Test
    void onlyVolumesThatThisRedisClusterHasCreatedAreUsed() {
        RedisCluster cluster = Specs.persistent();
        cluster.getMetadata().setCreationTimestamp(NOW.toString());
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setPersistence(PersistenceMode.None);

        assertThat(EarlierVolumes.objection(cluster, List.of(), List.of(claim(NOW.minusSeconds(1)))))
                .hasValueSatisfying(error -> assertThat(error.message()).endsWith(" data-shop-2"));
        assertThat(EarlierVolumes.objection(cluster, List.of(), List.of(claim(NOW))))
                .as("it may be older, because timestamps have whole seconds")
                .isPresent();
        assertThat(EarlierVolumes.objection(cluster, List.of(), List.of(claim(NOW.plusSeconds(1)))))
                .isEmpty();
    }

    @Test
    void aStatusWithoutThePersistenceIsCorrectedIfAPodLacksItsVolume() {
        RedisCluster cluster = Specs.persistent();
        cluster.setStatus(new RedisClusterStatus());

        assertThat(PersistenceProgress.correction(cluster, List.of(adopted(0))))
                .map(RedisClusterStatus::getPersistence)
                .contains(PersistenceMode.None);
        assertThat(PersistenceProgress.correction(cluster, List.of(pod(withClaims, 0))))
                .isEmpty();
    }

    @Test
    void persistenceIsNotInEffectWhileARollbackWouldRemoveTheVolumes() {
        RedisCluster cluster = Specs.persistent();
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setPersistence(PersistenceMode.None);

        withClaims
                .getMetadata()
                .setAnnotations(Map.of(
                        "redtier.io/proven-template",
                        Serialization.asJson(withoutClaims.getSpec().getTemplate())));
        assertThat(PersistenceProgress.of(cluster, Optional.of(withClaims), List.of(), pod -> true)
                        .inEffect())
                .isEqualTo(PersistenceMode.None);

        withClaims.getMetadata().setAnnotations(Map.of());
        assertThat(PersistenceProgress.of(cluster, Optional.of(withClaims), List.of(), pod -> true)
                        .inEffect())
                .isEqualTo(PersistenceMode.AppendOnly);
    }

    private Pod adopted(int ordinal) {
        Pod pod = pod(withoutClaims, ordinal);
        pod.getMetadata().getOwnerReferences().getFirst().setUid("new");
        return pod;
    }

    private Pod orphan(int ordinal) {
        Pod pod = pod(withoutClaims, ordinal);
        pod.getMetadata().setOwnerReferences(List.of());
        return pod;
    }

    private static Pod pod(StatefulSet set, int ordinal) {
        return new PodBuilder(PodAdmission.pod(set, set.getSpec().getTemplate(), "shop-" + ordinal))
                .editMetadata()
                .withCreationTimestamp(NOW.toString())
                .endMetadata()
                .withNewStatus()
                .withPhase("Running")
                .endStatus()
                .build();
    }

    private static PersistentVolumeClaim claim(Instant created) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("data-shop-2")
                .withLabels(Map.of(Labels.CLUSTER, "shop"))
                .withCreationTimestamp(created.toString())
                .endMetadata()
                .withNewSpec()
                .withVolumeName("volume")
                .endSpec()
                .build();
    }

    private static StatefulSet set(String uid, boolean claims) {
        return Serialization.unmarshal(
                """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: shop, namespace: shop, uid: %s, generation: 1, creationTimestamp: "%s"}
            spec:
              replicas: 3
              selector: {matchLabels: {redtier.io/component: redis}}
              template:
                metadata: {labels: {redtier.io/component: redis}}
                spec: {volumes: %s}
              volumeClaimTemplates: %s
            status: {observedGeneration: 1, updateRevision: revision}
            """.formatted(
                                uid,
                                NOW,
                                claims ? "[]" : "[{name: data, emptyDir: {}}]",
                                claims ? "[{metadata: {name: data}}]" : "[]"),
                StatefulSet.class);
    }
}
