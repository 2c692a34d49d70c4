package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.tls.GivenCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** A probe whose own password or certificates are wrong does not take a working Redis out of service. */
class ProbeCredentialsIT {

    private static final String NODE = "shop-0";

    @TempDir
    Path directory;

    private LocalPods pods;

    @BeforeEach
    void start() throws IOException {
        pods = new LocalPods(directory, Specs.standalone());
        pods.start(NODE);
        eventually("Redis answers").ignoreExceptions().until(() -> {
            try (Jedis jedis = administrator()) {
                return jedis.ping().equals("PONG");
            }
        });
    }

    @AfterEach
    void stop() {
        pods.close();
    }

    @Test
    void aPodIsReadyWhileItsMountedPasswordsAreOutdated() throws IOException {
        Files.writeString(directory.resolve("users/probe"), "not-what-redis-has");
        assertThat(pods.probe(NODE, "ready", "redis")).as(pods.log(NODE)).isZero();

        Files.writeString(directory.resolve("auth/password"), "neither-is-this");
        assertThat(pods.probe(NODE, "ready", "redis")).as(pods.log(NODE)).isZero();
        assertThat(pods.probe(NODE, "live", "redis", Map.of("REDTIER_SILENCE_LIMIT", "0")))
                .isZero();
    }

    @Test
    void aCertificateThatTheProbeCannotVerifyIsReplacedWithoutARestart() throws IOException {
        Path tls = Files.createDirectory(directory.resolve("tls"));
        mount(GivenCertificates.of(pods.ip(NODE)), tls);
        try (Jedis jedis = administrator()) {
            jedis.configSet(Map.of(
                    "tls-cert-file", tls + "/tls.crt", "tls-key-file", tls + "/tls.key", "tls-auth-clients", "no"));
            jedis.configSet("port", "0");
            jedis.configSet("tls-port", "6379");
        }
        Files.writeString(directory.resolve("config/transport"), "tls");
        mount(GivenCertificates.of(pods.ip(NODE)), tls);
        Map<String, String> impatient = Map.of("REDTIER_TLS", tls.toString(), "REDTIER_SILENCE_LIMIT", "0");

        assertThat(pods.probe(NODE, "live", "redis", impatient))
                .as(pods.log(NODE))
                .isZero();
        // On a busy machine, the reload can time out. The kubelet then probes again.
        eventually().untilAsserted(() -> assertThat(pods.probe(NODE, "ready", "redis", impatient))
                .as(pods.log(NODE))
                .isZero());

        pods.kill(NODE);
        assertThat(pods.probe(NODE, "live", "redis", impatient)).isNotZero();
    }

    private static void mount(GivenCertificates certificates, Path tls) throws IOException {
        Files.writeString(tls.resolve("ca.crt"), certificates.authority());
        Files.writeString(tls.resolve("tls.crt"), certificates.server().certificate());
        Files.writeString(tls.resolve("tls.key"), certificates.server().key());
    }

    private Jedis administrator() {
        return new Jedis(
                new HostAndPort(pods.ip(NODE), 6379),
                DefaultJedisClientConfig.builder()
                        .serverDefaultProtocol()
                        .timeoutMillis(20_000)
                        .password(LocalPods.PASSWORD)
                        .build());
    }
}
