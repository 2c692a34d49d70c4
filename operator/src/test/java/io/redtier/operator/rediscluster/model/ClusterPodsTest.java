package io.redtier.operator.rediscluster.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.Specs;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClusterPodsTest {

    private final RedisCluster sharded = withUid(Specs.sharded()); // wants six pods

    @Test
    void aPodThatTheStatefulSetIsToHaveCountsThoughItIsGoneThisSecond() {
        ClusterPods pods =
                ClusterPods.of(sharded, List.of(set(sharded, 9, "uid")), pods(sharded, 8), List.of(), pod -> "a");

        assertThat(pods.dataReplicas()).isEqualTo(9);
        assertThat(pods.data()).extracting(PodRef::ordinal).containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8);
        assertThat(pods.data().get(8)).satisfies(pod -> {
            assertThat(pod.name()).isEqualTo(ClusterNames.primary(sharded) + "-8");
            assertThat(pod.uid()).isEmpty();
        });
    }

    @Test
    void podsThatAreStillThereCountWhateverTheStatefulSetWants() {
        ClusterPods pods =
                ClusterPods.of(sharded, List.of(set(sharded, 6, "uid")), pods(sharded, 8), List.of(), pod -> "a");

        assertThat(pods.dataReplicas()).isEqualTo(6);
        assertThat(pods.data()).hasSize(8);
    }

    @Test
    void theStatefulSetOfAnEarlierRedisClusterSaysNothing() {
        ClusterPods pods =
                ClusterPods.of(sharded, List.of(set(sharded, 9, "another")), pods(sharded, 9), List.of(), pod -> "a");

        assertThat(pods.dataReplicas()).isZero();
        assertThat(pods.data()).hasSize(6).allMatch(pod -> pod.uid().isEmpty());
    }

    @Test
    void underSentinelPodsThatAreTooManyCountUntilTheyMayGo() {
        RedisCluster sentinel = withUid(Specs.sentinel());

        assertThat(ClusterPods.of(sentinel, List.of(set(sentinel, 5, "uid")), List.of(), List.of(), pod -> "a")
                        .data())
                .hasSize(5);
    }

    @Test
    void anAbsentPodIsEmptyOnlyIfItsClaimIsKnownToHaveNoVolume() {
        RedisCluster persistent = withUid(Specs.persistent());
        List<PersistentVolumeClaim> claims = List.of(
                claim("data-shop-0")
                        .editSpec()
                        .withVolumeName("pvc-0")
                        .endSpec()
                        .build(),
                claim("data-shop-1").build());

        assertThat(ClusterPods.of(persistent, List.of(set(persistent, 3, "uid")), List.of(), claims, pod -> "a")
                        .data())
                .extracting(PodRef::unused)
                .containsExactly(false, true, false);
    }

    @Test
    void aPodWhoseClaimHasNoVolumeHasNeverRun() {
        RedisCluster sentinel = withUid(Specs.sentinel());
        List<Pod> pods = pods(sentinel, 3);
        for (int i = 0; i < 3; i++) {
            pods.get(i)
                    .getSpec()
                    .setVolumes(List.of(new VolumeBuilder()
                            .withName("data")
                            .withNewPersistentVolumeClaim("data-" + i, false)
                            .build()));
        }
        List<PersistentVolumeClaim> claims = List.of(
                claim("data-0").editSpec().withVolumeName("pvc-0").endSpec().build(),
                claim("data-1").build(),
                claim("data-2")
                        .editSpec()
                        .withNewDataSource("snapshot.storage.k8s.io", "VolumeSnapshot", "backup")
                        .endSpec()
                        .build());

        assertThat(ClusterPods.of(sentinel, List.of(set(sentinel, 3, "uid")), pods, claims, pod -> "a")
                        .data())
                .extracting(PodRef::unused)
                .containsExactly(false, true, false);
    }

    @Test
    void withoutAStatefulSetTheVolumesThatWereKeptSayHowManyPodsItTakes() {
        RedisCluster persistent = withUid(Specs.persistent()); // wants three pods
        List<PersistentVolumeClaim> claims = IntStream.range(0, 5)
                .mapToObj(i -> claim("data-shop-" + i)
                        .editSpec()
                        .withVolumeName("pvc-" + i)
                        .endSpec()
                        .build())
                .toList();

        ClusterPods pods = ClusterPods.of(persistent, List.of(), List.of(), claims, pod -> "a");

        assertThat(pods.dataReplicas()).isEqualTo(5);
        assertThat(pods.data()).hasSize(5);
        assertThat(ClusterPods.of(persistent, List.of(set(persistent, 3, "uid")), List.of(), claims, pod -> "a")
                        .dataReplicas())
                .isEqualTo(3);
    }

    private static PersistentVolumeClaimBuilder claim(String name) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .endSpec();
    }

    private static RedisCluster withUid(RedisCluster cluster) {
        cluster.getMetadata().setUid("uid");
        return cluster;
    }

    private static StatefulSet set(RedisCluster cluster, int replicas, String owner) {
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withName(ClusterNames.primary(cluster))
                .withUid("set")
                .withOwnerReferences(new OwnerReferenceBuilder().withUid(owner).build())
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .endSpec()
                .build();
    }

    private static List<Pod> pods(RedisCluster cluster, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new PodBuilder()
                        .withNewMetadata()
                        .withName(ClusterNames.primary(cluster) + "-" + i)
                        .withUid("pod-" + i)
                        .withLabels(Labels.of(cluster.getMetadata().getName(), Labels.REDIS))
                        .withOwnerReferences(
                                new OwnerReferenceBuilder().withUid("set").build())
                        .endMetadata()
                        .withNewSpec()
                        .endSpec()
                        .withNewStatus()
                        .endStatus()
                        .build())
                .toList();
    }
}
