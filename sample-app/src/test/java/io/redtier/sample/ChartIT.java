package io.redtier.sample;

import static io.redtier.testredis.Programs.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.devcluster.EmbeddedCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * What helm/sample-app makes, as an API server takes it, with the Gateway API project's own definition of routes. Nothing runs:
 * there is neither an autoscaler nor a gateway here.
 */
class ChartIT {
    private static final Path HELM =
            Path.of(Optional.ofNullable(System.getenv("REDTIER_STATE")).orElse("../.redtier"), "tools/helm");

    private static EmbeddedCluster cluster;

    private final ObjectMapper json = new ObjectMapper();

    @BeforeAll
    static void start() throws IOException {
        assumeInstalled(Files.isExecutable(HELM), "no helm here; ./redtier test fetches it");
        cluster = EmbeddedCluster.builder()
                .nodes(false)
                .controllers(false)
                .crds(Path.of("../crds"))
                .crds(Path.of("src/test/resources/gateway-api"))
                .start();
        cluster.client()
                .resource(Files.readString(Path.of("../dev/demo/manifests/00-namespace.yaml")))
                .create();
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** What helm prints; that of an error if it fails. */
    private static String template(String... values) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                HELM.toAbsolutePath().toString(),
                "template",
                "catalog",
                "../helm/sample-app",
                "--namespace=shop",
                "--api-versions=custom.metrics.k8s.io/v1beta1"));
        for (String value : values) {
            command.addAll(List.of("--set", value));
        }
        Process helm = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(helm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        helm.waitFor();
        return output;
    }

    /** All objects as the API server has them, by {@code kind/name}; fails if it refuses one. */
    private Map<String, JsonNode> install(String... values) throws IOException, InterruptedException {
        KubernetesClient client = cluster.client();
        Map<String, JsonNode> objects = new TreeMap<>();
        for (String manifest : template(values).split("(?m)^---$", -1)) {
            // Between two objects there may be a comment, which is none.
            if (manifest.contains("\nkind: ")) {
                HasMetadata stored = client.resource(manifest)
                        .inNamespace("shop")
                        .forceConflicts()
                        .serverSideApply();
                objects.put(stored.getKind() + "/" + stored.getMetadata().getName(), json.valueToTree(stored));
            }
        }
        return objects;
    }

    private static String at(JsonNode object, String pointer) {
        JsonNode found = object.at(pointer);
        return found.isValueNode() ? found.asText() : found.toString();
    }

    @Test
    void itIsScaledSpreadAndReplacedWithoutAGap() throws Exception {
        Map<String, JsonNode> objects = install("autoscaling.memoryPercent=80", "autoscaling.requests.enabled=true");

        JsonNode scaling = objects.get("HorizontalPodAutoscaler/catalog-blue").path("spec");
        assertThat(at(scaling, "/minReplicas") + " to " + at(scaling, "/maxReplicas"))
                .isEqualTo("3 to 10");
        assertThat(at(scaling, "/metrics/0/resource/target/averageUtilization")).isEqualTo("70");
        assertThat(at(scaling, "/metrics/1/resource/target/averageUtilization")).isEqualTo("80");
        assertThat(at(scaling, "/metrics/2/pods/metric/name")).isEqualTo("http_server_requests_per_second");
        assertThat(at(scaling, "/behavior/scaleUp/policies/0/periodSeconds")).isEqualTo("60");
        assertThat(at(scaling, "/behavior/scaleDown/stabilizationWindowSeconds"))
                .isEqualTo("300");

        JsonNode deployment = objects.get("Deployment/catalog-blue").path("spec");
        assertThat(at(deployment, "/strategy/rollingUpdate/maxUnavailable")).isEqualTo("0");
        JsonNode pod = deployment.at("/template/spec");
        assertThat(at(pod, "/topologySpreadConstraints/0/topologyKey")).isEqualTo("topology.kubernetes.io/zone");
        assertThat(at(pod, "/securityContext/runAsNonRoot")).isEqualTo("true");
        assertThat(at(pod, "/securityContext/seccompProfile/type")).isEqualTo("RuntimeDefault");
        assertThat(at(pod, "/containers/0/securityContext/allowPrivilegeEscalation"))
                .isEqualTo("false");
        assertThat(at(pod, "/containers/0/securityContext/capabilities/drop/0")).isEqualTo("ALL");
        assertThat(at(objects.get("PodDisruptionBudget/catalog-blue"), "/spec/maxUnavailable"))
                .isEqualTo("1");

        assertThat(objects).containsKeys("CachePolicy/catalog", "RateLimitPolicy/catalog-limits");
        assertThat(objects.get("RateLimitPolicy/accounts-limits").at("/spec/limits/admin/when/notClientCidrs"))
                .as("networks that may ask for /admin")
                .isEmpty();
    }

    @Test
    void aCanaryGetsTenOfAHundredRequestsAndAdminIsForGivenNetworks() throws Exception {
        Map<String, JsonNode> objects = install(
                "gateway.enabled=true",
                "gateway.networks={10.1.0.0/16}",
                "adminNetworks={192.0.2.0/24}",
                "adminSecretName=admin",
                "database.replicaUrl=jdbc:postgresql://replica/shop",
                "colours.green.enabled=true",
                "colours.green.weight=10",
                "colours.blue.weight=90");

        Map<String, Map<String, Integer>> weights = new TreeMap<>();
        for (JsonNode rule : objects.get("HTTPRoute/catalog").at("/spec/rules")) {
            Map<String, Integer> backends = new TreeMap<>();
            rule.path("backendRefs")
                    .forEach(backend -> backends.put(
                            backend.path("name").asText(),
                            backend.path("weight").asInt()));
            weights.put(at(rule, "/matches/0/path/value"), backends);
        }
        Map<String, Integer> canary = Map.of("catalog-blue", 90, "catalog-green", 10);
        assertThat(weights).containsOnly(entry("/api/v1", canary), entry("/api/v2", canary), entry("/admin", canary));
        assertThat(at(objects.get("RateLimitPolicy/accounts-limits"), "/spec/limits/admin/when/notClientCidrs/0"))
                .isEqualTo("192.0.2.0/24");
        assertThat(objects.get("Deployment/catalog-green").at("/spec/template/spec/containers/0/env"))
                .extracting(variable -> variable.path("name").asText())
                .contains("SHOP_ADMIN_PASSWORD", "DB_REPLICA_URL");
    }

    @Test
    void theOldColourIsKeptForFiveMinutes() throws Exception {
        String[] green = {
            "colours.green.enabled=true", "colours.green.weight=100", "colours.blue.weight=0", "retire=blue"
        };
        JsonNode job = install(green).get("Job/catalog-blue-retire-1");
        assertThat(at(job, "/spec/template/spec/initContainers/0/command")).isEqualTo("[\"sleep\",\"300\"]");
        assertThat(at(job, "/spec/template/spec/containers/0/command")).contains("delete", "deployment/catalog-blue");

        assertThat(template("retire=blue")).contains("blue still has weight 100; move its weight");
        assertThat(template("gateway.enabled=true", "colours.blue.weight=90"))
                .contains("add up to 90; they must add up to 100");
    }
}
