package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.queue;
import static io.redtier.runtime.testing.Documents.queues;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.testing.FirstFormatQueue;
import io.redtier.runtime.testing.FirstFormatQueue.Claimed;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** Processes of the first version and of this one work on the same queue. */
@Timeout(300)
class QueueRollOutIT {
    private static final String BASE = "catalog:queue:{mail}";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private Redtier redtier;
    private Queue<String> mail;

    @BeforeEach
    void build() {
        redtier = Instances.patient()
                .document(queues(standalone(REDIS.server().address()), Map.of("mail", queue(8, Duration.ofSeconds(4)))))
                .build();
        Instances.awaitConnected(redtier);
        mail = redtier.queue("mail", String.class);
    }

    @AfterEach
    void close() {
        redtier.close();
    }

    @Test
    void eachJobIsDoneOnceByEitherOfThem() throws Exception {
        int jobs = 2000;
        Map<String, Integer> done = new ConcurrentHashMap<>();
        ExecutorService firstVersion = Executors.newFixedThreadPool(3);
        try (FirstFormatQueue old = new FirstFormatQueue(REDIS.server(), BASE)) {
            for (int i = 0; i < jobs; i += 2) {
                assertThat(old.add("j" + i, i % 100 == 0 ? 500 : 0)).isTrue();
            }
            mail.addAll(IntStream.range(0, jobs / 2)
                    .mapToObj(i -> NewJob.of("j" + (2 * i + 1))
                            .withId("j" + (2 * i + 1))
                            .after(Duration.ofMillis(i % 50 == 0 ? 500 : 0)))
                    .toList());
            assertThat(old.add("j1", 0)).isFalse();
            assertThat(mail.add(NewJob.of("j0").withId("j0")).isNew()).isFalse();

            // One process of each version dies with jobs in its hands.
            assertThat(old.claim(5)).hasSize(5);
            List<Future<?>> workers = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                workers.add(firstVersion.submit(() -> workUntil(done, jobs)));
            }
            mail.work(job -> {
                if (job.attempt() == 1 && job.id().endsWith("77")) {
                    throw new IllegalStateException("once");
                }
                done.merge(job.id(), 1, Integer::sum);
            });
            for (Future<?> worker : workers) {
                worker.get(60, TimeUnit.SECONDS);
            }
            eventually("nothing is left").until(mail::stats, new QueueStats(0, 0, 0, 0, Duration.ZERO)::equals);
        } finally {
            firstVersion.shutdownNow();
        }
        assertThat(done).hasSize(jobs);
        assertThat(done.values()).containsOnly(1);
    }

    private static Void workUntil(Map<String, Integer> done, int jobs) throws InterruptedException {
        try (FirstFormatQueue old = new FirstFormatQueue(REDIS.server(), BASE)) {
            while (done.size() < jobs) {
                TimeUnit.MILLISECONDS.sleep(2);
                for (Claimed job : old.claim(4)) {
                    if (job.attempt() == 1 && job.id().endsWith("55")) {
                        old.fail(job, 50);
                    } else {
                        done.merge(job.id(), 1, Integer::sum);
                        old.complete(job);
                    }
                }
            }
            return null;
        }
    }

    @Test
    void aJobIsTakenOverFromTheOtherVersionAndNotEndedByIt() throws Exception {
        try (FirstFormatQueue old = new FirstFormatQueue(REDIS.server(), BASE)) {
            mail.add(NewJob.of("x").withId("x"));
            Claimed stalled = old.claim(1).get(0);
            CountDownLatch begun = new CountDownLatch(1);
            CountDownLatch end = new CountDownLatch(1);
            mail.work(job -> {
                begun.countDown();
                while (!end.await(200, TimeUnit.MILLISECONDS)) {
                    job.extend();
                }
            });
            assertThat(begun.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(old.complete(stalled)).isFalse();
            await("it is extended for longer than its timeout")
                    .during(Duration.ofMillis(4500))
                    .atMost(20, TimeUnit.SECONDS)
                    .until(() -> old.claim(1).isEmpty());
            end.countDown();
            eventually("it is done")
                    .until(() -> mail.job("x").orElseThrow().state(), state -> state == JobInfo.State.Completed);
            assertThat(mail.job("x").orElseThrow().attempts()).isEqualTo(2);
        }
    }

    @Test
    void jobsOfALaterFormatAreLeftAlone() {
        try (Jedis redis = REDIS.server().connect()) {
            redis.hset(BASE + ":meta", "format", "3");
        }
        assertThatThrownBy(() -> mail.add("x"))
                .isInstanceOf(RedisUnavailableException.class)
                .hasMessageContaining("have format 3, and this version of the library knows 2; update redtier-runtime");
    }
}
