package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.apiclient.SchemaEdges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Whatever the API server accepts, the operator reads or reports, and other objects keep working. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class UnreadableObjectsIT {

    private static final String SPEC = "mode: Standalone\nversion: '7.0'\nmemory: {maxMemory: 64Mi}\n";

    EmbeddedCluster kubernetes;

    @Test
    void anUnreadableOrLargeSpecKeepsItsRedisAndItsData() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "unreadable", SPEC)) {
            shop.awaitHealthy();
            shop.write(10, 0);

            shop.apply(SPEC + "resources: {limits: {memory: '1e999999999'}}\n");
            shop.awaitCondition("ConfigurationApplied", "False", "Unreadable");
            assertThat(shop.condition("ConfigurationApplied").orElseThrow().getMessage())
                    .contains("spec.resources.limits.memory");

            // The operator's caches have only a placeholder of such a large object.
            shop.apply(SPEC + "podTemplate: {spec: {unknown: " + "x".repeat(600_000) + "}}\n");
            eventually().untilAsserted(() -> assertThat(
                            shop.condition("ConfigurationApplied").orElseThrow().getMessage())
                    .contains("unknown"));

            shop.apply(SPEC);
            shop.awaitCondition("ConfigurationApplied", "True", "Applied");
            shop.awaitData(10);
        }
    }

    @Test
    void everyObjectAtTheEdgesOfItsSchemaGetsAStatusOrAnEvent() throws Exception {
        Random random = new Random(SchemaEdges.SEED);
        String spec = SPEC.replace("64Mi", "64Mi, policy: noeviction") + "persistence: {mode: AppendOnly, size: 1Gi}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "schema-edges", spec)) {
            shop.client().resource("""
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: {name: app, namespace: schema-edges}
                    spec:
                      replicas: 0
                      selector: {matchLabels: {app: app}}
                      template: {metadata: {labels: {app: app}}, spec: {containers: [{name: app, image: app}]}}
                    """).create();
            List<String> pending = new ArrayList<>();
            for (Class<? extends HasMetadata> kind : SchemaEdges.KINDS) {
                SchemaEdges edges = new SchemaEdges(kind);
                String path = "/apis/redtier.io/v1alpha1/namespaces/schema-edges/" + HasMetadata.getPlural(kind);
                for (int i = 0; i < Integer.getInteger("edges.objects", 4); i++) {
                    String name = "edge-" + pending.size();
                    shop.client()
                            .raw(
                                    path,
                                    "POST",
                                    edges.generate(name, 1 + random.nextInt(30), random)
                                            .toString());
                    pending.add(path + "/" + name);
                }
            }

            List<String> created = List.copyOf(pending);
            eventually().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                for (Event event : shop.client()
                        .v1()
                        .events()
                        .inNamespace(shop.namespace())
                        .list()
                        .getItems()) {
                    if (event.getReason().equals("ReconcileFailed")) {
                        pending.removeIf(path ->
                                path.endsWith("/" + event.getInvolvedObject().getName()));
                    }
                }
                pending.removeIf(path -> !Serialization.unmarshal(shop.client().raw(path), JsonNode.class)
                        .at("/status/conditions")
                        .isEmpty());
                assertThat(pending)
                        .as("objects without a report, seed %d", SchemaEdges.SEED)
                        .isEmpty();
            });
            shop.awaitHealthy();
            created.forEach(path -> shop.client().raw(path, "DELETE", null));
        }
    }
}
