package io.redtier.kubectl.command;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.client.Config;
import io.redtier.devcluster.realapi.RealApiServer;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The removal of {@code v1} from the CRDs, as by a rollback to 0.3.0, on a real API server that the test starts. */
class RealRollbackIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String STORED = "redisclusters.v1alpha1.redtier.io";

    @TempDir
    private Path folder;

    private Kubectl kubectl;

    @Test
    void serverSideApplyWorksAfterTheRollbackOnlyForPreparedObjects() throws IOException {
        assumeTrue(
                !System.getenv().getOrDefault(RealApiServer.ASSETS, "").isEmpty(),
                "no real API server is given: set " + RealApiServer.ASSETS);
        Program.assumeKubectl();
        try (RealApiServer server = RealApiServer.given(System.getenv()).orElseThrow()) {
            Path kubeconfig = kubeconfig(server.config());
            kubectl = new Kubectl(new Target(kubeconfig, null, "default", false, PATIENCE));
            Program plugin = new Program(kubeconfig);
            run("apply", "-f", "../crds");
            run("wait", "--for=condition=Established", "crd", "--all");
            for (String version : List.of("v1alpha1", "v1")) {
                apply("client", version, "a", "--server-side=false");
                apply("server", version, "a", "--server-side");
            }
            run("annotate", "redisclusters.v1.redtier.io", "server", "edited=true");

            assertThat(plugin.run("prepare-rollback", "-A").out()).contains("Objects changed: 2.");
            assertThat(run("get", STORED, "client", "--output=jsonpath={.metadata.managedFields[*].fieldsV1}"))
                    .as("what one manager wrote in both versions")
                    .contains("f:maxMemory", "last-applied-configuration", "f:labels");
            apply("forgotten", "v1", "a", "--server-side");
            run("patch", "crd", "redisclusters.redtier.io", "--type=json", """
                    --patch=[{"op": "remove", "path": "/spec/versions/1"}]""");

            eventually("the API server has dropped v1").untilAsserted(() -> assertThatThrownBy(
                            () -> apply("forgotten", "v1alpha1", "a", "--server-side", "--dry-run=server"))
                    .hasMessageContaining("redtier.io/v1"));
            assertThat(plugin.run("prepare-rollback", "-A").out()).contains("Objects changed: 1.");
            apply("client", "v1alpha1", "b", "--server-side=false");
            apply("server", "v1alpha1", "b", "--server-side");
            apply("forgotten", "v1alpha1", "b", "--server-side");
            assertThat(run("get", STORED, "--output=jsonpath={.items[*].metadata.labels}"))
                    .as("each manager still removes what its manifest no longer has")
                    .isEqualTo("{\"b\":\"x\"} {\"b\":\"x\"} {\"b\":\"x\"}");
        }
    }

    private String run(String... arguments) {
        return kubectl.run(List.of(arguments));
    }

    private void apply(String name, String version, String label, String... options) throws IOException {
        Path manifest = Files.writeString(folder.resolve("manifest.yaml"), """
                apiVersion: redtier.io/%s
                kind: RedisCluster
                metadata: {name: %s, labels: {%s: x}}
                spec: {mode: Standalone, version: "8.8", memory: {maxMemory: 64Mi}}
                """.formatted(version, name, label));
        kubectl.run(Stream.concat(Stream.of("apply", "-f", manifest.toString()), Stream.of(options))
                .toList());
    }

    private Path kubeconfig(Config config) throws IOException {
        return Files.writeString(folder.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: c, cluster: {server: "%s", certificate-authority-data: %s}}]
                users: [{name: u, user: {token: %s}}]
                contexts: [{name: c, context: {cluster: c, user: u}}]
                current-context: c
                """.formatted(
                        config.getMasterUrl(), config.getCaCertData(), config.getOauthToken()));
    }
}
