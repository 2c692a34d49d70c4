package io.redtier.runtime.lock;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.standalone;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Time;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.policy.PreviousLockLocations;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.OneRedis;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** Locks of a Redis that answers late, judged by a clock on which each call takes a given time. */
class LockAcquisitionIT {
    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final LockEntry PAYMENT =
            new LockEntry(CLUSTER, "shop/catalog", "catalog:", LEASE, Duration.ZERO, true, false, 0);

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    /** Moves on by a step whenever somebody looks. */
    private record Passing(AtomicLong now, Duration step) implements Time {
        @Override
        public Clock clock() {
            return Clock.systemUTC();
        }

        @Override
        public long nanoTime() {
            return now.addAndGet(step.toNanos());
        }

        @Override
        public ScheduledExecutorService scheduler(String name, int threads) {
            return Executors.newScheduledThreadPool(threads);
        }
    }

    private static ProcessLock take(Duration perCall) {
        Time time = new Passing(new AtomicLong(), perCall);
        ScheduledExecutorService executor = time.scheduler("locks", 1);
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        try (RedisConnection redis = new RedisConnection(
                CLUSTER,
                standalone(REDIS.server().address()),
                new ConnectionSettings(Path.of("none"), Duration.ofSeconds(10), 2, true),
                meters)) {
            LockAcquisition acquisition = new LockAcquisition(
                    "payment",
                    new PreviousLockLocations(),
                    time,
                    new LockServices(time, executor, AppContext.plain()).orphans(),
                    new LockMeters(meters, "payment"));
            return acquisition
                    .attempt(LockKey.of(redis, PAYMENT, "payment", "7"), PAYMENT, "7")
                    .held();
        } finally {
            executor.shutdownNow();
        }
    }

    @Test
    void aLeaseCountsFromBeforeTheLastCallThatStartedIt() {
        assertThat(take(Duration.ofSeconds(1)).deadline())
                .isEqualTo(Duration.ofSeconds(1).plus(LEASE).toNanos());
        try (Jedis redis = REDIS.server().connect()) {
            redis.flushAll();
        }
        assertThat(take(Duration.ofSeconds(6)).deadline())
                .as("after a slow call it is prolonged")
                .isEqualTo(Duration.ofSeconds(18).plus(LEASE).toNanos());
    }

    @Test
    void aLockWhoseLeaseExpiredBeforeTheReplyIsReleased() {
        assertThatThrownBy(() -> take(LEASE.plusSeconds(1)))
                .isInstanceOf(RedisUnavailableException.class)
                .hasMessageContaining("longer than the lease of lock \"payment\" (PT10S); increase the lease");
        try (Jedis redis = REDIS.server().connect()) {
            assertThat(redis.keys("catalog:lock:*")).isEmpty();
        }
    }
}
