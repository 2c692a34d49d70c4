package io.redtier.operator.rediscluster.tls;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.runtime.tls.PemContext;
import io.redtier.testredis.ReservedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Certificates made by the openssl command: the operator accepts those with which a real Redis works, and no others. */
class OpenSslRulesIT {

    private static final String HOST = "shop.shop.svc";
    private static final String BOTH = "extendedKeyUsage=serverAuth,clientAuth";

    @TempDir
    static Path directory;

    @BeforeAll
    static void issue() throws Exception {
        run("openssl genrsa -out rsa.key 2048 && openssl rsa -in rsa.key -traditional -out pkcs1.key");
        run("openssl genrsa -out weak.key 512 && openssl ecparam -name prime256v1 -genkey -out sec1.key");
        for (String ca : List.of("root", "issuing", "web")) {
            run("openssl ecparam -name prime256v1 -genkey -noout -out " + ca + ".key");
        }
        run("openssl req -x509 -key root.key -subj /CN=root -days 9 -out root.crt");
        sign("issuing", "issuing", "root", "basicConstraints=critical,CA:true");
        sign("web", "web", "root", "basicConstraints=critical,CA:true\nextendedKeyUsage=serverAuth");
        sign("direct", "rsa", "root", BOTH);
        sign("elliptic", "sec1", "root", BOTH);
        sign("indirect", "rsa", "issuing", BOTH);
        sign("by-web", "rsa", "web", BOTH);
        sign("by-web-renewed", "rsa", "web", BOTH);
        sign("client", "rsa", "root", "extendedKeyUsage=clientAuth");
        sign("any", "rsa", "root", "extendedKeyUsage=anyExtendedKeyUsage");
        sign("weak", "weak", "root", BOTH);
        run("openssl req -x509 -key rsa.key -subj /CN=self -addext subjectAltName=DNS:" + HOST + " -out self.crt");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            direct           | rsa   | root         |
            direct           | pkcs1 | root         |
            elliptic         | sec1  | root         |
            self             | rsa   | self         |
            indirect issuing | rsa   | root         |
            indirect         | rsa   | issuing root |
            indirect         | rsa   | issuing      | add the root to ca.crt
            indirect issuing root | rsa | issuing   | add the root to ca.crt
            by-web web       | rsa   | root         | the CA CN=web lacks an extended key usage
            client           | rsa   | root         | tls.crt lacks an extended key usage
            any              | rsa   | root         | tls.crt lacks an extended key usage
            weak             | weak  | root         | weak RSA key
            """)
    void theOperatorAndRedisAgree(String certificates, String key, String authorities, String problem)
            throws Exception {
        KeyedCertificate given =
                new KeyedCertificate(read(certificates), Files.readString(directory.resolve(key + ".key")));
        String trusted = read(authorities);

        Optional<String> found = OpenSslRules.problem(given.certificate(), trusted, Instant.now());

        assertThat(redisWorksWith(given.normalized(), trusted)).isEqualTo(problem == null);
        if (problem == null) {
            assertThat(found).isEmpty();
            assertThat(GivenCertificate.problem(given, trusted, List.of(HOST), Instant.now()))
                    .isEmpty();
        } else {
            assertThat(found.orElseThrow()).contains(problem);
        }
    }

    @ParameterizedTest
    @CsvSource({"indirect issuing, true", "indirect, false", "self, false"})
    void anotherIntermediateCaUnderTheSameRootNeedsNoChangeOfTrust(String next, boolean same) throws IOException {
        assertThat(new TrustBundle(read("root issuing")).haveSameIssuer(keyed("by-web web"), keyed(next)))
                .isEqualTo(same);
    }

    @Test
    void aCertificateInUseCanBeRenewedWithTheSameFlaw() throws IOException {
        RedisCluster cluster = Serialization.unmarshal(
                "metadata: {name: shop, namespace: shop}\nspec: {mode: Standalone}", RedisCluster.class);
        KeyedCertificate renewed = keyed("by-web-renewed web");
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .addToLabels("redtier.io/use", "allowed")
                .endMetadata()
                .addToData("tls.crt", encoded(renewed.certificate()))
                .addToData("tls.key", encoded(renewed.key()))
                .addToData("ca.crt", encoded(read("root")))
                .build();
        TlsFiles inUse = new TlsFiles(
                read("root"), keyed("by-web web"), keyed("by-web web"), Optional.empty(), Optional.empty());

        assertThat(CertificateSecret.problem(cluster, "given", secret, Optional.of(inUse), Instant.now()))
                .isEmpty();
        assertThat(CertificateSecret.problem(cluster, "given", secret, Optional.empty(), Instant.now()))
                .hasValueSatisfying(problem -> assertThat(problem).contains("lacks an extended key usage"));
    }

    @Test
    void theRootOfCaSecretRefCompletesTheChainOfAnIssuerWithAnOfflineRoot() throws Exception {
        KeyedCertificate issued = keyed("indirect issuing");
        assertThat(OpenSslRules.problem(issued.certificate(), read("issuing"), Instant.now())
                        .orElseThrow())
                .contains("spec.tls.certManager.caSecretRef");
        RootCaSecret root = new RootCaSecret("shop", "root", caSecret(read("root")));
        assertThat(root.problem()).isEmpty();

        for (String provided : List.of(read("issuing"), "")) {
            String trusted = Authorities.text(root.addTo(caSecret(provided)).getData(), "ca.crt")
                    .orElseThrow();

            assertThat(OpenSslRules.problem(issued.certificate(), trusted, Instant.now()))
                    .isEmpty();
            assertThat(redisWorksWith(issued.normalized(), trusted)).isTrue();
        }
        assertThat(new RootCaSecret("shop", "root", caSecret("text")).problem().orElseThrow())
                .contains("no PEM certificate");
    }

    @Test
    void aSelfSignedCertificateWithoutASubjectAsksForACommonName() throws Exception {
        run("openssl req -x509 -key rsa.key -subj / -addext subjectAltName=critical,DNS:" + HOST + " -out empty.crt");

        assertThat(GivenCertificate.problem(keyed("empty"), read("empty"), List.of(HOST), Instant.now())
                        .orElseThrow())
                .contains("set spec.tls.certManager.commonName");
    }

    private static Secret caSecret(String pem) {
        return new SecretBuilder()
                .withNewMetadata()
                .addToLabels("redtier.io/use", "allowed")
                .endMetadata()
                .addToData("ca.crt", encoded(pem))
                .build();
    }

    private static KeyedCertificate keyed(String certificates) throws IOException {
        return new KeyedCertificate(read(certificates), Files.readString(directory.resolve("rsa.key")));
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Backups read the normalized key, and clients of an ExternalRedis the original one. */
    @ParameterizedTest
    @CsvSource({"direct, pkcs1, RSA PRIVATE KEY", "elliptic, sec1, EC PRIVATE KEY"})
    void javaClientsAuthenticateWithTraditionalKeys(String certificate, String key, String label) throws Exception {
        KeyedCertificate given =
                new KeyedCertificate(read(certificate), Files.readString(directory.resolve(key + ".key")));
        assertThat(given.key()).contains(label);
        assertThat(given.normalized().key()).startsWith("-----BEGIN PRIVATE KEY-----");
        int port = ReservedPorts.next();
        Process redis = start(given, read("root"), port);
        try {
            for (KeyedCertificate identity : List.of(given, given.normalized())) {
                try (Socket socket = PemContext.of(read("root"), identity.certificate() + identity.key())
                        .getSocketFactory()
                        .createSocket(InetAddress.getLoopbackAddress(), port)) {
                    socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.UTF_8));
                    assertThat(socket.getInputStream().readNBytes(5))
                            .asString(StandardCharsets.UTF_8)
                            .isEqualTo("+PONG");
                }
            }
        } finally {
            redis.destroyForcibly().waitFor();
        }
    }

    private static boolean redisWorksWith(KeyedCertificate certificate, String trusted) throws Exception {
        int port = ReservedPorts.next();
        Process redis = start(certificate, trusted, port);
        try {
            return run("redis-cli --tls --cacert ca.crt --cert tls.crt --key tls.key -p " + port + " PING || true")
                    .contains("PONG");
        } finally {
            redis.destroyForcibly().waitFor();
        }
    }

    private static Process start(KeyedCertificate certificate, String trusted, int port) throws IOException {
        Files.writeString(directory.resolve("tls.crt"), certificate.certificate());
        Files.writeString(directory.resolve("tls.key"), certificate.key());
        Files.writeString(directory.resolve("ca.crt"), trusted);
        Path log = directory.resolve("redis.log");
        Process redis = new ProcessBuilder(("redis-server --bind 127.0.0.1 --port 0 --tls-port " + port
                                + " --tls-cert-file tls.crt --tls-key-file tls.key --tls-ca-cert-file ca.crt")
                        .split(" "))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        eventually("Redis listens or exits")
                .until(() -> !redis.isAlive() || Files.readString(log).contains("Ready to accept"));
        return redis;
    }

    private static void sign(String name, String key, String ca, String extensions) throws Exception {
        Files.writeString(directory.resolve("extensions"), extensions + "\nsubjectAltName=DNS:" + HOST + "\n");
        run(
                "openssl req -new -key %s.key -subj /CN=%s | openssl x509 -req -CA %s.crt -CAkey %s.key -days 9 -extfile extensions -out %s.crt"
                        .formatted(key, name, ca, ca, name));
    }

    private static String read(String certificates) throws IOException {
        StringBuilder pem = new StringBuilder();
        for (String name : certificates.split(" ", -1)) {
            pem.append(Files.readString(directory.resolve(name + ".crt")));
        }
        return pem.toString();
    }

    private static String run(String command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "-c", command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", command, output).isZero();
        return output;
    }
}
