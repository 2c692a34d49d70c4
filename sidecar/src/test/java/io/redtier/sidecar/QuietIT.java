package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.sidecar.config.SidecarConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Access to {@code /health/quiet}, which drains connections. */
@Timeout(300)
class QuietIT {
    private static final String OTHER_POD = "127.0.0.9";
    private static final String ITSELF = "127.0.0.1";
    private static final String QUIET = "/health/quiet?longest=10ms";

    private final Origin app = new Origin();
    private Sidecar sidecar;

    @AfterEach
    void stop() {
        sidecar.close();
        app.close();
    }

    private void start(String token) {
        app.answer("/x");
        sidecar = new Sidecar(new SidecarConfig(
                ITSELF,
                0,
                ITSELF,
                app.port(),
                SidecarConfig.AppProtocol.Http1,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ofSeconds(1),
                token,
                null));
        sidecar.start();
    }

    @Test
    void quietNeedsTheTokenFromOtherPods() throws IOException {
        start("secret");
        assertThat(ask(OTHER_POD, sidecar.managementPort(), QUIET, "")).startsWith("HTTP/1.1 403");
        assertThat(ask(OTHER_POD, sidecar.managementPort(), QUIET, "Authorization: Bearer guess\r\n"))
                .startsWith("HTTP/1.1 403");
        assertThat(ask(OTHER_POD, sidecar.port(), "/x", ""))
                .startsWith("HTTP/1.1 200")
                .doesNotContainIgnoringCase("connection: close");
        for (String open : new String[] {"/health/live", "/health/ready", "/metrics"}) {
            assertThat(ask(OTHER_POD, sidecar.managementPort(), open, ""))
                    .as(open)
                    .startsWith("HTTP/1.1 200");
        }

        assertThat(ask(OTHER_POD, sidecar.managementPort(), QUIET, "Authorization: Bearer secret\r\n"))
                .as("the kubelet, from wherever it comes")
                .startsWith("HTTP/1.1 200");
        assertThat(ask(OTHER_POD, sidecar.port(), "/x", "")).containsIgnoringCase("connection: close");
        assertThat(ask(ITSELF, sidecar.managementPort(), QUIET, ""))
                .as("the pod itself")
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void quietNeedsNoTokenIfThereIsNone() throws IOException {
        start("");
        assertThat(ask(OTHER_POD, sidecar.managementPort(), QUIET, "")).startsWith("HTTP/1.1 200");
    }

    @Test
    void readinessWaitsForTheFirstDocumentOnlyIfTheProbeAsks(@TempDir Path directory) throws IOException {
        sidecar = new Sidecar(
                SidecarConfig.from(Map.of(
                        "REDTIER_API_PORT",
                        "0",
                        "REDTIER_LISTEN_HOST",
                        ITSELF,
                        "REDTIER_MANAGEMENT_PORT",
                        "0",
                        "REDTIER_DRAIN",
                        "0s")),
                Redtier.builder().policyDirectory(directory));
        sidecar.start();
        int port = sidecar.managementPort();
        assertThat(ask(ITSELF, port, "/health/ready", "")).startsWith("HTTP/1.1 200");
        assertThat(ask(ITSELF, port, "/health/ready?policy=true", "")).startsWith("HTTP/1.1 503");

        Files.writeString(directory.resolve("policies.json"), """
                {"schemaVersion": 1, "generation": 1, "workload": {"namespace": "shop", "kind": "Deployment", "name": "app"}}
                """);

        ApiWorld.patiently()
                .until(() -> ask(ITSELF, port, "/health/ready?policy=true", "").startsWith("HTTP/1.1 200"));
    }

    /** The head of the answer. */
    private static String ask(String from, int port, String path, String headers) throws IOException {
        try (Socket socket = new Socket(InetAddress.getByName(ITSELF), port, InetAddress.getByName(from), 0)) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: x\r\n" + headers + "\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                int next = socket.getInputStream().read();
                assertThat(next).as("after " + head).isNotNegative();
                head.append((char) next);
            }
            return head.toString();
        }
    }
}
