package io.redtier.operator.rediscluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.leaderelection.Fence;
import io.redtier.operator.rediscluster.plan.NodeIssue;
import io.redtier.operator.rediscluster.tls.GivenCertificates;
import io.redtier.operator.rediscluster.tls.KeyedCertificate;
import io.redtier.testredis.RedisProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** With TLS, a Redis node at maxclients closes a connection without an error reply. */
class FullTlsNodeIT {

    private static final String PASSWORD = "secret";
    private static final int TLS_PORT = 6380;

    @TempDir
    Path directory;

    @Test
    void theOperatorTellsTheLimitFromAnUntrustedCertificate() throws Exception {
        GivenCertificates ca = GivenCertificates.of("shop");
        KeyedCertificate node = ca.server();
        try (RedisProcess redis = RedisProcess.withPassword(directory, PASSWORD);
                Jedis admin = redis.connect()) {
            admin.configSet(Map.of(
                    "tls-cert-file",
                            Files.writeString(directory.resolve("tls.crt"), node.certificate())
                                    .toString(),
                    "tls-key-file",
                            Files.writeString(directory.resolve("tls.key"), node.key())
                                    .toString(),
                    "tls-auth-clients", "no"));
            admin.configSet("tls-port", String.valueOf(TLS_PORT));
            assertThat(connect(redis, ca)).isNull();
            assertThat(NodeIssues.of(connect(redis, GivenCertificates.of("shop"))))
                    .isEmpty();

            admin.configSet("maxclients", "1");

            for (int attempt = 0; attempt < 10; attempt++) {
                assertThat(NodeIssues.of(connect(redis, ca)).map(NodeIssue::reason))
                        .contains(Degraded.MAX_CLIENTS_REACHED);
            }
        }
    }

    /** Returns the failure; null if the connection succeeds. */
    private static Throwable connect(RedisProcess redis, GivenCertificates ca) {
        NodeConnector connector = new NodeConnector(Duration.ofSeconds(10), Duration.ofSeconds(20), Fence.open());
        Transport tls = Transport.tls(ca.authority(), "shop", "");
        return catchThrowable(() -> connector
                .open(new HostAndPort(redis.host(), TLS_PORT), null, PASSWORD, tls)
                .close());
    }
}
