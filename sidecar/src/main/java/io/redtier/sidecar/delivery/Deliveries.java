package io.redtier.sidecar.delivery;

import io.redtier.runtime.Job;
import io.redtier.runtime.Redtier;
import io.redtier.sidecar.config.ApiConfig;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Delivers the jobs of the queues that the pod asks for. Thread-safe. */
public final class Deliveries {
    /** The library returns interrupted jobs within three seconds. */
    private static final Duration FOR_RETURNING = Duration.ofSeconds(4);

    private final AppState app = new AppState(System::nanoTime);
    private final Map<String, QueueWorker> workers = new HashMap<>();

    /** @param appHost the address on which the app listens */
    public Deliveries(Vertx vertx, Redtier redtier, String appHost, ApiConfig config) {
        AppClient client =
                new AppClient(vertx, appHost, config, redtier.traced().tracing());
        config.jobQueues().forEach(name -> workers.put(name, new QueueWorker(name, config, redtier, client, app)));
    }

    public void start() {
        workers.values().forEach(worker -> worker.thread().start());
    }

    /** Returns a job whose delivery is in progress. */
    public Optional<Job<?>> running(String queue, String id) {
        return Optional.ofNullable(workers.get(queue))
                .flatMap(worker -> worker.delivery().running(id));
    }

    /** Takes no jobs until the app has restarted, or this time has passed. */
    public void appStops(Duration atMost) {
        app.noteStopping(atMost);
        workers.values().forEach(QueueWorker::pause);
    }

    /** Takes no more jobs. */
    public void podTerminates() {
        app.noteExiting();
        workers.values().forEach(QueueWorker::pause);
    }

    /** Returns whether no job is running, and none is being taken. */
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
