package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.protocol.InfoReply;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** What the releases of many other instances cost an instance that waits for a lock, or has waited. */
@Timeout(300)
class LockWakeUpsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final String CHANNEL = "catalog:lock:payment";
    private static final String KEY = CHANNEL + ":{7}";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWaiterThatKeepsLosingDoesNotTryAfterEachRelease(boolean async) throws Exception {
        try (Redtier redtier = instance();
                Jedis redis = REDIS.server().connect()) {
            CompletableFuture<LockHandle> waiter = startWaiting(redtier, redis, async);
            long began = System.nanoTime();
            redis.configResetStat();

            announceReleases(redis, 300);

            long attempts = InfoReply.parse(redis.info("commandstats")).number("cmdstat_pttl", "calls");
            assertThat(attempts).isLessThan(25 + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began) / 25);
            release(redis, waiter);
        }
    }

    @Test
    void aFormerWaiterStopsReceivingReleasesUntilItWaitsAgain() throws Exception {
        try (Redtier redtier = instance();
                Jedis redis = REDIS.server().connect()) {
            release(redis, startWaiting(redtier, redis, false));

            assertThat(announceReleases(redis, 3000)).isBetween(200, 2999);

            release(redis, startWaiting(redtier, redis, false));
        }
    }

    private static Redtier instance() {
        return Instances.patient()
                .document(Documents.document(Documents.standalone(REDIS.server().address())))
                .build();
    }

    private static CompletableFuture<LockHandle> startWaiting(Redtier redtier, Jedis redis, boolean async) {
        eventually().until(() -> redis.pubsubNumSub(CHANNEL).get(CHANNEL), actual -> actual == 0);
        redis.set(KEY, "another owner");
        CompletableFuture<LockHandle> waiter = async
                ? redtier.asyncLock("payment").acquire("7").toCompletableFuture()
                : CompletableFuture.supplyAsync(
                        () -> redtier.lock("payment").acquire("7"),
                        Thread.ofPlatform().daemon()::start);
        eventually().until(() -> redis.pubsubNumSub(CHANNEL).get(CHANNEL), actual -> actual == 1);
        return waiter;
    }

    /** Returns how many messages were delivered. The pause lets the instance react to each message. */
    private static int announceReleases(Jedis redis, int most) throws InterruptedException {
        int delivered = 0;
        while (delivered < most && redis.publish(CHANNEL, KEY) > 0) {
            delivered++;
            Thread.sleep(1);
        }
        return delivered;
    }

    private static void release(Jedis redis, CompletableFuture<LockHandle> waiter) throws Exception {
        redis.del(KEY);
        redis.publish(CHANNEL, KEY);
        try (LockHandle held = waiter.get()) {
            assertThat(held.isHeld()).isTrue();
        }
    }
}
