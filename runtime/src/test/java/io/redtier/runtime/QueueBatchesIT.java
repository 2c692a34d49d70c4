package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.queue;
import static io.redtier.runtime.testing.Documents.queues;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.RoundTrips;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.XReadGroupParams;

/** Batches of jobs, jobs that are reserved ahead, and the messages that wake workers. */
@Timeout(300)
class QueueBatchesIT {
    private static final String BASE = "catalog:queue:{mail}";
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final QueueStats EMPTY = new QueueStats(0, 0, 0, 0, Duration.ZERO);

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final List<Redtier> instances = new ArrayList<>();
    private final List<String> ran = new CopyOnWriteArrayList<>();
    private final CountDownLatch slowMayEnd = new CountDownLatch(1);

    private Queue<String> instance(int workers) {
        Redtier redtier = Instances.patient()
                .document(queues(standalone(REDIS.server().address()), Map.of("mail", queue(workers, LONG))))
                .build();
        instances.add(redtier);
        Instances.awaitConnected(redtier);
        return redtier.queue("mail", String.class);
    }

    @AfterEach
    void close() {
        slowMayEnd.countDown();
        instances.forEach(Redtier::close);
    }

    private static ConditionFactory soon() {
        return eventually().pollInterval(Duration.ofMillis(20));
    }

    private static NewJob<String> job(String id) {
        return NewJob.of(id).withId(id);
    }

    private void handle(Job<? extends String> job) throws InterruptedException {
        ran.add(job.id() + " " + job.attempt());
        if (job.id().equals("slow")) {
            slowMayEnd.await();
        }
    }

    /** Returns an instance whose only worker runs the job "slow", and has reserved the job "behind". */
    private Queue<String> reserveBehindASlowJob(String... more) {
        Queue<String> mail = instance(1);
        mail.addAll(Stream.concat(Stream.of("first", "short", "slow", "behind"), Stream.of(more))
                .map(QueueBatchesIT::job)
                .toList());
        mail.work(this::handle);
        soon().until(() -> ran, actual -> actual.contains("slow 1"));
        try (Jedis redis = REDIS.server().connect()) {
            assertThat(redis.xpending(BASE + ":ready", "workers").getTotal()).isEqualTo(2);
        }
        return mail;
    }

    private void finishTheSlowJob(Queue<String> mail) {
        slowMayEnd.countDown();
        soon().until(mail::stats, EMPTY::equals);
    }

    @Test
    void jobsOfALongQueueShareRoundTrips() throws IOException {
        int jobs = 2000;
        Queue<String> mail = instance(32);
        mail.addAll(IntStream.range(0, jobs).mapToObj(i -> job("m" + i)).toList());
        CountDownLatch done = new CountDownLatch(jobs);

        List<String> calls = RoundTrips.during(REDIS.server(), "queue:{mail}", () -> {
            mail.work(job -> done.countDown());
            soon().until(done::getCount, actual -> actual == 0);
        });

        assertThat(calls.size()).isLessThan(jobs / 2);
    }

    @Test
    void aJobThatIsReservedAheadIsWaitingAndCanBeCanceled() {
        Queue<String> mail = reserveBehindASlowJob("last");

        assertThat(mail.stats())
                .extracting(QueueStats::waiting, QueueStats::running)
                .containsExactly(2L, 1L);
        assertThat(mail.job("behind").orElseThrow())
                .extracting(JobInfo::state, JobInfo::attempts)
                .containsExactly(JobInfo.State.Waiting, 0);
        assertThat(mail.cancel("behind")).isTrue();
        assertThat(mail.stats())
                .extracting(QueueStats::waiting, QueueStats::running)
                .containsExactly(1L, 1L);

        finishTheSlowJob(mail);
        assertThat(ran).containsExactly("first 1", "short 1", "slow 1", "last 1");
    }

    @Test
    void anIdleWorkerTakesOverAJobBehindASlowOne() {
        Queue<String> mail = reserveBehindASlowJob();

        instance(1).work(this::handle);
        soon().until(() -> ran, actual -> actual.contains("behind 1"));

        finishTheSlowJob(mail);
        assertThat(ran).containsExactly("first 1", "short 1", "slow 1", "behind 1");
    }

    @Test
    void aWorkerWithABacklogTakesOverAJobBehindASlowOne() {
        reserveBehindASlowJob("again-1", "again-2", "again-3", "again-4", "again-5");
        Queue<String> other = instance(1);

        other.work(job -> {
            if (job.id().equals("behind")) {
                handle(job);
            }
            other.add("again");
        });

        soon().until(() -> ran, actual -> actual.contains("behind 1"));
    }

    @Test
    void aWorkerWithAReservedJobContinuesAfterTheStreamWasLost() {
        Queue<String> mail = reserveBehindASlowJob();
        try (Jedis redis = REDIS.server().connect()) {
            redis.del(BASE + ":ready");
        }
        mail.add(job("next"));

        finishTheSlowJob(mail);
        assertThat(ran).containsExactly("first 1", "short 1", "slow 1", "next 1");
    }

    @Test
    void eachJobRunsOnceWithWorkersOfSeveralInstances() {
        int jobs = 3000;
        Map<String, List<Long>> attempts = new ConcurrentHashMap<>();
        Queue<String> mail = instance(8);
        for (Queue<String> workers : List.of(mail, instance(3))) {
            workers.work(job -> attempts.computeIfAbsent(job.id(), id -> new CopyOnWriteArrayList<>())
                    .add((long) job.attempt()));
        }
        for (int first = 0; first < jobs; first += 100) {
            mail.addAll(IntStream.range(first, first + 100)
                    .mapToObj(i -> job("m" + i))
                    .toList());
        }
        soon().until(mail::stats, EMPTY::equals);

        assertThat(attempts).hasSize(jobs);
        assertThat(attempts.values()).containsOnly(List.of(1L));
    }

    @Test
    void onlyAJobThatAnIdleWorkerCanHaveMissedCausesAMessage() {
        Queue<String> mail = instance(1);
        try (Jedis redis = REDIS.server().connect()) {
            redis.xgroupCreate(BASE + ":ready", "workers", new StreamEntryID(), true);
            assertThat(messages(() -> mail.add("wakes the idle worker"))).isEqualTo(1);
            assertThat(messages(() -> mail.add("is found by the same claim"))).isZero();
            assertThat(messages(() -> mail.add(job("later").after(LONG)))).isEqualTo(1);

            redis.xreadGroup(
                    "workers",
                    "claims",
                    XReadGroupParams.xReadGroupParams(),
                    Map.of(BASE + ":ready", StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY));
            assertThat(mail.stats().running()).isEqualTo(2);
            assertThat(messages(() -> mail.add("wakes its other workers"))).isEqualTo(1);
        }
    }

    /** Returns how many messages an action publishes on the channel that wakes workers. */
    private static int messages(Runnable action) {
        List<String> heard = new ArrayList<>();
        try (Jedis listener = REDIS.server().connect();
                Jedis redis = REDIS.server().connect()) {
            listener.subscribe(
                    new JedisPubSub() {
                        @Override
                        public void onSubscribe(String channel, int count) {
                            action.run();
                            redis.publish(BASE, "end");
                        }

                        @Override
                        public void onMessage(String channel, String message) {
                            if (message.equals("work")) {
                                heard.add(message);
                            } else {
                                unsubscribe();
                            }
                        }
                    },
                    BASE);
        }
        return heard.size();
    }
}
