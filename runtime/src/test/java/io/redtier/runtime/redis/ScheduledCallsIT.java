package io.redtier.runtime.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.script.ScriptValues;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.StoppedTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

@Timeout(120)
class ScheduledCallsIT {
    private static final Script RELEASE = Script.load("compare_and_delete");

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1);
    private final ScheduledCalls calls = new ScheduledCalls(new StoppedTime(), executor);
    private final RedisConnection redis = new RedisConnection(
            Documents.CLUSTER,
            Documents.standalone(REDIS.server().address()),
            new ConnectionSettings(Path.of("none"), Duration.ofSeconds(10), 2, true),
            new SimpleMeterRegistry());

    @AfterEach
    void stop() {
        executor.shutdownNow();
        redis.close();
    }

    @Test
    void aFailedRoundTripFailsLaterTasksUnlessTheyAreAlwaysSent() throws Exception {
        try (Jedis other = REDIS.server().connect()) {
            other.rpush("wrong-type", "item");
        }
        Semaphore allAdded = new Semaphore(0);
        executor.execute(allAdded::acquireUninterruptibly);
        for (int i = 0; i < 1_000; i++) {
            CompletableFuture<Object> unused = add("wrong-type", Duration.ZERO, false);
        }
        CompletableFuture<Object> skipped = add("lease", Duration.ZERO, false);
        CompletableFuture<Object> sent = add("lease", Duration.ZERO, true);
        allAdded.release();

        assertThat(skipped.get()).isInstanceOf(RedisUnavailableException.class);
        assertThat(sent.get()).isEqualTo(0L);
    }

    @Test
    void anEarlierTaskReplacesTheTimer() {
        for (int hours = 3; hours > 0; hours--) {
            CompletableFuture<Object> unused = add("lease", Duration.ofHours(hours), false);
        }
        executor.purge();
        assertThat(executor.getQueue()).hasSize(1);
    }

    private CompletableFuture<Object> add(String key, Duration after, boolean alwaysSent) {
        CompletableFuture<Object> result = new CompletableFuture<>();
        calls.add(redis, after.toNanos(), new ScheduledCalls.Task() {
            @Override
            protected ScriptCall call() {
                return new ScriptCall(RELEASE, List.of(key), List.of(ScriptValues.bytes("owner")), null);
            }

            @Override
            protected long onReply(Object reply) {
                result.complete(reply);
                return -1;
            }

            @Override
            protected boolean isAlwaysSent() {
                return alwaysSent;
            }
        });
        return result;
    }
}
