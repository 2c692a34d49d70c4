package io.redtier.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.devcluster.EmbeddedCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** What people type at a cluster, with the kubectl and helm that {@code ./redtier test} brings. */
public record Shell(EmbeddedCluster cluster, Path folder) {

    private static final int MINUTES = 10;

    /** Where they are; empty if that command has never run here. */
    public static Optional<Path> tools() {
        return Optional.of(Path.of(Optional.ofNullable(System.getenv("REDTIER_STATE"))
                                .orElse("../.redtier"))
                        .resolve("tools")
                        .toAbsolutePath()
                        .normalize())
                .filter(tools ->
                        Files.isExecutable(tools.resolve("helm")) && Files.isExecutable(tools.resolve("kubectl")));
    }

    /** Fails with the output unless every command succeeds; returns it. */
    public String run(String script) {
        try {
            Path output = Files.createTempFile(folder, "output", ".txt");
            ProcessBuilder builder = new ProcessBuilder("bash", "-euo", "pipefail", "-c", script)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            prepare(builder.environment());
            Process process = builder.start();
            boolean ended = process.waitFor(MINUTES, TimeUnit.MINUTES);
            if (!ended) {
                process.destroyForcibly();
            }
            String text = Files.readString(output, StandardCharsets.UTF_8);
            assertThat(ended).as("%s ends: %s", script, text).isTrue();
            assertThat(process.exitValue()).as("%s: %s", script, text).isZero();
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Lets a process find these programs and the cluster. */
    void prepare(Map<String, String> environment) {
        environment.put("PATH", tools().orElseThrow() + ":" + environment.get("PATH"));
        environment.put("KUBECONFIG", cluster.kubeconfig().toString());
        environment.put("KUBECACHEDIR", folder.toString());
        for (String home : new String[] {"HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME"}) {
            environment.put(home, folder.toString());
        }
    }
}
