package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.queue.JobIntake;
import io.redtier.runtime.queue.JobMemory;
import io.redtier.runtime.queue.StreamQueue;
import io.redtier.runtime.queue.WorkerTerminatingException;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** Timeouts, delays, dead letters, cancellation, pauses and the memory of workers. */
@Timeout(300)
class QueueControlIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final String KEYS = KeySchema.queueKey("catalog:", "mails");

    private Redtier redtier;

    private static PolicyDocument document(int workers, Duration timeout, int maxDeadLetters, boolean paused) {
        QueueEntry.Backoff backoff = new QueueEntry.Backoff(Duration.ofHours(1), 1, Duration.ofHours(1));
        return Documents.queues(
                Documents.standalone(REDIS.server().address()),
                Map.of(
                        "mails",
                        new QueueEntry(
                                Documents.CLUSTER,
                                "shop/catalog",
                                "catalog:",
                                workers,
                                2,
                                backoff,
                                Duration.ofHours(1),
                                Duration.ofHours(1),
                                maxDeadLetters,
                                paused,
                                null,
                                timeout)));
    }

    private Queue<String> start(PolicyDocument document) {
        redtier = Instances.patient().document(document).build();
        Instances.awaitConnected(redtier);
        return redtier.queue("mails", String.class);
    }

    private Queue<String> start() {
        return start(document(1, Duration.ofHours(1), 10_000, false));
    }

    @AfterEach
    void close() {
        redtier.close();
    }

    private static ConditionFactory soon() {
        return eventually().pollInterval(Duration.ofMillis(20));
    }

    private static JobInfo<String> awaitState(Queue<String> queue, String id, JobInfo.State state) {
        return soon().until(() -> queue.job(id).orElseThrow(), job -> job.state() == state);
    }

    private static NewJob<String> job(String id) {
        return NewJob.of(id).withId(id);
    }

    @Test
    void aTimedOutJobFailsWithBackoffEvenIfItsHandlerIgnoresTheInterrupt() throws InterruptedException {
        Queue<String> mails = start(document(2, Duration.ofSeconds(1), 10_000, false));
        List<JobEvent.Type> events = new CopyOnWriteArrayList<>();
        CountDownLatch subscribed = new CountDownLatch(1);
        mails.onEvent(event -> events.add(event.type()), subscribed::countDown);
        subscribed.await();
        Semaphore end = new Semaphore(0);
        mails.add(job("slow"));
        mails.work(job -> end.acquireUninterruptibly());
        try {
            assertThat(awaitState(mails, "slow", JobInfo.State.Delayed).attempts())
                    .isEqualTo(1);
            soon().until(() -> events, List.of(JobEvent.Type.Failed)::equals);
        } finally {
            end.release(2);
        }
    }

    @Test
    void retryLaterUsesNoAttemptUntilTheDelaysReach24Hours() {
        Queue<String> mails = start();
        mails.addAll(List.of(job("fresh"), job("old")));
        try (Jedis redis = REDIS.server().connect()) {
            redis.hset(
                    KEYS + ":job:old",
                    "postponed",
                    Long.toString(Duration.ofHours(24).toMillis() - 200));
        }

        mails.work(job -> {
            throw new RetryLaterException("rate limited", Duration.ofMinutes(10));
        });

        JobInfo<String> fresh = awaitState(mails, "fresh", JobInfo.State.Delayed);
        assertThat(fresh).extracting(JobInfo::attempts, JobInfo::error).containsExactly(0, "rate limited");
        soon().untilAsserted(() -> assertThat(mails.job("old").orElseThrow())
                .extracting(JobInfo::attempts, JobInfo::error)
                .containsExactly(1, "it has been delayed for 24 hours in all: rate limited"));
    }

    @Test
    void aDocumentWithoutMaxDeadLettersDeletesNone() {
        String json = new String(
                        PolicyDocuments.write(document(1, Duration.ofHours(1), 2, false)), StandardCharsets.UTF_8)
                .replace(",\"maxDeadLetters\":2", "");
        Queue<String> mails = start(PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8)));
        try (Jedis redis = REDIS.server().connect()) {
            redis.eval("for i = 1, 10000 do redis.call('ZADD', KEYS[1], i, i) end", 1, KEYS + ":dead");
        }
        mails.addAll(List.of(job("first"), job("second"), job("last")));

        mails.work(job -> {
            if (!job.id().equals("last")) {
                throw new DoNotRetryException("no mailbox");
            }
        });

        awaitState(mails, "last", JobInfo.State.Completed);
        assertThat(mails.stats().dead()).isEqualTo(10_002);
    }

    @Test
    void doNotRetryMakesDeadLettersAndThoseAboveTheMaximumAreCounted() {
        Queue<String> mails = start(document(1, Duration.ofHours(1), 2, false));
        mails.addAll(Stream.of("1", "2", "3", "4", "5").map(QueueControlIT::job).toList());

        mails.work(job -> {
            throw new DoNotRetryException("no mailbox");
        });

        try (Jedis redis = REDIS.server().connect()) {
            soon().until(() -> redis.hget(KEYS + ":meta", "deleted"), "3"::equals);
        }
        assertThat(mails.dead(0, 10))
                .extracting(job -> job.id() + " " + job.attempts() + " " + job.error())
                .containsExactly("5 1 no mailbox", "4 1 no mailbox");
    }

    @Test
    void aJobSurvivesFiveTerminationsWithoutUsingAnAttempt() throws InterruptedException {
        Queue<String> mails = start();
        mails.add(job("poison"));
        AtomicInteger runs = new AtomicInteger();
        for (int i = 0; i < 2; i++) {
            CountDownLatch running = new CountDownLatch(1);
            Workers workers = mails.work(job -> {
                running.countDown();
                new CountDownLatch(1).await();
            });
            running.await();
            workers.stop(Duration.ZERO);
        }

        mails.work(job -> {
            runs.incrementAndGet();
            throw new WorkerTerminatingException("terminating");
        });

        soon().until(() -> mails.job("poison").orElseThrow().error(), "terminating"::equals);
        assertThat(runs).hasValue(4);
    }

    @Test
    void cancelDeletesOnlyWaitingAndDelayedJobs() {
        Queue<String> mails = start();
        mails.addAll(IntStream.range(0, 2500).mapToObj(i -> job("m" + i)).toList());
        mails.add(job("later").after(Duration.ofHours(1)));
        try (Jedis redis = REDIS.server().connect()) {
            // As after a step of the clock.
            redis.hset(KEYS + ":job:m2400", "added", "99999999999999");
        }

        assertThat(Stream.of("m0", "m2499", "m2400", "later", "later", "unknown")
                        .map(mails::cancel))
                .containsExactly(true, true, true, true, false, false);
        assertThat(mails.stats())
                .extracting(QueueStats::waiting, QueueStats::delayed)
                .containsExactly(2497L, 0L);
        assertThat(mails.add(job("m0")).isNew()).isTrue();

        List<String> ran = new CopyOnWriteArrayList<>();
        mails.work(job -> ran.add(job.id().equals("m1") && mails.cancel("m1") ? "canceled while running" : job.id()));
        soon().until(() -> mails.stats().waiting() + mails.stats().running(), actual -> actual == 0);
        assertThat(ran)
                .hasSize(2498)
                .doesNotHaveDuplicates()
                .contains("m0", "m1")
                .doesNotContain("m2499", "m2400");
        assertThat(mails.cancel("m1")).isFalse();
    }

    @Test
    void aPausedQueueCountsDueJobsAsWaitingAndRunsThemAfterItResumes() {
        Queue<String> mails = start(document(1, Duration.ofHours(1), 10_000, true));
        mails.work(job -> {});
        IntStream.range(0, 12)
                .forEach(i -> mails.add(job("due" + i).after(i < 5 ? Duration.ofMillis(1) : Duration.ofHours(1))));

        soon().until(() -> mails.stats().oldestAge().toMillis(), actual -> actual > 1500);
        assertThat(mails.stats())
                .extracting(QueueStats::waiting, QueueStats::delayed)
                .containsExactly(5L, 7L);

        try (Jedis redis = REDIS.server().connect()) {
            String key = KeySchema.policyKey(Documents.WORKLOAD);
            redis.set(
                    key.getBytes(StandardCharsets.UTF_8),
                    PolicyDocuments.write(
                            document(1, Duration.ofHours(1), 10_000, false).withGeneration(2)));
            redis.publish(key, "2");
        }
        awaitState(mails, "due0", JobInfo.State.Completed);
    }

    @Test
    void workersHoldNoMorePayloadsThanTheirMemoryAllows() {
        StreamQueue<String> mails = (StreamQueue<String>) start(document(40, Duration.ofHours(1), 10_000, false));
        // Small jobs come first, so that the workers expect small ones.
        mails.addAll(IntStream.range(0, 140)
                .mapToObj(i -> NewJob.of("x".repeat(i < 100 ? 1 : 500_000)))
                .toList());
        AtomicInteger large = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();

        mails.work(
                job -> {
                    if (job.payload().length() > 1) {
                        most.accumulateAndGet(large.incrementAndGet(), Math::max);
                        TimeUnit.MILLISECONDS.sleep(100);
                        large.decrementAndGet();
                    }
                },
                new JobIntake(() -> true, new JobMemory(2_000_000)));

        soon().until(() -> mails.stats().waiting() + mails.stats().running(), actual -> actual == 0);
        assertThat(most.get()).isBetween(2, 10);
    }
}
