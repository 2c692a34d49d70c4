package io.redtier.operator.rediscluster.tls;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.CipherSuite;
import io.redtier.crds.rediscluster.TlsSpec;
import io.redtier.runtime.tls.PemContext;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ReservedPorts;
import io.redtier.testredis.ServerLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;

/** A running server takes the directives of a policy, and then accepts exactly its cipher suites. */
@NeedsServers
class TlsPolicyIT {

    private final KeyedCertificate ca = CertificateIssuer.authority("policy", Instant.now());

    @TempDir
    Path directory;

    private static KeyPair rsa;

    @BeforeAll
    static void generateRsaKey() throws Exception {
        rsa = generate("RSA", 2048);
    }

    @ParameterizedTest
    @EnumSource
    void acceptsOnlyTheCipherSuitesOfThePolicy(ServerLine server) throws Exception {
        int port = ReservedPorts.next();
        int tlsPort = ReservedPorts.next();
        SSLContext client = PemContext.of(ca.certificate(), "");
        Process process = start(server, port, tlsPort);
        try (Jedis redis = new Jedis("127.0.0.1", port, 60_000)) {
            for (CipherSuite suite : CipherSuite.values()) {
                if (suite == CipherSuite.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256) {
                    issue(rsa);
                }
                TlsSpec spec = new TlsSpec();
                spec.setCipherSuites(
                        suite.name().startsWith("TLS_ECDHE")
                                ? List.of(CipherSuite.TLS_AES_256_GCM_SHA384, suite)
                                : List.of(suite));
                redis.configSet("tls-protocols", "");
                redis.configSet(TlsPolicy.of(spec).directives());

                assertThat(accepted(client, tlsPort)).isEqualTo(spec.getCipherSuites());
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static List<CipherSuite> accepted(SSLContext client, int port) {
        List<CipherSuite> accepted = new ArrayList<>();
        for (CipherSuite suite : CipherSuite.values()) {
            if (connects(client, port, suite)) {
                accepted.add(suite);
            }
        }
        return accepted;
    }

    private static boolean connects(SSLContext client, int port, CipherSuite suite) {
        try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setEnabledCipherSuites(new String[] {suite.name()});
            socket.startHandshake();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static KeyPair generate(String algorithm, int bits) throws Exception {
        KeyPairGenerator keys = KeyPairGenerator.getInstance(algorithm);
        keys.initialize(bits);
        return keys.generateKeyPair();
    }

    private void issue(KeyPair keys) throws Exception {
        KeyedCertificate certificate = CertificateIssuer.node(ca, "redis", List.of("127.0.0.1"), keys, Instant.now());
        Files.writeString(directory.resolve("tls.crt"), certificate.certificate());
        Files.writeString(directory.resolve("tls.key"), certificate.key());
    }

    private Process start(ServerLine server, int port, int tlsPort) throws Exception {
        issue(generate("EC", 256));
        Files.writeString(directory.resolve("redis.conf"), """
                bind 127.0.0.1
                port %s
                tls-port %s
                tls-cert-file tls.crt
                tls-key-file tls.key
                tls-auth-clients no
                """.formatted(port, tlsPort));
        Path log = directory.resolve("redis.log");
        Process process = new ProcessBuilder(server.program(), "redis.conf")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        eventually("the server listens or exits")
                .until(() -> !process.isAlive() || Files.readString(log).contains("Ready to accept"));
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
        return process;
    }
}
