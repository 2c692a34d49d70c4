package io.redtier.operator.rediscluster.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.Specs;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class UnboundClaimsMockTest {

    KubernetesClient client;

    @Test
    void aNewStatefulSetFindsNeitherAnUnboundClaimNorItsPendingPod() {
        RedisCluster cluster = Specs.persistent();
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setPersistence(PersistenceMode.None);
        create("shop-0", null, "Running", "configuration");
        create("shop-1", "pv", "Pending", "data-shop-1");
        create("shop-2", null, "Pending", "data-shop-2");

        UnboundClaims.deleteBeforeNewSet(cluster, client);

        assertThat(client.persistentVolumeClaims().inNamespace("shop").list().getItems())
                .extracting(claim -> claim.getMetadata().getName())
                .containsExactly("data-shop-1");
        assertThat(client.pods().inNamespace("shop").list().getItems())
                .extracting(pod -> pod.getMetadata().getName())
                .containsExactlyInAnyOrder("shop-0", "shop-1");
    }

    private void create(String pod, String volume, String phase, String mountedClaim) {
        client.resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withNamespace("shop")
                        .withName("data-" + pod)
                        .addToLabels(Labels.CLUSTER, "shop")
                        .endMetadata()
                        .withNewSpec()
                        .withStorageClassName("fsat")
                        .withVolumeName(volume)
                        .endSpec()
                        .build())
                .create();
        client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withNamespace("shop")
                        .withName(pod)
                        .addToLabels(Labels.CLUSTER, "shop")
                        .endMetadata()
                        .withNewSpec()
                        .addNewVolume()
                        .withNewPersistentVolumeClaim(mountedClaim, false)
                        .endVolume()
                        .endSpec()
                        .withNewStatus()
                        .withPhase(phase)
                        .endStatus()
                        .build())
                .create();
    }
}
