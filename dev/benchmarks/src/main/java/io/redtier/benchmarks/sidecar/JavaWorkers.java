package io.redtier.benchmarks.sidecar;

import io.redtier.runtime.Job;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import java.io.InterruptedIOException;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/** Runs the handler of {@code bullmq/worker.cjs} in the library's workers. Like that handler, it waits until the queue is full. */
final class JavaWorkers {
    private final Queue<Mail> queue;
    private volatile CountDownLatch gate;
    private volatile CountDownLatch left;

    record Mail(String to) {}

    record Receipt(String sentTo) {}

    /** The workers stop with the queue's instance. */
    JavaWorkers(Queue<Mail> queue) {
        this.queue = queue;
        queue.work(this::handle);
    }

    private void handle(Job<? extends Mail> job) throws InterruptedException {
        gate.await();
        left.countDown();
        job.result(new Receipt(job.payload().to()));
    }

    void fill(int jobs) {
        gate = new CountDownLatch(1);
        left = new CountDownLatch(jobs);
        queue.addAll(Stream.generate(() -> NewJob.of(new Mail("ann@example.com")))
                .limit(jobs)
                .toList());
    }

    void drain() throws InterruptedIOException {
        gate.countDown();
        try {
            left.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the benchmark was interrupted");
        }
    }
}
