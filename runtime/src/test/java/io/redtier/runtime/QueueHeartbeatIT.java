package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.queue;
import static io.redtier.runtime.testing.Documents.queues;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.queue.JobIntake;
import io.redtier.runtime.queue.JobMemory;
import io.redtier.runtime.queue.StreamQueue;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.RedisServers.Server;
import io.redtier.testredis.Slow;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** Jobs that outlast {@code visibilityTimeout} or {@code timeout}. */
@Timeout(300)
class QueueHeartbeatIT {
    private static final String LEASES = "catalog:queue:{mail}:leases";
    private static final Duration SHORT = Duration.ofSeconds(2);
    private static final QueueStats EMPTY = new QueueStats(0, 0, 0, 0, Duration.ZERO);

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final List<Integer> attempts = new CopyOnWriteArrayList<>();
    private final CountDownLatch end = new CountDownLatch(1);
    private final CompletableFuture<Exception> stopped = new CompletableFuture<>();

    private static PolicyDocument document(Server server, QueueEntry mail) {
        return queues(standalone(server.address()), Map.of("mail", mail));
    }

    private static Redtier redtier(Server server, QueueEntry mail) {
        Redtier redtier = Instances.patient().document(document(server, mail)).build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    private static Queue<String> mail(Redtier redtier) {
        return redtier.queue("mail", String.class);
    }

    /** Starts a job that runs until {@link #end}, or until it is interrupted. */
    private Workers startLongJob(Redtier redtier) {
        mail(redtier).add(NewJob.of("ann").withId("long"));
        Workers workers = mail(redtier).work(job -> {
            attempts.add(job.attempt());
            try {
                end.await();
            } catch (InterruptedException e) {
                stopped.complete(e);
                throw e;
            }
        });
        eventually("the job runs").until(() -> !attempts.isEmpty());
        return workers;
    }

    private static double earliestExpiry(Jedis redis) {
        return redis.zrangeWithScores(LEASES, 0, 0).get(0).getScore();
    }

    /** Waits until the heartbeats have kept all jobs past their current leases. */
    private static void outlastLeases() {
        try (Jedis redis = REDIS.server().connect()) {
            double latest = redis.zrangeWithScores(LEASES, -1, -1).get(0).getScore();
            eventually("the leases are renewed").until(() -> earliestExpiry(redis) > latest + SHORT.toMillis());
        }
    }

    @Test
    void aLongJobRunsOnceAlsoWhileItsWorkersStop() {
        try (Redtier first = redtier(REDIS.server(), queue(2, SHORT));
                Redtier second = redtier(REDIS.server(), queue(2, SHORT))) {
            Workers workers = startLongJob(first);
            mail(second).work(job -> attempts.add(job.attempt()));
            CompletableFuture<Boolean> inTime =
                    CompletableFuture.supplyAsync(() -> workers.stop(Duration.ofMinutes(5)));

            outlastLeases();
            end.countDown();

            assertThat(inTime.join()).isTrue();
            assertThat(mail(second).job("long").orElseThrow().state()).isEqualTo(JobInfo.State.Completed);
            assertThat(attempts).containsExactly(1);
        }
    }

    @Test
    void aJobAtAPreviousLocationIsKeptWhileTheCurrentRedisHangs() {
        Server current = REDIS.servers().primary();
        try (Redtier redtier = redtier(REDIS.server(), queue(2, SHORT));
                Jedis redis = REDIS.server().connect()) {
            startLongJob(redtier);
            String key = KeySchema.policyKey(Documents.WORKLOAD);
            redis.set(
                    key.getBytes(StandardCharsets.UTF_8),
                    PolicyDocuments.write(document(current, queue(2, SHORT)).withGeneration(2)));
            eventually("the queue has moved").until(() -> {
                redis.publish(key, "2");
                return redtier.generation() == 2;
            });
            mail(redtier).add("bob");
            eventually("a job runs in each location").until(attempts::size, size -> size == 2);

            current.suspend();
            try {
                outlastLeases();
                assertThat(stopped.join()).as("the job in the Redis that hangs").isNotNull();
                assertThat(redis.hget("catalog:queue:{mail}:job:long", "state")).isEqualTo("Running");
            } finally {
                end.countDown();
                current.resume();
            }

            eventually().until(() -> redis.hget("catalog:queue:{mail}:job:long", "state"), "Completed"::equals);
            assertThat(redis.hget("catalog:queue:{mail}:job:long", "attempts")).isEqualTo("1");
        }
    }

    @Test
    void aThousandJobsShareTheRoundTripsOfTheirHeartbeats() {
        List<CompletableFuture<Void>> running = new CopyOnWriteArrayList<>();
        try (Redtier redtier = redtier(REDIS.server(), queue(1000, Duration.ofSeconds(6)));
                Jedis redis = REDIS.server().connect()) {
            mail(redtier)
                    .addAll(IntStream.range(0, 1000)
                            .mapToObj(i -> NewJob.of("x"))
                            .toList());
            ((StreamQueue<String>) mail(redtier))
                    .workAsync(
                            job -> {
                                CompletableFuture<Void> attempt = new CompletableFuture<>();
                                running.add(attempt);
                                return attempt;
                            },
                            new JobIntake(() -> true, new JobMemory(1 << 30)));
            eventually().until(running::size, size -> size == 1000);
            double latest = redis.zrangeWithScores(LEASES, -1, -1).get(0).getScore();
            AtomicInteger polls = new AtomicInteger();
            redis.configResetStat();

            eventually("each job has had a heartbeat").until(() -> {
                polls.incrementAndGet();
                return earliestExpiry(redis) > latest;
            });

            String reads = redis.info("stats").replaceFirst("(?s).*total_reads_processed:(\\d+).*", "$1");
            assertThat(Integer.parseInt(reads) - polls.get()).isLessThan(250);
            running.forEach(attempt -> attempt.complete(null));
            eventually().until(mail(redtier)::stats, EMPTY::equals);
            assertThat(running).hasSize(1000);
        }
    }

    @Test
    void aHandlerIsInterruptedWhenAnotherWorkerHasItsJob() {
        try (Redtier redtier = redtier(REDIS.server(), queue(1, SHORT));
                Jedis redis = REDIS.server().connect()) {
            startLongJob(redtier);

            // A worker that takes a job over removes its lease.
            redis.del(LEASES);

            assertThat(stopped.join()).isInstanceOf(InterruptedException.class);
            end.countDown();
            eventually().until(mail(redtier)::stats, EMPTY::equals);
            assertThat(attempts).containsExactly(1, 2);
        }
    }

    @Test
    void aHandlerThatIgnoresItsTimeoutLosesItsJobAndKeepsItsWorker() {
        QueueEntry policy = queue(1, Duration.ofHours(1), Duration.ofSeconds(1));
        CompletableFuture<Void> wake = new CompletableFuture<>();
        try (Redtier first = redtier(REDIS.server(), policy);
                Redtier second = redtier(REDIS.server(), policy)) {
            mail(first).add(NewJob.of("ann").withId("hangs"));
            Workers hanging = mail(first).work(job -> {
                wake.join();
                try {
                    job.extend();
                } catch (JobLostException e) {
                    stopped.complete(e);
                }
            });

            eventually()
                    .until(
                            () -> mail(first).job("hangs").orElseThrow().error(),
                            error -> error != null && error.contains("its timeout of 1s"));
            mail(second).work(job -> attempts.add(job.attempt()));
            eventually().until(mail(second)::stats, EMPTY::equals);

            assertThat(attempts).containsExactly(2);
            assertThat(hanging.running()).isOne();
            wake.complete(null);
            assertThat(stopped.join()).isInstanceOf(JobLostException.class);
            eventually().until(hanging::running, running -> running == 0);
        }
    }

    @Test
    void theJobOfAWorkerWithoutHeartbeatsMovesOnWithinVisibilityTimeout() {
        try (Redtier dying = redtier(REDIS.server(), queue(1, SHORT));
                Redtier other = redtier(REDIS.server(), queue(1, SHORT));
                Jedis redis = REDIS.server().connect()) {
            CompletableFuture<Void> wake = new CompletableFuture<>();
            mail(dying).add("ann");
            Workers workers = mail(dying).work(job -> {
                attempts.add(job.attempt());
                wake.join();
            });
            eventually("the job runs").until(() -> !attempts.isEmpty());
            // The handler ignores the interrupt, so the job is abandoned.
            workers.stop(Duration.ZERO);
            double expiry = earliestExpiry(redis);

            assertThat(expiry).isLessThanOrEqualTo((double) (System.currentTimeMillis() + SHORT.toMillis()));
            mail(other).work(job -> attempts.add(job.attempt()));
            eventually().until(mail(other)::stats, EMPTY::equals);
            assertThat(attempts).containsExactly(1, 2);
            wake.complete(null);
        }
    }

    @Test
    @Slow
    void aJobOf45SecondsRunsOnceWithDefaultSettings() {
        try (Redtier redtier = Instances.patient()
                .declaredPolicies(
                        Map.of("redtier.redis.address", REDIS.server().address(), "redtier.queues.mail.workers", "5"))
                .build()) {
            Instances.awaitConnected(redtier);
            mail(redtier).add("ann");

            mail(redtier).work(job -> {
                attempts.add(job.attempt());
                Thread.sleep(45_000);
            });

            eventually().until(mail(redtier)::stats, EMPTY::equals);
            assertThat(attempts).containsExactly(1);
        }
    }
}
