package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** A RedisCluster whose StorageClass is corrected. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class StorageClassIT {

    private static final String NAMESPACE = "storage-class";
    private static final String SPEC = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 16Mi}
            persistence: {mode: AppendOnly, size: 64Mi, storageClassName: %s, reclaimPolicy: Retain}
            """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void aTypoIsCorrectedAndAVolumeWithDataIsNeverTouched() {
        PersistentVolumeClaim bound;
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, NAMESPACE, SPEC.formatted("standrad"))) {
            PersistentVolumeClaim typo =
                    eventually("a claim that nobody binds").until(this::claim, claim -> claim != null);
            assertThat(typo.getSpec().getVolumeName()).isNull();

            shop.apply(SPEC.formatted("standard"));

            shop.awaitHealthy();
            bound = claim();
            assertThat(bound.getMetadata().getUid())
                    .isNotEqualTo(typo.getMetadata().getUid());
            assertThat(bound.getSpec().getStorageClassName()).isEqualTo("standard");
            assertThat(bound.getSpec().getVolumeName()).isNotBlank();
            shop.write(10, 0);
            assertThatThrownBy(() -> shop.apply(SPEC.formatted("limited")))
                    .as("there is data")
                    .isInstanceOf(KubernetesClientException.class)
                    .hasMessageContaining("storageClassName");
        }
        try (ClusterUnderTest again = new ClusterUnderTest(kubernetes, NAMESPACE, SPEC.formatted("limited"))) {
            again.awaitCondition("ConfigurationApplied", "False", "VolumesOfAnotherClass");
            try (Jedis redis = again.connect("shop")) {
                assertThat(redis.get("key-9")).isEqualTo("value-9");
            }
            assertThat(claim().getMetadata().getUid())
                    .isEqualTo(bound.getMetadata().getUid());
        }
    }

    private PersistentVolumeClaim claim() {
        return kubernetes
                .client()
                .persistentVolumeClaims()
                .inNamespace(NAMESPACE)
                .withName("data-shop-0")
                .get();
    }
}
