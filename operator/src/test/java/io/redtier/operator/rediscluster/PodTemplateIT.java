package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What people add to the pods gets there as every change does, once those whose things it uses allow it. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class PodTemplateIT {

    private static final String SPEC = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 64Mi}
            """;
    private static final String MORE = SPEC + """
            podTemplate:
              userId: FromCluster
              metadata: {labels: {team: shop}}
              spec:
                serviceAccountName: cloud
                containers:
                - name: redis
                  env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: token, key: token}}}]
                - name: beside
                  image: "redis:7.0"
                  command: [sh, -c, "trap 'exit 0' TERM; while sleep 1; do true; done"]
            """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void waitsForConsentAndReplacesPods() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "pod-template", SPEC)) {
            shop.awaitHealthy();
            String before = pod(shop).getMetadata().getUid();
            give(shop, "Secret", "token", "{}");
            give(shop, "ServiceAccount", "cloud", "{redtier.io/use: allowed}");

            shop.apply(MORE);
            shop.awaitCondition("ConfigurationApplied", "False", "Refused");
            assertThat(shop.condition("ConfigurationApplied").orElseThrow().getMessage())
                    .contains("kubectl label secret token -n pod-template redtier.io/use=allowed")
                    .doesNotContain("cloud");
            assertThat(pod(shop).getMetadata().getUid()).isEqualTo(before);

            give(shop, "Secret", "token", "{redtier.io/use: allowed}");
            shop.awaitCondition("ConfigurationApplied", "True", "Applied");
            shop.awaitHealthy();

            Pod after = pod(shop);
            assertThat(after.getMetadata().getUid()).isNotEqualTo(before);
            assertThat(after.getMetadata().getLabels()).containsEntry("team", "shop");
            assertThat(after.getSpec().getServiceAccountName()).isEqualTo("cloud");
            assertThat(after.getSpec().getSecurityContext().getRunAsUser()).isNull();
            assertThat(after.getSpec().getContainers())
                    .extracting(Container::getName)
                    .containsExactly("redis", "beside");
            assertThat(after.getSpec().getContainers().get(0).getEnv())
                    .extracting(EnvVar::getName)
                    .contains("TOKEN");
        }
    }

    private static Pod pod(ClusterUnderTest shop) {
        return eventually("the pod of " + shop.namespace())
                .until(() -> shop.pods(Labels.REDIS), pods -> pods.size() == 1)
                .get(0);
    }

    private static void give(ClusterUnderTest shop, String kind, String name, String labels) {
        String data = kind.equals("Secret") ? "stringData: {token: abc}\n" : "";
        shop.client()
                .resource("apiVersion: v1\nkind: " + kind + "\nmetadata: {namespace: " + shop.namespace() + ", name: "
                        + name + ", labels: " + labels + "}\n" + data)
                .serverSideApply();
    }
}
