package io.redtier.sidecar.delivery;

import io.redtier.runtime.Job;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.queue.JobMemory;
import io.redtier.runtime.queue.RunningJob;
import io.redtier.runtime.thread.DaemonThreads;
import io.redtier.sidecar.config.ApiConfig;
import io.redtier.sidecar.memory.MemoryBudget;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;

/** Delivers the jobs of the queues that the pod asks for. Thread-safe. */
public final class Deliveries {
    /** The library returns interrupted jobs within three seconds. */
    private static final Duration FOR_RETURNING = Duration.ofSeconds(4);
    /** Payloads get a twelfth of the heap. Each is in memory twice, and briefly four times. */
    private static final int PAYLOADS_SHARE = 12;

    private final AppState app;
    private final WaitingJobs waiting = new WaitingJobs();
    private final Map<String, QueueWorker> workers = new HashMap<>();

    /** @param appHost the address on which the app listens */
    public Deliveries(
            Vertx vertx, Redtier redtier, String appHost, ApiConfig config, MemoryBudget memory, boolean hasProxy) {
        this.app = new AppState(System::nanoTime, config.gracePeriod());
        AppEndpoint endpoint = new AppEndpoint(
                new AppClient(vertx, appHost, config),
                app,
                waiting,
                new JobMemory(Runtime.getRuntime().maxMemory() / PAYLOADS_SHARE, new JobBudget(memory, hasProxy)),
                redtier.internals().traced().tracing(),
                Executors.newCachedThreadPool(task -> DaemonThreads.create(task, "redtier-delivery")));
        config.jobQueues().forEach(name -> workers.put(name, new QueueWorker(name, config, redtier, endpoint)));
    }

    public void start() {
        workers.values().forEach(worker -> worker.thread().start());
    }

    /** Returns a job whose delivery is in progress. */
    public Optional<Job<?>> running(String queue, String id) {
        return Optional.ofNullable(workers.get(queue))
                .flatMap(worker -> worker.delivery().running(id));
    }

    /** Notes that the app has reported the progress of a running job. */
    public void noteProgress(Job<?> job) {
        waiting.noteProgress((RunningJob) job);
    }

    /** Takes no jobs until the app has restarted, or this time has passed. */
    public void appStops(Duration atMost) {
        app.noteStopping(atMost);
        pauseIfStopping();
    }

    /** Takes no jobs until the pod's grace period has passed. */
    public void exitAnnounced() {
        app.noteExitAnnounced();
        pauseIfStopping();
    }

    /** Takes no more jobs. */
    public void podTerminates() {
        app.noteExiting();
        pauseIfStopping();
    }

    private void pauseIfStopping() {
        if (app.isStopping()) {
            workers.values().forEach(QueueWorker::pause);
        }
    }

    /** Returns whether no job is running. */
    public boolean isIdle() {
        return workers.values().stream().noneMatch(QueueWorker::isWorking);
    }

    /** Returns the jobs that are still running to their queues. */
    public void close() throws InterruptedException {
        podTerminates();
        workers.values().forEach(worker -> worker.thread().interrupt());
        for (QueueWorker worker : workers.values()) {
            worker.thread().join(FOR_RETURNING.toMillis());
        }
    }
}
