package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/** Two releases of an app run side by side, and the next one has added a property. */
@Timeout(300)
class RollingUpdateIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    record Old(String id) {}

    record Next(String id, String coupon) {}

    private final Redtier old = start(5);
    private final Redtier next = start(1);
    private final List<Object> received = new CopyOnWriteArrayList<>();

    private static Redtier start(int workers) {
        return Instances.patient()
                .declaredPolicies(Map.of(
                        "redtier.redis.address", REDIS.server().address(),
                        "redtier.queues.orders.max-attempts", "1",
                        "redtier.queues.orders.workers", Integer.toString(workers),
                        "redtier.caches.parts.ttl", "1h",
                        "redtier.caches.parts.storage.format", "hash",
                        "redtier.caches.carts.write-behind.batch-size", "1000",
                        "redtier.caches.carts.ttl", "1h",
                        "redtier.caches.carts.strategy", "write-behind",
                        "redtier.caches.carts.write-behind.flush-interval", "100ms"))
                .build();
    }

    @AfterEach
    void stop() {
        old.close();
        next.close();
    }

    @Test
    void anUnreadableJobWaitsWithoutUsingAnAttempt() {
        Queue<Next> orders = next.queue("orders", Next.class);
        String id = orders.add(new Next("1", "spring")).id();
        old.queue("orders", Old.class).add(new Old("2"));
        try (Workers unused = old.queue("orders", Old.class).work(job -> received.add(job.payload()))) {
            eventually()
                    .until(() -> received.contains(new Old("2"))
                            && orders.job(id).orElseThrow().error() != null);
        }
        assertThat(orders.job(id).orElseThrow().attempts()).isZero();
        assertThat(orders.job(id).orElseThrow().error()).contains("waits for an instance", "Old.coupon");

        orders.work(job -> received.add(List.of(job.payload(), job.attempt())));
        eventually().until(() -> received, actual -> actual.contains(List.of(new Next("1", "spring"), 1)));
    }

    @Test
    void anUnreadableChangeGoesToAnotherFlusherWhileOtherKeysProceed() {
        List<Next> changes = IntStream.range(0, 20)
                .mapToObj(i -> new Next("n" + i, "spring"))
                .toList();
        changes.forEach(change -> next.cache("carts", Next.class).put(change.id(), change));
        old.cache("carts", Old.class).put("o", new Old("o"));
        assertThat(old.cache("carts", Old.class).get("n1", key -> null).value()).isEqualTo(new Old("n1"));

        flush(old, Old.class);
        eventually().until(() -> received, actual -> actual.contains(new Old("o")));
        assertThat(next.cache("carts", Next.class).get("n1", key -> null).value())
                .isEqualTo(changes.get(1));

        flush(next, Next.class);
        eventually().until(() -> received, actual -> actual.containsAll(changes));
        assertThat(next.writeBehind("carts", Next.class).stats().dead()).isZero();
    }

    @Test
    void whatNoInstanceReadsForADayBecomesADeadLetter() {
        Queue<Next> orders = next.queue("orders", Next.class);
        orders.add(new Next("1", "spring"));
        next.cache("carts", Next.class).put("1", new Next("1", "spring"));
        old.queue("orders", Old.class).work(job -> received.add(job.payload()));
        flush(old, Old.class);

        WriteBehind<Next> carts = next.writeBehind("carts", Next.class);
        eventually().until(() -> {
            backdateWaits();
            return orders.stats().dead() == 1 && carts.stats().dead() == 1;
        });
        assertThat(orders.dead(0, 1).get(0).error()).contains("within 24 hours");
        assertThat(orders.dead(0, 1).get(0).payload()).isEqualTo(new Next("1", "spring"));
        assertThat(carts.dead(1).get(0).error()).contains("within 24 hours");
        assertThat(carts.dead(1).get(0).value()).isEqualTo(new Next("1", "spring"));
        assertThat(received).isEmpty();
    }

    @Test
    void waitingJobsKeepTheirOrder() {
        Queue<Next> orders = next.queue("orders", Next.class);
        List<Next> jobs = IntStream.range(0, 40)
                .mapToObj(i -> new Next("n" + i, "spring"))
                .toList();
        orders.addAll(jobs.stream().map(NewJob::of).toList());
        // Each attempt ends between two rounds unless the machine is busy.
        eventually().until(() -> {
            try (Workers unused = old.queue("orders", Old.class).work(job -> received.add(job.payload()))) {
                eventually()
                        .pollInterval(Duration.ofMillis(10))
                        .until(() -> orders.stats().delayed() == jobs.size());
            }
            return orders.stats().delayed() == jobs.size();
        });

        orders.work(job -> received.add(job.payload()));
        eventually().until(() -> received.size() == jobs.size());
        assertThat(received).containsExactlyElementsOf(jobs);
    }

    @Test
    void keysProceedBehindMoreThanTenThousandUnreadableChanges() {
        List<String> keys = IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "k" + i)
                .filter(RollingUpdateIT::isInFirstPartition)
                .limit(11_002)
                .toList();
        next.cache("carts", Next.class).put(keys.get(0), new Next("first", "spring"));
        try (Jedis redis = REDIS.server().connect()) {
            String changes = redis.keys("*:changes").iterator().next();
            Pipeline pipeline = redis.pipelined();
            for (String key : keys.subList(1, 11_001)) {
                pipeline.eval(
                        "redis.call('HSET', KEYS[2], ARGV[1], redis.call('XADD', KEYS[1], '*', 'key', ARGV[1], 'value', ARGV[2]))",
                        List.of(changes, changes.replace(":changes", ":pending")),
                        List.of(key, "{\"id\":\"1\",\"coupon\":\"spring\"}"));
            }
            pipeline.sync();
        }
        old.cache("carts", Old.class).put(keys.get(11_001), new Old("last"));

        flush(old, Old.class);
        eventually().until(() -> received, actual -> actual.contains(new Old("last")));

        // The flusher has passed the unreadable change of this key, which must not outlive the newer one.
        old.cache("carts", Old.class).put(keys.get(0), new Old("newer"));
        eventually().until(() -> received, actual -> actual.contains(new Old("newer")));
        old.close();
        flush(next, Next.class);
        eventually().until(() -> next.writeBehind("carts", Next.class).stats().pending(), actual -> actual == 0);
        assertThat(received).hasSize(11_002).doesNotContain(new Next("first", "spring"));
    }

    private static boolean isInFirstPartition(String key) {
        CRC32 hash = new CRC32();
        hash.update(key.getBytes(StandardCharsets.UTF_8));
        return hash.getValue() % 8 == 0;
    }

    record Millis(String note, String id, long expires) {}

    record Time(String note, String id, Instant expires, String added) {}

    @Test
    void aFieldOfAChangedClassIsAMiss() {
        Time time = new Time("x".repeat(100), "1", Instant.ofEpochMilli(1_700_000_000_000L), "new");
        Cache<Millis> before = old.cache("parts", Millis.class);
        Cache<Time> after = next.cache("parts", Time.class);
        for (String key : List.of("label unknown", "label known")) {
            before.put(key, new Millis(time.note(), "1", 1_700_000_000_000L));
            assertThat(after.getField(key, "expires", Instant.class, same -> time))
                    .isEqualTo(new Lookup<>(time.expires(), Lookup.Source.LOADED));
        }
        before.put("label elsewhere", new Millis("short", "1", 1));
        assertThat(after.getField("label elsewhere", "added", String.class, key -> time))
                .isEqualTo(new Lookup<>("new", Lookup.Source.LOADED));

        try (Jedis redis = REDIS.server().connect()) {
            redis.configResetStat();
            assertThat(after.getField("label known", "added", String.class, key -> null))
                    .isEqualTo(new Lookup<>("new", Lookup.Source.HIT));
            assertThat(redis.info("commandstats")).contains("hmget").doesNotContain("hgetall");

            redis.hset(after.explain("label known").redisKey(), "id", "\"1\"");
            assertThat(after.getField("label known", "added", String.class, key -> null))
                    .as("without a label")
                    .isEqualTo(new Lookup<>("new", Lookup.Source.HIT));
        }
    }

    private static void backdateWaits() {
        try (Jedis redis = REDIS.server().connect()) {
            redis.keys("*:job:*").forEach(job -> redis.hset(job, "unreadable", "1"));
            for (String waits : redis.keys("*behind:*:unreadable")) {
                redis.hgetAll(waits).forEach((key, wait) -> redis.hset(waits, key, wait.replaceFirst(" .*", " 1")));
            }
        }
    }

    private <T> void flush(Redtier instance, Class<T> type) {
        instance.writeBehind("carts", type)
                .flushWith(batch -> batch.changes().forEach(change -> received.add(change.value())));
    }
}
