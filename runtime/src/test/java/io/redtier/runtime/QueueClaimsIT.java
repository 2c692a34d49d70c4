package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.queues;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static io.redtier.testredis.Waits.throughout;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.resps.Tuple;

/** Ownership of jobs when workers stall or are closed, policies change, or the server's clock does. */
@Timeout(300)
class QueueClaimsIT {
    private static final String BASE = "catalog:queue:{pay}";
    private static final Duration LONG = Duration.ofMinutes(10);

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static PolicyDocument payments(
            String address, int workers, int maxAttempts, Duration visibilityTimeout, Duration keepCompleted) {
        QueueEntry.Backoff backoff = new QueueEntry.Backoff(Duration.ofMillis(100), 1, Duration.ofMillis(100));
        QueueEntry pay = new QueueEntry(
                Documents.CLUSTER,
                "shop/catalog",
                "catalog:",
                workers,
                maxAttempts,
                backoff,
                visibilityTimeout,
                keepCompleted,
                QueueEntry.DEFAULT_MAX_DEAD_LETTERS,
                false,
                null,
                null);
        return queues(standalone(address), Map.of("pay", pay));
    }

    private static Redtier redtier(PolicyDocument document) {
        Redtier redtier = Instances.patient().document(document).build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    @Test
    void aStalledWorkerDoesNotEndTheNextJobOfItsId() throws Exception {
        PolicyDocument document = payments(REDIS.server().address(), 1, 3, LONG, Duration.ZERO);
        try (Redtier slow = redtier(document);
                Redtier fast = redtier(document)) {
            CountDownLatch stalled = new CountDownLatch(1);
            CountDownLatch wake = new CountDownLatch(1);
            CountDownLatch awake = new CountDownLatch(1);
            slow.queue("pay", String.class).add(NewJob.of("monday").withId("payout"));
            Workers stalling = slow.queue("pay", String.class).work(job -> {
                stalled.countDown();
                awaitInSpiteOfInterrupts(wake);
                awake.countDown();
            });
            assertThat(stalled.await(30, TimeUnit.SECONDS)).isTrue();
            try (Jedis redis = REDIS.server().connect()) {
                // As if the process had sent no heartbeat.
                redis.zadd(
                        BASE + ":leases",
                        1,
                        redis.zrange(BASE + ":leases", 0, 0).get(0));
            }

            Queue<String> pay = fast.queue("pay", String.class);
            List<String> attempts = new CopyOnWriteArrayList<>();
            CountDownLatch end = new CountDownLatch(1);
            pay.work(job -> {
                attempts.add(job.payload() + " " + job.attempt());
                if (job.payload().equals("tuesday") && job.attempt() == 1) {
                    while (!end.await(200, TimeUnit.MILLISECONDS)) {
                        job.extend();
                    }
                    throw new IllegalStateException("the bank is closed for a moment");
                }
            });
            eventually("monday is done and forgotten").until(() -> pay.job("payout"), Optional::isEmpty);
            assertThat(pay.add(NewJob.of("tuesday").withId("payout")).isNew()).isTrue();
            eventually("tuesday is under way").until(() -> attempts, actual -> actual.contains("tuesday 1"));
            wake.countDown();
            assertThat(awake.await(30, TimeUnit.SECONDS)).isTrue();
            eventually("the slow one has ended").until(stalling::running, actual -> actual == 0);
            stalling.close();
            assertThat(pay.job("payout").map(JobInfo::state)).contains(JobInfo.State.Running);
            end.countDown();
            eventually("tuesday is done").until(() -> pay.job("payout"), Optional::isEmpty);
            assertThat(attempts).containsExactly("monday 2", "tuesday 1", "tuesday 2");
        }
    }

    private static void awaitInSpiteOfInterrupts(CountDownLatch latch) {
        boolean done = false;
        while (!done) {
            try {
                latch.await();
                done = true;
            } catch (InterruptedException e) {
                // As a process that stands still: it hears of nothing.
            }
        }
    }

    @Test
    void jobsInterruptedByCloseAreReturnedAndHaveNotFailed() throws Exception {
        PolicyDocument document = payments(REDIS.server().address(), 5, 2, LONG, LONG);
        try (Redtier other = redtier(document)) {
            Queue<String> pay = other.queue("pay", String.class);
            pay.addAll(IntStream.range(0, 5)
                    .mapToObj(i -> NewJob.of("x").withId("order-" + i))
                    .toList());
            CountDownLatch running = new CountDownLatch(5);
            Redtier closed = redtier(document);
            Workers workers = closed.queue("pay", String.class).work(job -> {
                running.countDown();
                new CountDownLatch(1).await();
            });
            assertThat(running.await(30, TimeUnit.SECONDS)).isTrue();
            workers.stop(Duration.ofMillis(50));
            closed.close();
            assertThat(pay.stats()).matches(stats -> stats.running() == 0 && stats.dead() == 0);
            pay.work(job -> {
                if (job.id().equals("order-0") && job.attempt() == 2) {
                    throw new IllegalStateException("the first of two attempts that count");
                }
            });
            eventually("others do them").until(pay::stats, new QueueStats(0, 0, 0, 0, Duration.ZERO)::equals);
        }
    }

    @Test
    void aJobIsDoneOnceThoughItsRedisGetsAnotherAddress() throws Exception {
        PolicyDocument before = payments(REDIS.server().address(), 1, 3, Duration.ofSeconds(3), LONG);
        PolicyDocument after = payments("localhost:" + REDIS.server().port(), 1, 3, Duration.ofSeconds(3), LONG)
                .withGeneration(2);
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        CountDownLatch end = new CountDownLatch(1);
        try (Redtier redtier = redtier(before);
                Jedis redis = REDIS.server().connect()) {
            Queue<String> pay = redtier.queue("pay", String.class);
            pay.add(NewJob.of("x").withId("order"));
            pay.work(job -> {
                attempts.add(job.attempt());
                end.await();
                job.extend();
            });
            eventually("it is being done").until(attempts::size, size -> size == 1);
            String key = KeySchema.policyKey(Documents.WORKLOAD);
            redis.set(key.getBytes(StandardCharsets.UTF_8), PolicyDocuments.write(after));
            eventually("the address has changed").until(() -> {
                redis.publish(key, "2");
                return redtier.generation() == 2;
            });
            end.countDown();
            eventually("it is done")
                    .until(() -> pay.job("order").orElseThrow().state(), state -> state == JobInfo.State.Completed);
            assertThat(attempts).containsExactly(1);
        }
    }

    @Test
    void aShorterTimeoutHoldsForNewClaimsOnly() throws Exception {
        PolicyDocument patient = payments(REDIS.server().address(), 1, 3, LONG, LONG);
        PolicyDocument hasty = payments(REDIS.server().address(), 1, 3, Duration.ofSeconds(1), LONG);
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        CountDownLatch end = new CountDownLatch(1);
        try (Redtier first = redtier(patient);
                Redtier second = redtier(hasty)) {
            Queue<String> pay = first.queue("pay", String.class);
            pay.add(NewJob.of("x").withId("order"));
            pay.work(job -> {
                attempts.add(job.attempt());
                end.await();
            });
            eventually("it is being done").until(attempts::size, size -> size == 1);
            second.queue("pay", String.class).work(job -> attempts.add(job.attempt()));
            throughout(Duration.ofMillis(2500), () -> RoundTrips.scripts(REDIS.server()), () -> assertThat(attempts)
                    .as("nobody else takes it")
                    .hasSize(1));
            end.countDown();
            eventually("it is done")
                    .until(() -> pay.job("order").orElseThrow().state(), state -> state == JobInfo.State.Completed);
        }
    }

    @Test
    void nothingWaitsLongerWhenTheServersClockStepsBack() throws Exception {
        PolicyDocument document = payments(REDIS.server().address(), 2, 3, Duration.ofSeconds(2), LONG);
        List<String> done = new CopyOnWriteArrayList<>();
        CountDownLatch stalled = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        try (Redtier redtier = redtier(document)) {
            Queue<String> pay = redtier.queue("pay", String.class);
            pay.add(NewJob.of("x").withId("silent"));
            try (Redtier dying = redtier(payments(REDIS.server().address(), 1, 3, Duration.ofSeconds(2), LONG))) {
                Workers workers = dying.queue("pay", String.class).work(job -> {
                    stalled.countDown();
                    awaitInSpiteOfInterrupts(end);
                });
                assertThat(stalled.await(30, TimeUnit.SECONDS)).isTrue();
                workers.stop(Duration.ZERO);
                pay.add(NewJob.of("x").withId("later").after(Duration.ofSeconds(1)));
                stepBack(Duration.ofMinutes(10));
                pay.work(job -> done.add(job.id()));
                eventually("both are done").until(done::size, size -> size == 2);
                end.countDown();
            }
        }
        assertThat(done).containsExactlyInAnyOrder("silent", "later");
    }

    @Test
    void aFullRedisTakesNoJobButItsJobsAreDone() {
        try (Redtier redtier = redtier(payments(REDIS.server().address(), 2, 3, LONG, LONG));
                Jedis redis = REDIS.server().connect()) {
            Queue<String> pay = redtier.queue("pay", String.class);
            pay.addAll(List.of(
                    NewJob.of("x").withId("good"),
                    NewJob.of("x").withId("bad"),
                    NewJob.of("x").withId("later").after(Duration.ofMillis(500))));
            redis.configSet("maxmemory", "1");
            try {
                assertThatThrownBy(() -> pay.add("x")).hasMessageContaining("OOM");
                pay.work(job -> {
                    job.progress(50);
                    if (job.id().equals("bad") && job.attempt() == 1) {
                        throw new IllegalStateException("once");
                    }
                });
                eventually("all are done").until(pay::stats, new QueueStats(0, 0, 0, 0, Duration.ZERO)::equals);
            } finally {
                redis.configSet("maxmemory", "0");
            }
        }
    }

    @Test
    void jobsAreDoneThatWereAddedUnderAnotherPrefix() throws Exception {
        PolicyDocument before = payments(REDIS.server().address(), 2, 3, Duration.ofSeconds(3), LONG);
        PolicyDocument after =
                PolicyDocuments.read(new String(PolicyDocuments.write(before.withGeneration(2)), StandardCharsets.UTF_8)
                        .replace("catalog:", "goods:")
                        .replaceAll("\"revision\":\"[^\"]*\",?", "")
                        .getBytes(StandardCharsets.UTF_8));
        List<String> done = new CopyOnWriteArrayList<>();
        try (Redtier redtier = redtier(before);
                Redtier late = redtier(before);
                Jedis redis = REDIS.server().connect()) {
            redtier.queue("pay", String.class).work(job -> done.add(job.id()));
            Queue<String> pay = late.queue("pay", String.class);
            pay.add(NewJob.of("x").withId("first"));
            pay.add(NewJob.of("x").withId("second").after(Duration.ofSeconds(3)));
            eventually("the first is done").until(() -> done, actual -> actual.contains("first"));
            String key = KeySchema.policyKey(Documents.WORKLOAD);
            redis.set(key.getBytes(StandardCharsets.UTF_8), PolicyDocuments.write(after));
            eventually("the prefix has changed").until(() -> {
                redis.publish(key, "2");
                return redtier.generation() == 2;
            });
            redtier.queue("pay", String.class).add(NewJob.of("x").withId("third"));
            // After a minute, the previous location can also be forgotten.
            await("all are done").atMost(Duration.ofSeconds(30)).until(done::size, size -> size == 3);
            assertThat(redis.exists("goods:queue:{pay}:job:third")).isTrue();
        }
    }

    @Test
    void jobsAreDoneThatWereAddedInAnotherRedisOfTheSameNameThoughThereAreAlwaysNewOnes() {
        PolicyDocument before = payments(REDIS.server().address(), 1, 3, LONG, Duration.ZERO);
        PolicyDocument after = payments(REDIS.servers().primary().address(), 1, 3, LONG, Duration.ZERO);
        Set<String> done = ConcurrentHashMap.newKeySet();
        try (Redtier redtier = redtier(before);
                Jedis redis = REDIS.server().connect()) {
            Queue<String> pay = redtier.queue("pay", String.class);
            pay.work(job -> {
                done.add(job.id());
                if (!done.contains("left")) {
                    pay.add("x");
                }
            });
            pay.add(NewJob.of("x").withId("left").after(Duration.ofSeconds(5)));
            String key = KeySchema.policyKey(Documents.WORKLOAD);
            redis.set(key.getBytes(StandardCharsets.UTF_8), PolicyDocuments.write(after.withGeneration(2)));
            eventually("the Redis has changed").until(() -> {
                redis.publish(key, "2");
                return redtier.generation() == 2;
            });
            pay.add(NewJob.of("x").withId("new"));
            // After a minute, the previous location can also be forgotten.
            await("both are done")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> done, actual -> actual.containsAll(List.of("left", "new")));
        }
    }

    /** Leaves in Redis what a server has noted whose clock was ahead until now. */
    private static void stepBack(Duration time) {
        try (Jedis redis = REDIS.server().connect()) {
            for (String key : List.of(BASE + ":delayed", BASE + ":leases")) {
                for (Tuple noted : redis.zrangeWithScores(key, 0, -1)) {
                    redis.zincrby(key, time.toMillis(), noted.getElement());
                }
            }
            if (redis.exists(BASE + ":meta")) {
                redis.hincrBy(BASE + ":meta", "seen", time.toMillis());
            }
        }
    }
}
