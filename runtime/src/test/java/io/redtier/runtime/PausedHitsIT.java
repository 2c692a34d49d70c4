package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.Documents;
import io.redtier.testredis.RedisServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/**
 * Hits must complete before the first paused write times out. A stalled machine can miss that, so each test repeats its pause.
 * A hit that waits for a write, or for the thread of one, misses it every time.
 */
@Timeout(300)
class PausedHitsIT {
    private static final int WRITERS = 40;

    record Product(String name) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10     | "negativeTtl": "1h"
            10     | "tags": {"enabled": true}
            10     | "storage": {"format": "Hash"}
            300000 | "storage": {"maxValueSize": "1Mi"}
            10     | "nearCache": {"ttl": "1h"}
            """)
    void blockingAndAsynchronousHitsCompleteWhileWritesWait(int length, String fields) throws Exception {
        Product product = new Product("x".repeat(length));
        ExecutorService threads = Executors.newCachedThreadPool();
        try (RedisServers servers = new RedisServers()) {
            RedisServers.Server server = servers.primary();
            // A value that was stored without a near cache does not say when it expires, so a near cache asks Redis.
            try (Redtier writer = start(server, fields.contains("nearCache") ? "\"negativeTtl\": \"1h\"" : fields)) {
                assertThat(writer.cache("products", Product.class).putAll(Map.of("1", product, "2", product)))
                        .isTrue();
            }
            eventually("hits overtake the writes").until(() -> {
                try (Jedis redis = server.connect();
                        Redtier redtier = start(server, fields)) {
                    return redtier.cache("products", Product.class).put("3", product)
                            && hitsOvertakeWrites(redtier, redis, product, threads);
                }
            });
        } finally {
            threads.shutdownNow();
        }
    }

    private static boolean hitsOvertakeWrites(Redtier redtier, Jedis redis, Product product, ExecutorService threads) {
        Cache<Product> blocking = redtier.cache("products", Product.class);
        AsyncCache<Product> async = redtier.asyncCache("products", Product.class);
        List<CompletableFuture<?>> writes = new ArrayList<>();
        redis.clientPause(3_600_000, ClientPauseMode.WRITE);
        try {
            for (int i = 0; i < WRITERS; i++) {
                String key = UUID.randomUUID().toString();
                writes.add(CompletableFuture.runAsync(() -> blocking.put("put" + key, product), threads));
                writes.add(CompletableFuture.runAsync(() -> blocking.get(key, absent -> product), threads));
                writes.add(async.put("async" + key, product).toCompletableFuture());
                writes.add(async.get("missed" + key, absent -> CompletableFuture.completedFuture(product))
                        .toCompletableFuture());
            }
            eventually().until(() -> !redis.info("clients").contains("blocked_clients:0"));
            Lookup<Product> first = blocking.get("1", absent -> product);
            Lookup<Product> second = async.get("2", absent -> CompletableFuture.completedFuture(product))
                    .toCompletableFuture()
                    .join();
            return first.source() == Source.HIT
                    && second.source() == Source.HIT
                    && writes.stream().noneMatch(CompletableFuture::isDone);
        } finally {
            redis.clientUnpause();
            writes.forEach(CompletableFuture::join);
        }
    }

    private static Redtier start(RedisServers.Server server, String fields) {
        PolicyDocument document = Documents.cacheDocument(server.address(), "\"ttl\": \"1h\", " + fields);
        return Redtier.builder()
                .commandTimeout(Duration.ofSeconds(10))
                .document(document)
                .build();
    }
}
