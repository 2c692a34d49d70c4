package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;

import io.redtier.operator.Labels;
import io.redtier.runtime.tls.NodeSocketFactory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Map;
import java.util.Set;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** How a client with the entries of a binding Secret connects and verifies. */
final class TlsClient {

    private static final char[] PASSWORD = "changeit".toCharArray();

    private final Map<String, String> binding;

    TlsClient(Map<String, String> binding) {
        this.binding = binding;
    }

    private DefaultJedisClientConfig.Builder login() {
        return DefaultJedisClientConfig.builder()
                .serverDefaultProtocol()
                .timeoutMillis(20_000)
                .user(binding.get("username"))
                .password(binding.get("password"));
    }

    JedisClientConfig withoutTls() {
        return login().build();
    }

    /** Compares the certificate with the address that it connects to. */
    JedisClientConfig byAddress() {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setCertificateEntry(
                    "ca",
                    CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(
                                    binding.get("ca.crt").getBytes(StandardCharsets.UTF_8))));
            Path file = Files.createTempFile("trust", ".p12");
            try (var out = Files.newOutputStream(file)) {
                store.store(out, PASSWORD);
            }
            return login().sslOptions(SslOptions.builder()
                            .trustStoreType("PKCS12")
                            .truststore(file.toFile(), PASSWORD)
                            .build())
                    .build();
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Compares it with a name, which leads elsewhere on the machine of the tests. */
    JedisClientConfig byName(String host) {
        return by(new NodeSocketFactory(() -> binding.get("ca.crt"), host));
    }

    @SuppressWarnings("deprecation") // SslOptions can't
    JedisClientConfig by(NodeSocketFactory sockets) {
        return login().ssl(true)
                .sslSocketFactory(sockets)
                .sslParameters(NodeSocketFactory.verification())
                .build();
    }

    /** As any client does: it follows the addresses that it is told, and each certificate has to name them. */
    static UnifiedJedis connect(ClusterUnderTest shop, Map<String, String> binding) {
        TlsClient tls = new TlsClient(binding);
        return eventually("the addresses are in the certificate")
                .ignoreExceptionsInstanceOf(JedisConnectionException.class)
                .until(() -> open(shop, binding, tls), client -> client.ping() != null);
    }

    private static UnifiedJedis open(ClusterUnderTest shop, Map<String, String> binding, TlsClient tls) {
        HostAndPort pod =
                new HostAndPort(shop.pods(Labels.REDIS).get(0).getStatus().getPodIP(), 6379);
        return switch (binding.get("mode")) {
            case "Sentinel" ->
                RedisSentinelClient.builder()
                        .masterName(binding.get("primary-name"))
                        .sentinels(Set.of(new HostAndPort(shop.address("shop-sentinel"), 26379)))
                        .sentinelClientConfig(tls.byName(binding.get("sentinel-host")))
                        .clientConfig(tls.byAddress())
                        .build();
            case "Cluster" ->
                RedisClusterClient.builder()
                        .nodes(Set.of(pod))
                        .clientConfig(tls.byAddress())
                        .build();
            default ->
                RedisClient.builder()
                        .hostAndPort(pod)
                        .clientConfig(tls.byAddress())
                        .build();
        };
    }
}
