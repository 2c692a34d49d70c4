package io.redtier.operator.rediscluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * An app that writes through the Service for as long as this is open. It tries each write three times within ten seconds,
 * and reads the binding Secret again when one fails. Remembers what was acknowledged.
 */
final class MovingWriter implements AutoCloseable {

    private static final int TRIES = 3;
    private static final Duration PAUSE = Duration.ofSeconds(3);
    /** Leaves the machine to those whom the test is about. */
    private static final Duration PACE = Duration.ofMillis(2);

    private final ClusterUnderTest shop;
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Thread thread = new Thread(this::write, "moving-writer");
    private final String prefix;
    private final int replicas;

    MovingWriter(ClusterUnderTest shop) {
        this(shop, "written-", 0);
    }

    /** @param replicas how many replicas must have a write before it counts as acknowledged */
    MovingWriter(ClusterUnderTest shop, String prefix, int replicas) {
        this.shop = shop;
        this.prefix = prefix;
        this.replicas = replicas;
        thread.start();
    }

    private void write() {
        UnifiedJedis client = null;
        for (int i = 0; !closed.get(); i++) {
            String key = prefix + i;
            boolean done = false;
            List<String> failures = new ArrayList<>();
            for (int attempt = 0; attempt < TRIES && !done; attempt++) {
                try {
                    client = client == null ? connect() : client;
                    client.set(key, "value of " + key);
                    if (replicas == 0 || client.waitReplicas(key, replicas, PAUSE.toMillis()) >= replicas) {
                        acknowledged.put(key, "value of " + key);
                    }
                    done = true;
                } catch (JedisException e) {
                    failures.add(Instant.now() + " " + e);
                    if (client != null) {
                        client.close();
                        client = null;
                    }
                    if (attempt + 1 < TRIES) {
                        LockSupport.parkNanos(PAUSE.toNanos());
                    }
                }
            }
            if (!done) {
                errors.add(key + ": " + failures);
            }
            LockSupport.parkNanos(PACE.toNanos());
        }
        if (client != null) {
            client.close();
        }
    }

    private UnifiedJedis connect() {
        Map<String, String> binding = shop.binding();
        TlsClient tls = new TlsClient(binding);
        JedisClientConfig config =
                "true".equals(binding.get("tls")) ? tls.byName(binding.get("host")) : tls.withoutTls();
        HostAndPort service = new HostAndPort(shop.address("shop"), 6379);
        return binding.get("mode").equals("Cluster")
                ? RedisClusterClient.builder()
                        .nodes(Set.of(service))
                        .clientConfig(config)
                        .build()
                : RedisClient.builder()
                        .hostAndPort(service)
                        .clientConfig(config)
                        .build();
    }

    /** Waits until it has written something more. */
    void awaitProgress() {
        int before = acknowledged.size();
        await("writes go on").atMost(ClusterUnderTest.PATIENCE).until(() -> acknowledged.size() > before + 10);
    }

    void assertNothingLostAndNoErrors() {
        close();
        assertThat(errors).as("writes that failed three times").isEmpty();
        assertNothingLost();
    }

    void assertNothingLost() {
        close();
        try (UnifiedJedis reader = connect()) {
            assertThat(acknowledged).isNotEmpty().allSatisfy((key, value) -> assertThat(reader.get(key))
                    .isEqualTo(value));
        }
    }

    @Override
    public void close() {
        closed.set(true);
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
