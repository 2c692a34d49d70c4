package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.testredis.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** External access becomes unencrypted only with {@code tls: {enabled: false}}, and existing access keeps working. */
@Slow
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class ExternalAccessTlsIT {

    private static final String SPEC = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 64Mi}
            externalAccess: {type: NodePort, replicas: 1}
            """;
    private static final String PLAINTEXT = SPEC + "tls: {enabled: false}\n";
    private static final String REACHABLE = "ExternallyReachable";

    EmbeddedCluster kubernetes;

    @TempDir
    Path directory;

    @Test
    void newAccessWaitsForAChoiceAndThenSurvivesDeletionAndRestore() {
        NamespaceArchive archive;
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "tls-choice", SPEC)) {
            shop.awaitHealthy();
            assertThat(external(shop, Service.class).get()).isNull();
            assertThat(external(shop, NetworkPolicy.class).get()).isNull();
            shop.awaitCondition(REACHABLE, "False", "TlsRequired");
            PodTemplateSpec template = template(shop);

            apply(shop, PLAINTEXT);
            eventually().until(() -> external(shop, Deployment.class).get() != null);
            assertThat(template(shop)).isEqualTo(template);

            apply(shop, SPEC.replace("NodePort", "LoadBalancer"));
            Resource<Service> service = external(shop, Service.class);
            eventually().until(() -> service.get().getSpec().getType(), "LoadBalancer"::equals);
            String uid = service.get().getMetadata().getUid();
            service.delete();
            eventually("the Service is recreated")
                    .until(
                            service::get,
                            found -> found != null
                                    && !found.getMetadata().getUid().equals(uid));
            shop.awaitCondition(REACHABLE, "True", "Reachable");
            archive = new NamespaceArchive(kubernetes, "tls-choice", directory);
        }
        archive.restore(
                "tls-choice-copy",
                object -> object instanceof Secret || object instanceof ConfigMap || object instanceof RedisCluster);
        try (ClusterUnderTest copy =
                new ClusterUnderTest(kubernetes, "tls-choice-copy", SPEC.replace("NodePort", "LoadBalancer"))) {
            copy.awaitCondition(REACHABLE, "True", "Reachable");
        }
    }

    @Test
    void removingTlsKeepsItOnUntilItIsDisabled() {
        String spec = SPEC + "persistence: {mode: AppendOnly, size: 1Gi}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "tls-removed", spec + "tls: {}\n")) {
            shop.awaitHealthy();
            shop.awaitCondition(REACHABLE, "True", "Reachable");
            PodTemplateSpec template = template(shop);

            apply(shop, spec);
            assertThat(shop.status().getPlan()).noneMatch(step -> step.getStep().contains("without TLS"));
            shop.awaitCondition(REACHABLE, "True", "TlsRemoved");
            shop.awaitHealthy();
            assertThat(shop.externalBinding()).containsEntry("tls", "true");
            assertThat(template(shop)).isEqualTo(template);

            apply(shop, spec + "tls: {enabled: false}\n");
            eventually().until(() -> shop.externalBinding().get("uri"), uri -> uri.startsWith("redis://"));
        }
    }

    private static void apply(ClusterUnderTest shop, String spec) {
        shop.apply(spec);
        Long generation =
                object(shop, RedisCluster.class, "shop").get().getMetadata().getGeneration();
        eventually().until(() -> shop.status().getObservedGeneration(), generation::equals);
    }

    private static PodTemplateSpec template(ClusterUnderTest shop) {
        return object(shop, StatefulSet.class, "shop").get().getSpec().getTemplate();
    }

    private static <T extends HasMetadata> Resource<T> external(ClusterUnderTest shop, Class<T> kind) {
        return object(shop, kind, "shop-external");
    }

    private static <T extends HasMetadata> Resource<T> object(ClusterUnderTest shop, Class<T> kind, String name) {
        return shop.client().resources(kind).inNamespace(shop.namespace()).withName(name);
    }
}
