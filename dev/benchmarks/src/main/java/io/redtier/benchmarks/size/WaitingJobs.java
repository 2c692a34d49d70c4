package io.redtier.benchmarks.size;

import static io.redtier.benchmarks.figures.Growth.FULL;
import static io.redtier.benchmarks.figures.Growth.TENTH;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.figures.Growth;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.Workers;
import io.redtier.runtime.document.QueueEntry;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/** Two queues with many waiting jobs: to keep them, to add one, and to do those that come first. */
final class WaitingJobs {
    private static final int JOBS = 1_000_000;
    private static final int AT_ONCE = 1000;
    private static final int DONE = 5_000;
    private static final int TURNS = 5;
    private static final String SIZE = "1 000 000 waiting jobs";

    private WaitingJobs() {}

    static void measure(RedisProcess redis, Effort effort, Consumer<Growth> found) throws InterruptedException {
        QueueEntry entry = new QueueEntry(
                Policies.CLUSTER,
                "bench/queues",
                "bench:",
                8,
                3,
                new QueueEntry.Backoff(Duration.ofSeconds(1), 2, Duration.ofMinutes(1)),
                Duration.ofMinutes(1),
                Duration.ZERO,
                QueueEntry.DEFAULT_MAX_DEAD_LETTERS,
                false,
                null,
                null);
        try (Redtier redtier = Policies.connected(Redtier.builder()
                .document(Policies.document(redis.address(), Map.of(), false)
                        .withQueues(Map.of("few", entry, "many", entry))))) {
            Queue<String> few = redtier.queue("few", String.class);
            Queue<String> many = redtier.queue("many", String.class);
            double fewBytes = fill(redis, few, JOBS / 10);
            double manyBytes = fill(redis, many, JOBS);
            found.accept(Growth.of(SIZE, "Redis memory, per job", fewBytes, manyBytes, "bytes"));
            Contest adds = new Contest("adding a job", 1)
                    .with(TENTH, i -> few.add("payload"))
                    .with(FULL, i -> many.add("payload"))
                    .run(effort);
            found.accept(Growth.time(SIZE, "adding one more", adds, 1, 1));
            double[] fewMicros = new double[TURNS];
            double[] manyMicros = new double[TURNS];
            double[] factors = new double[TURNS];
            for (int i = 0; i < TURNS; i++) {
                fewMicros[i] = work(few);
                manyMicros[i] = work(many);
                factors[i] = manyMicros[i] / fewMicros[i];
            }
            found.accept(new Growth(
                    SIZE,
                    "doing one",
                    Contest.medianOf(fewMicros),
                    Contest.medianOf(manyMicros),
                    "µs",
                    Contest.medianOf(factors)));
        }
    }

    /** {@return bytes that a job takes} */
    private static double fill(RedisProcess redis, Queue<String> queue, int jobs) {
        long before = redis.usedMemory();
        for (int i = 0; i < jobs; i += AT_ONCE) {
            queue.addAll(Collections.nCopies(AT_ONCE, "payload").stream()
                    .map(NewJob::of)
                    .toList());
        }
        return (redis.usedMemory() - before) / (double) jobs;
    }

    /** {@return microseconds for each of some jobs} */
    private static double work(Queue<String> queue) throws InterruptedException {
        CountDownLatch left = new CountDownLatch(DONE);
        long start = System.nanoTime();
        try (Workers workers = queue.work(job -> left.countDown())) {
            left.await();
            return (System.nanoTime() - start) / 1e3 / DONE;
        }
    }
}
