package io.redtier.redisgateway;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.ReservedPorts;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The TLS versions and cipher suites that the gateway accepts from the openssl command. */
class GatewayTlsIT {

    private static final String ACCEPTED = "-tls1_3 -ciphersuites TLS_AES_256_GCM_SHA384";

    @TempDir
    Path directory;

    @Test
    void acceptsOnlyItsProtocolsAndCipherSuitesAlsoAfterARenewal() throws Exception {
        issue("first");
        int port = ReservedPorts.next();
        Vertx vertx = Vertx.vertx();
        try (ServerSocket redis = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            GatewayConfig config = GatewayConfig.from(Map.of(
                    GatewayConfig.VARIABLE, "\"the remedy for older images\"", "REDTIER_GATEWAY_V2", """
                    {"host": "127.0.0.1", "certified": "redis", "certificate": "%s", "clients": "no", "protocols": ["TLSv1.3"],
                     "cipherSuites": ["TLS_AES_256_GCM_SHA384", "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"],
                     "routes": [{"listen": %s, "outside": 1, "host": "127.0.0.1", "port": %s}]}
                    """.formatted(
                                    directory, port, redis.getLocalPort())));
            GatewayVerticle gateway = new GatewayVerticle(config, "127.0.0.1", new NodeDirectory(config));
            vertx.deployVerticle(gateway)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get();
            assertRestricted(port);

            issue("renewed");
            gateway.renew();
            eventually("the gateway presents the renewed certificate")
                    .until(() -> connect(port, ACCEPTED), value -> value.contains("renewed"));
            assertRestricted(port);
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().get();
        }
    }

    private void assertRestricted(int port) throws IOException {
        assertThat(connect(port, ACCEPTED)).contains("CONNECTION ESTABLISHED");
        assertThat(connect(port, "-tls1_2")).doesNotContain("CONNECTION ESTABLISHED");
        assertThat(connect(port, "-tls1_3 -ciphersuites TLS_AES_128_GCM_SHA256"))
                .doesNotContain("CONNECTION ESTABLISHED");
    }

    private String connect(int port, String options) throws IOException {
        return run("openssl s_client -brief -connect 127.0.0.1:" + port + " " + options + " </dev/null");
    }

    private void issue(String name) throws IOException {
        run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=" + name
                + " -keyout tls.key -out tls.crt && cp tls.crt ca.crt");
    }

    private String run(String command) throws IOException {
        Process process = new ProcessBuilder("sh", "-c", command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
