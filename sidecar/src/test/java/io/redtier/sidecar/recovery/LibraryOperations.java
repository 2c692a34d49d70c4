package io.redtier.sidecar.recovery;

import static io.redtier.sidecar.recovery.Load.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Decision;
import io.redtier.runtime.Lock;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.Queue;
import io.redtier.runtime.RedisData;
import io.redtier.runtime.Redtier;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Uses every feature of the library. One instance changes the data, and another instance observes the effect. */
final class LibraryOperations implements AutoCloseable {
    private final Deployment redis;
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final Redtier writer;
    private final Redtier reader;
    /** The latest job, write-behind change and message that have arrived, by feature and key. */
    private final Map<String, String> arrived = new ConcurrentHashMap<>();

    LibraryOperations(Deployment redis) throws IOException {
        this.redis = redis;
        this.writer = Policies.client(redis).build();
        this.reader = Policies.client(redis).meterRegistry(meters).build();
    }

    void addTo(Load load) {
        reader.writeBehind("pending", String.class).flushWith(batch -> batch.changes()
                .forEach(change -> arrived.put("change " + change.key(), change.value())));
        for (String key : redis.keys()) {
            load.add("cache " + key, cache(key));
            load.add("bulk calls " + key, bulk(key));
            load.add("near cache " + key, nearCache(key));
            load.add("replica reads " + key, replicaReads(key));
            load.add("limits " + key, value -> limits(key));
            load.add("lock " + key, lock(key));
            load.add("queue " + key, queue(key));
            load.add("write-behind " + key, writeBehind(key));
        }
        load.add("tags", tags());
        load.add("channel", channel());
        load.add("health", value -> {
            assertThat(writer.health().clusters()).containsEntry("shop/shop", true);
            assertThat(reader.health().clusters()).containsEntry("shop/shop", true);
        });
    }

    private Load.Operation cache(String key) {
        Cache<String> written = writer.cache("plain", String.class);
        Cache<String> read = reader.cache("plain", String.class);
        return value -> {
            assertThat(written.invalidate(key)).as("invalidated").isTrue();
            assertThat(read.get(key, id -> value)).isEqualTo(new Lookup<>(value, Source.LOADED));
            assertThat(written.get(key, id -> "reloaded")).isEqualTo(new Lookup<>(value, Source.HIT));
        };
    }

    private Load.Operation bulk(String key) {
        Cache<String> written = writer.cache("bulk", String.class);
        Cache<String> read = reader.cache("bulk", String.class);
        return value -> {
            assertThat(written.putAll(Map.of(key, value))).as("stored").isTrue();
            assertThat(read.getAll(List.of(key), missing -> Map.of()))
                    .containsEntry(key, new Lookup<>(value, Source.HIT));
        };
    }

    private Load.Operation nearCache(String key) {
        Cache<String> written = writer.cache("near", String.class);
        Cache<String> read = reader.cache("near", String.class);
        return value -> {
            assertThat(written.put(key, value)).as("stored").isTrue();
            soon(() -> {
                read.get(key, id -> value);
                assertThat(read.get(key, id -> value)).isEqualTo(new Lookup<>(value, Source.NEAR_HIT));
            });
        };
    }

    private Load.Operation replicaReads(String key) {
        Cache<String> cache = reader.cache("replicated", String.class);
        return value -> {
            assertThat(cache.put(key, value)).as("stored").isTrue();
            soon(() -> {
                synchronized (meters) {
                    double before = readsOfPrimaries();
                    assertThat(cache.get(key, id -> "reloaded")).isEqualTo(new Lookup<>(value, Source.HIT));
                    if (redis.hasReplica(key)) {
                        assertThat(readsOfPrimaries()).as("reads of primaries").isEqualTo(before);
                    }
                }
            });
        };
    }

    private double readsOfPrimaries() {
        return meters.counter("redtier.redis.reads", "cluster", "shop/shop", "node", "primary")
                .count();
    }

    private void limits(String key) throws Exception {
        // Without Redis, both limits deny.
        assertThat(writer.limiter().check("requests", key, 1)).matches(Decision::allowed, "allowed");
        assertThat(result(reader.asyncLimiter().check("requests", key, 1))).matches(Decision::allowed, "allowed");
        writer.semaphore("exports").tryAcquire(key).orElseThrow().close();
    }

    private Load.Operation lock(String key) {
        Lock first = writer.lock("orders");
        Lock second = reader.lock("orders");
        return value -> {
            try (LockHandle held = first.acquire(key)) {
                second.tryAcquire(key).ifPresent(wrong -> {
                    wrong.close();
                    throw new AssertionError(held.isHeld() ? "two instances hold the lock" : "the lease was lost");
                });
                assertThat(held.isHeld()).as("held").isTrue();
            }
            second.acquire(key).close();
        };
    }

    private Load.Operation queue(String key) {
        Queue<String> queue = writer.queue(key, String.class);
        reader.queue(key, String.class).work(job -> arrived.put("job " + key, job.payload()));
        return value -> {
            queue.add(value);
            soon(() ->
                    assertThat(arrived.get("job " + key)).as("the latest job").isEqualTo(value));
        };
    }

    private Load.Operation writeBehind(String key) {
        Cache<String> cache = writer.cache("pending", String.class);
        return value -> {
            assertThat(cache.put(key, value)).as("recorded").isTrue();
            soon(() -> assertThat(arrived.get("change " + key)).as("the origin").isEqualTo(value));
        };
    }

    private Load.Operation tags() {
        Cache<String> written = writer.cache("tagged", String.class);
        Cache<String> read = reader.cache("tagged", String.class).tagged("sale");
        return value -> {
            assertThat(written.invalidateTags("sale")).as("invalidated").isTrue();
            soon(() -> {
                read.get("offers", id -> value);
                assertThat(read.get("offers", id -> value)).isEqualTo(new Lookup<>(value, Source.HIT));
            });
        };
    }

    private Load.Operation channel() {
        RedisData.Channel channel = writer.redis("catalog").channel("news");
        reader.redis("catalog").channel("news").subscribe(text -> arrived.put("message", text));
        return value -> {
            channel.publish(value);
            soon(() ->
                    assertThat(arrived.get("message")).as("the latest message").isEqualTo(value));
        };
    }

    private static <T> T result(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    @Override
    public void close() {
        writer.close();
        reader.close();
    }
}
