package io.redtier.runtime.queue;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.queue;
import static io.redtier.runtime.testing.Documents.standalone;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.QueueStats;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.queue.JobBatch.Claim;
import io.redtier.runtime.queue.JobBatch.Completion;
import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.queue.QueueStore.Reserved;
import io.redtier.runtime.queue.StreamQueue.Site;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.OneRedis;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script of a batch, with workers that take turns on one thread. */
@Timeout(120)
class JobBatchIT {
    private static final byte[] JSON = {'1'};

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final RedisConnection redis = new RedisConnection(
            CLUSTER,
            standalone(REDIS.server().address()),
            new ConnectionSettings(Path.of("none"), Duration.ofSeconds(30), 2, true),
            new SimpleMeterRegistry());
    private final QueueEntry policy = queue(4, Duration.ofMinutes(10));
    private final Site site = new Site(policy, QueueStore.of(redis, policy, "mail"));
    private final AtomicLong nanos = new AtomicLong();
    private final List<String> ran = new ArrayList<>();

    @AfterEach
    void close() {
        redis.close();
    }

    private void add(int first, int count) {
        site.store()
                .add(
                        IntStream.range(first, first + count)
                                .mapToObj(i -> new QueueStore.Sent("j" + i, JSON, Duration.ZERO))
                                .toList(),
                        JobTrace.NONE);
    }

    private Reserved reserve(int free, int ahead) {
        return new JobBatch(
                        List.of(),
                        List.of(),
                        new Claim(Tokens.next(), free, ahead, false, "", JobBatch.Instance.UNLISTED))
                .send(site)
                .reservation()
                .jobs()
                .get(0);
    }

    @Test
    void aJobThatAWorkerHasReservedTwiceBeginsOnce() {
        add(0, 1);
        Reserved ahead = reserve(0, 1);
        Reserved takenOver = reserve(1, 0);

        List<Claimed> begun = new JobBatch(List.of(), List.of(ahead, takenOver), Claim.NONE)
                .send(site)
                .begun();

        assertThat(begun.get(0)).isNull();
        assertThat(begun.get(1).attempt()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void eachJobRunsOnceWhileWorkersTakeOverReservationsAndLoseReplies(long seed) {
        Random random = new Random(seed);
        List<Worker> workers = List.of(new Worker(), new Worker(), new Worker());
        int jobs = 0;
        for (int step = 0; step < 400; step++) {
            int count = random.nextInt(3) == 0 ? 1 + random.nextInt(8) : 0;
            if (count > 0) {
                add(jobs, count);
                jobs += count;
            }
            nanos.addAndGet(Duration.ofMillis(random.nextInt(100)).toNanos());
            workers.get(random.nextInt(workers.size())).exchange(random.nextInt(5), random.nextInt(10) == 0);
        }
        while (!site.store().stats().equals(new QueueStats(0, 0, 0, 0, Duration.ZERO))) {
            workers.forEach(worker -> worker.exchange(policy.workers(), false));
        }

        assertThat(ran).hasSize(jobs).doesNotHaveDuplicates().allMatch(run -> run.endsWith(" 1"));
    }

    private final class Worker {
        private final JobReservation reservation = new JobReservation(nanos::get);
        private final List<Claimed> running = new ArrayList<>();

        void exchange(int finishing, boolean losesReply) {
            List<Claimed> finished = running.subList(0, Math.min(finishing, running.size()));
            List<Completion> completions = finished.stream()
                    .map(job -> new Completion(job.reserved(), JSON))
                    .toList();
            int free = policy.workers() - running.size() + finished.size();
            reservation.expectJobs();
            reservation.assign(free);
            JobBatch batch = reservation.plan(completions, free, policy.workers());
            if (batch == null) {
                return;
            }
            JobBatch.Reply reply = batch.send(site);
            assertThat(reply.completed()).doesNotContain(false);
            finished.clear();
            if (!losesReply) {
                reservation.replied(batch, reply);
                reply.begun().forEach(job -> reservation.started());
                reply.begun().stream().filter(Objects::nonNull).forEach(job -> {
                    running.add(job);
                    ran.add(job.id() + " " + job.attempt());
                });
            }
            assertThat(running).hasSizeLessThanOrEqualTo(policy.workers());
        }
    }
}
