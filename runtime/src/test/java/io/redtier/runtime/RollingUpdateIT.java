package io.redtier.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** Two releases of an app run side by side, and the next one has added a property. */
@Timeout(120)
class RollingUpdateIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    record Old(String id) {}

    record Next(String id, String coupon) {}

    private final Redtier old = start();
    private final Redtier next = start();
    private final List<Object> received = new CopyOnWriteArrayList<>();

    private static Redtier start() {
        return Instances.patient()
                .declaredPolicies(Map.of(
                        "redtier.redis.address", REDIS.server().address(),
                        "redtier.queues.orders.max-attempts", "1",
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

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(60));
    }

    @Test
    void anUnreadableJobWaitsWithoutUsingAnAttempt() {
        Queue<Next> orders = next.queue("orders", Next.class);
        String id = orders.add(new Next("1", "spring")).id();
        old.queue("orders", Old.class).add(new Old("2"));
        try (Workers unused = old.queue("orders", Old.class).work(job -> received.add(job.payload()))) {
            soon().until(() -> received.contains(new Old("2"))
                    && orders.job(id).orElseThrow().error() != null);
        }
        assertThat(orders.job(id).orElseThrow().attempts()).isZero();
        assertThat(orders.job(id).orElseThrow().error()).contains("waits for an instance", "Old.coupon");

        orders.work(job -> received.add(List.of(job.payload(), job.attempt())));
        soon().until(() -> received.contains(List.of(new Next("1", "spring"), 1)));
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
        soon().until(() -> received.contains(new Old("o")));
        assertThat(next.cache("carts", Next.class).get("n1", key -> null).value())
                .isEqualTo(changes.get(1));

        flush(next, Next.class);
        soon().until(() -> received.containsAll(changes));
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
        soon().until(() -> {
            backdateWaits();
            return orders.stats().dead() == 1 && carts.stats().dead() == 1;
        });
        assertThat(orders.dead(0, 1).get(0).error()).contains("within 24 hours");
        assertThat(orders.dead(0, 1).get(0).payload()).isEqualTo(new Next("1", "spring"));
        assertThat(carts.dead(1).get(0).error()).contains("within 24 hours");
        assertThat(carts.dead(1).get(0).value()).isEqualTo(new Next("1", "spring"));
        assertThat(received).isEmpty();
    }

    private static void backdateWaits() {
        try (Jedis redis = REDIS.server().connect()) {
            redis.keys("*:job:*").forEach(job -> redis.hset(job, "unreadable", "1"));
            for (String waits : redis.keys("*:unreadable")) {
                redis.hgetAll(waits).forEach((key, wait) -> redis.hset(waits, key, wait.replaceFirst(" .*", " 1")));
            }
        }
    }

    private <T> void flush(Redtier instance, Class<T> type) {
        instance.writeBehind("carts", type)
                .flushWith(batch -> batch.changes().forEach(change -> received.add(change.value())));
    }
}
