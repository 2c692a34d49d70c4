package io.redtier.operator.migration.follow;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.CipherSuite;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SourceSpec;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.policy.Settings;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.tls.GivenCertificates;
import io.redtier.relay.Relay;
import io.redtier.relay.api.RelayConfig;
import io.redtier.runtime.tls.PemContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A relay process with the environment of its Deployment accepts only the cipher suites of the RedisCluster. */
class RelayTlsSettingsIT {

    private final GivenCertificates certificates = GivenCertificates.of("127.0.0.1");

    @TempDir
    Path directory;

    @Test
    void rejectsTls12AndOtherCipherSuites() throws Exception {
        RedisCluster cluster = Specs.encrypted();
        cluster.getSpec().setSource(new SourceSpec());
        cluster.getSpec().getTls().setCipherSuites(List.of(CipherSuite.TLS_AES_256_GCM_SHA384));
        try (ServerSocket source = listen()) {
            int port;
            try (ServerSocket free = listen()) {
                port = free.getLocalPort();
            }
            Process relay = start(cluster, source.getLocalPort(), port);
            try {
                eventually("the relay accepts the cipher suite")
                        .until(() -> connects(port, CipherSuite.TLS_AES_256_GCM_SHA384));

                assertThat(CipherSuite.values())
                        .filteredOn(suite -> connects(port, suite))
                        .containsExactly(CipherSuite.TLS_AES_256_GCM_SHA384);
            } finally {
                relay.destroyForcibly().waitFor();
            }
        }
    }

    private Process start(RedisCluster cluster, int source, int port) throws IOException {
        Files.writeString(directory.resolve("tls.crt"), certificates.server().certificate());
        Files.writeString(directory.resolve("tls.key"), certificates.server().key());
        RelayConfig config = new RelayConfig(
                new RelayConfig.Source("Standalone", List.of("127.0.0.1:" + source), null, null, null, null),
                new RelayConfig.Target("key", List.of(), directory.toString(), 0, 0, 0),
                List.of(new RelayConfig.Shard(port, null, null)),
                List.of());
        Path file = Files.writeString(directory.resolve("relay.json"), config.toJson());
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("relay.log").toFile());
        RelayObjects.deployment(cluster, true, Settings.with(Map.of()).injection(), NamespaceLimits.NONE)
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0)
                .getEnv()
                .forEach(variable -> builder.environment().put(variable.getName(), variable.getValue()));
        builder.environment().putAll(Map.of(RelayConfig.VARIABLE, file.toString(), "REDTIER_LISTEN_HOST", "127.0.0.1"));
        return builder.start();
    }

    private boolean connects(int port, CipherSuite suite) {
        try (SSLSocket socket = (SSLSocket)
                PemContext.of(certificates.authority(), "").getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setEnabledCipherSuites(new String[] {suite.name()});
            socket.startHandshake();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    /** Runs the relay until the process is killed. */
    public static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            Relay.start(System.getenv());
        }
    }
}
