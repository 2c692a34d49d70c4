package io.redtier.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.redtier.runtime.testing.KeyServer;
import io.redtier.runtime.testing.SigningKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Downloads keys from an issuer whose name only the proxy can resolve. */
@Timeout(120)
class EgressProxyIT {
    private static final String URL = "https://login.invalid/jwks";
    private static final String PASSWORD = "throwaway";

    private static KeyServer issuer;
    private static int issuerPort;
    private static String caBundle;

    /** Prints the number of keys at a URL, with the environment of its process. */
    static final class Downloader {
        private Downloader() {}

        public static void main(String[] arguments) throws IOException {
            System.out.println(
                    new KeyDownload(arguments[0], arguments[1]).run().byText().size() + " keys");
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("server.p12");
        Process keytool = new ProcessBuilder(
                        program("keytool"),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=issuer",
                        "-ext",
                        "san=dns:login.invalid",
                        "-storepass",
                        PASSWORD,
                        "-keystore",
                        file.toString())
                .start();
        assertThat(keytool.waitFor()).isZero();
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        caBundle = "-----BEGIN CERTIFICATE-----\n"
                + Base64.getEncoder()
                        .encodeToString(store.getCertificate("mykey").getEncoded())
                + "\n-----END CERTIFICATE-----\n";
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        HttpsServer https = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        https.setHttpsConfigurator(new HttpsConfigurator(context));
        issuer = new KeyServer(https, SigningKey.generate("ec", "ES256"));
        issuerPort = https.getAddress().getPort();
    }

    private static String program(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    @AfterAll
    static void stop() {
        issuer.close();
    }

    @Test
    void downloadsThroughTheProxyAndStillChecksTheCertificate() throws IOException {
        try (TunnelProxy proxy = new TunnelProxy(issuerPort, null)) {
            Map<String, String> environment = Map.of("https_proxy", proxy.address());

            assertThat(new KeyDownload(URL, caBundle).run(environment).byText()).hasSize(1);
            assertThatThrownBy(() -> new KeyDownload(URL, null).run(environment))
                    .hasMessageContainingAll("through the proxy " + proxy.address(), "set caBundle");
        }
    }

    @Test
    void sendsTheCredentialsInTheUrlToTheProxy() throws Exception {
        try (TunnelProxy proxy = new TunnelProxy(issuerPort, "ann:p@ss+word")) {
            ProcessBuilder builder = new ProcessBuilder(
                            program("java"),
                            "-XX:TieredStopAtLevel=1",
                            "-Djdk.http.auth.tunneling.disabledSchemes=",
                            "-cp",
                            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                            Downloader.class.getName(),
                            URL,
                            caBundle)
                    .redirectErrorStream(true);
            builder.environment().clear();
            builder.environment().put("HTTPS_PROXY", "http://ann:p%40ss+word@" + proxy.address() + "/");
            Process process = builder.start();
            try {
                assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                        .contains("1 keys");
            } finally {
                process.destroyForcibly();
            }
        }
    }

    @Test
    void errorsNameTheRemedyButNotThePassword() throws IOException {
        try (TunnelProxy proxy = new TunnelProxy(issuerPort, "ann:right")) {
            KeyDownload download = new KeyDownload(URL, caBundle);

            assertThatThrownBy(() -> download.run(Map.of("HTTPS_PROXY", "http://ann:hunter2@" + proxy.address())))
                    .hasMessageContaining("requires valid credentials")
                    .hasMessageNotContaining("hunter2");
            assertThatThrownBy(() -> download.run(Map.of("HTTPS_PROXY", "socks5://ann:hunter2@" + proxy.address())))
                    .hasMessage("HTTPS_PROXY is not valid; use http://[user:password@]host:port");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://login.example.com     | ''                           | true
            https://login.example.com     | *                            | false
            https://LOGIN.example.com     | a.org, Example.com           | false
            https://login.example.com     | .example.com                 | false
            https://login.example.com     | *.example.com                | false
            https://login.badexample.com  | example.com,                 | true
            https://login.example.com     | example.com:443              | false
            https://login.example.com     | example.com:8443             | true
            https://10.1.2.3              | example.com,10.0.0.0/8       | false
            https://11.1.2.3              | 10.0.0.0/8,2.3               | true
            https://[fd00::1]:8443        | fd00::/8                     | false
            https://[fd00::1]:8443        | [fd00::1]:8443               | false
            https://localhost:8443        | ''                           | false
            https://login.auth.svc        | ''                           | false
            http://login.example.com      | ''                           | false
            """)
    void noProxySelectsDirectConnections(String url, String noProxy, boolean proxied) throws IOException {
        assertThat(EgressProxy.select(URI.create(url), Map.of("HTTPS_PROXY", "http://proxy:3128", "NO_PROXY", noProxy))
                        .isPresent())
                .isEqualTo(proxied);
    }
}
