package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static io.redtier.testredis.Waits.throughout;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.RoundTrips;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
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

/** A queue's rate limits the starts of all workers together. */
@Timeout(300)
class QueueRateIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final List<Redtier> instances = new ArrayList<>();

    private static PolicyDocument document(String prefix, int limit, Duration window) {
        QueueEntry.Backoff backoff = new QueueEntry.Backoff(Duration.ofMillis(1), 1, Duration.ofMillis(1));
        QueueEntry.Rate rate = new QueueEntry.Rate(limit, window);
        QueueEntry mails = new QueueEntry(
                Documents.CLUSTER, "shop/catalog", prefix, 8, 2, backoff, HOUR, HOUR, 100, false, rate, null);
        return Documents.queues(Documents.standalone(REDIS.server().address()), Map.of("mails", mails));
    }

    private Queue<Integer> start(int limit, Duration window, JobHandler<Integer> handler) {
        Redtier redtier = Instances.patient()
                .document(document("catalog:", limit, window))
                .build();
        instances.add(redtier);
        Instances.awaitConnected(redtier);
        Queue<Integer> mails = redtier.queue("mails", Integer.class);
        mails.work(handler);
        return mails;
    }

    private static void publish(PolicyDocument document) {
        try (Jedis redis = REDIS.server().connect()) {
            String key = KeySchema.policyKey(Documents.WORKLOAD);
            redis.set(key.getBytes(StandardCharsets.UTF_8), PolicyDocuments.write(document.withGeneration(2)));
            redis.publish(key, "2");
        }
    }

    private static List<NewJob<Integer>> jobs(int count) {
        return IntStream.range(0, count).mapToObj(NewJob::of).toList();
    }

    private static ConditionFactory soon() {
        return eventually().pollInterval(Duration.ofMillis(20));
    }

    private static long scriptCalls() {
        return RoundTrips.scripts(REDIS.server());
    }

    @AfterEach
    void close() {
        instances.forEach(Redtier::close);
    }

    @Test
    void allWorkersAndRetriesShareTheRate() {
        List<Long> starts = new CopyOnWriteArrayList<>();
        JobHandler<Integer> failsOnce = job -> {
            starts.add(System.nanoTime());
            if (job.attempt() == 1) {
                throw new IllegalStateException("the provider is down");
            }
        };
        start(10, SECOND, failsOnce);
        start(10, SECOND, failsOnce);
        Queue<Integer> mails = start(10, SECOND, failsOnce);
        long before = System.nanoTime();

        mails.addAll(jobs(20));

        soon().until(mails::stats, new QueueStats(0, 0, 0, 0, Duration.ZERO)::equals);
        List<Long> millis = starts.stream()
                .map(time -> (time - before) / 1_000_000)
                .sorted()
                .toList();
        assertThat(millis).hasSize(40);
        for (int i = 0; i < millis.size(); i++) {
            assertThat(millis.get(i)).as("start %d of %s", i, millis).isGreaterThanOrEqualTo((i / 10) * 990L);
        }
    }

    @Test
    void waitingCostsNoAttemptAndFewCallsUntilTheRateIsRaised() {
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        Queue<Integer> mails = start(1, HOUR, job -> attempts.add(job.attempt()));
        mails.addAll(jobs(20));
        soon().until(mails::stats, stats -> stats.waiting() == 19 && stats.running() == 0);

        long before = System.nanoTime();
        long calls = scriptCalls();
        throughout(Duration.ofMillis(1500), QueueRateIT::scriptCalls, () -> assertThat(attempts)
                .hasSize(1));
        assertThat(scriptCalls() - calls)
                .isLessThan(8 + 2 * Duration.ofNanos(System.nanoTime() - before).toSeconds());

        publish(document("catalog:", 100, SECOND));
        soon().until(attempts::size, size -> size == 20);
        assertThat(attempts).containsOnly(1);
    }

    @Test
    void aMovedQueueDoesNotRunTwoBacklogsAtTheFullRate() {
        List<Integer> done = new CopyOnWriteArrayList<>();
        Queue<Integer> mails = start(1, HOUR, job -> done.add(job.payload()));
        mails.addAll(jobs(3));
        soon().until(done::size, size -> size == 1);

        publish(document("moved:", 1, HOUR));
        soon().until(() -> mails.stats().waiting(), actual -> actual == 0);
        mails.addAll(jobs(3));

        throughout(Duration.ofMillis(1500), QueueRateIT::scriptCalls, () -> assertThat(done)
                .hasSize(1));
    }
}
