package io.redtier.kubectl.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.kubectl.kube.PluginFailure;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PfxOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Probes over TLS, to a server on loopback whose certificate is for shop.test. */
class ProbeClientTest {

    private static final String PASSWORD = "password";

    private static Vertx vertx;
    private static Path ca;
    private static String address;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path store = directory.resolve("server.p12");
        List<String> keytool = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin/keytool").toString(), "-keystore", store.toString()));
        keytool.addAll(List.of("-genkeypair -alias a -keyalg EC -dname CN=shop -ext san=dns:shop.test".split(" ", -1)));
        keytool.addAll(List.of("-storepass", PASSWORD));
        assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();
        byte[] certificate = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray())
                .getCertificate("a")
                .getEncoded();
        ca = Files.writeString(
                directory.resolve("ca.pem"),
                "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate)
                        + "\n-----END CERTIFICATE-----\n");
        vertx = Vertx.vertx();
        PfxOptions key = new PfxOptions().setPath(store.toString()).setPassword(PASSWORD);
        // A JVM's first handshake loads its cryptography, which can take longer than the default of 10 s.
        int port = vertx.createHttpServer(new HttpServerOptions()
                        .setSsl(true)
                        .setSni(true)
                        .setSslHandshakeTimeout(60)
                        .setKeyCertOptions(key))
                .requestHandler(request -> request.response()
                        .setStatusCode(429)
                        .end(request.connection().indicatedServerName() + " " + request.getHeader("Host") + " "
                                + request.getHeader("X-Key")))
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
        address = "127.0.0.1:" + port;
    }

    @AfterAll
    static void stop() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    private static ProbeResponse get(String url, Path caFile) {
        try (ProbeClient client = new ProbeClient(ProbeTarget.parse(url, address, caFile, List.of("X-Key: a")))) {
            return client.get("/", Map.of());
        }
    }

    @Test
    void namesTheHostOfTheUrlWhateverAddressItConnectsTo() {
        assertThat(get("https://shop.test", ca).body()).isEqualTo("shop.test shop.test a");
    }

    @Test
    void sendsNothingToAServerWithAnotherCaOrName() {
        assertThatThrownBy(() -> get("https://shop.test", null))
                .isInstanceOf(PluginFailure.class)
                .hasMessageContaining("--cacert");
        assertThatThrownBy(() -> get("https://other.test", ca)).isInstanceOf(PluginFailure.class);
    }
}
