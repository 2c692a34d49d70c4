package io.redtier.benchmarks.network;

import io.redtier.benchmarks.Pause;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.runtime.Queue;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.QueueEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Counts the scripts that a job costs while 100 instances wait for work. */
final class IdleWorkers {
    private static final int INSTANCES = 100;
    private static final int JOBS = 60;

    private IdleWorkers() {}

    static QueueEntry queue() {
        QueueEntry.Backoff backoff = new QueueEntry.Backoff(Duration.ofSeconds(1), 2, Duration.ofMinutes(1));
        return new QueueEntry(
                Policies.CLUSTER,
                "bench/queues",
                "bench:",
                8,
                3,
                backoff,
                Duration.ofMinutes(1),
                Duration.ZERO,
                QueueEntry.DEFAULT_MAX_DEAD_LETTERS,
                false,
                null,
                null);
    }

    /** Returns the scripts per job, without the polls that the instances also send while there are no jobs. */
    static double scriptsPerJob(RedisProcess redis) throws InterruptedException {
        PolicyDocument base = Policies.document(redis.address(), Map.of(), false);
        PolicyDocument document = PolicyDocument.of(base.workload(), base.clusters(), Map.of(), Map.of(), Map.of())
                .withQueues(Map.of("mails", queue()))
                .withGeneration(1);
        List<Redtier> instances = new ArrayList<>();
        CountDownLatch done = new CountDownLatch(JOBS);
        try {
            for (int i = 0; i < INSTANCES; i++) {
                instances.add(Redtier.builder()
                        .document(document)
                        .commandTimeout(Duration.ofSeconds(5))
                        .build());
            }
            instances.forEach(instance -> instance.queue("mails", String.class).work(job -> done.countDown()));
            Queue<String> mails = instances.get(0).queue("mails", String.class);
            Pause.millis(2000);
            double idle = scriptsInTwoSeconds(redis, () -> {});
            double busy = scriptsInTwoSeconds(redis, () -> mails.add("mail"));
            if (!done.await(1, TimeUnit.SECONDS)) {
                throw new IllegalStateException(done.getCount() + " jobs have not run");
            }
            return (busy - idle) / JOBS;
        } finally {
            instances.forEach(Redtier::close);
        }
    }

    private static double scriptsInTwoSeconds(RedisProcess redis, Runnable step) throws InterruptedException {
        double before = redis.scriptCalls();
        long start = System.nanoTime();
        for (int i = 1; i <= JOBS; i++) {
            step.run();
            TimeUnit.NANOSECONDS.sleep(start + TimeUnit.SECONDS.toNanos(2) * i / JOBS - System.nanoTime());
        }
        return redis.scriptCalls() - before;
    }
}
