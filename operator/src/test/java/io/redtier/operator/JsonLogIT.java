package io.redtier.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.devcluster.EmbeddedCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the operator writes to standard output and standard error, started as its chart does it. */
@Timeout(600)
class JsonLogIT {

    @TempDir
    Path directory;

    @Test
    void everyLineIsAnObjectFromTheStartToTheEnd() throws IOException {
        try (EmbeddedCluster kubernetes = EmbeddedCluster.builder()
                .directory(directory)
                .crds(Path.of("..", "crds"))
                .nodes(false)
                .controllers(false)
                .start()) {
            ChartRights.createRole(kubernetes);
            List<String> lines = output(kubernetes);
            assertThat(lines).anyMatch(line -> line.contains(" started in "));
            assertThat(lines).allSatisfy(line -> assertThat(
                            new ObjectMapper().readTree(line).path("message").asText())
                    .isNotEmpty());
        }
    }

    /** Until it has started, and was told to end. */
    private static List<String> output(EmbeddedCluster kubernetes) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        Map<?, ?> chart =
                Serialization.unmarshal(Files.readString(Path.of("..", "helm", "redtier", "values.yaml")), Map.class);
        command.addAll(List.of(chart.get("javaOptions").toString().strip().split("\\s+")));
        command.addAll(List.of("-jar", "target/quarkus-app/quarkus-run.jar"));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        Config config = Config.fromKubeconfig(kubernetes.kubeconfig().toFile());
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        builder.environment()
                .putAll(Map.of(
                        "QUARKUS_KUBERNETES_CLIENT_API_SERVER_URL", config.getMasterUrl(),
                        "QUARKUS_KUBERNETES_CLIENT_CA_CERT_DATA", config.getCaCertData(),
                        "QUARKUS_KUBERNETES_CLIENT_TOKEN", ChartRights.token(kubernetes),
                        "QUARKUS_KUBERNETES_CLIENT_CONNECTION_TIMEOUT", "1m",
                        "QUARKUS_KUBERNETES_CLIENT_REQUEST_TIMEOUT", "1m",
                        "QUARKUS_HTTP_HOST", "127.0.0.1",
                        "QUARKUS_HTTP_PORT", "0"));
        Process process = builder.start();
        List<String> lines = new ArrayList<>();
        try (BufferedReader output = process.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lines.add(line);
                if (line.contains(" started in ")) {
                    process.toHandle().destroy();
                }
            }
        } finally {
            process.toHandle().destroyForcibly();
        }
        return lines;
    }
}
