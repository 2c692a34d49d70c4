package io.redtier.sidecar.delivery;

import io.redtier.runtime.RawJson;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.queue.JobIntake;
import io.redtier.runtime.queue.StreamQueue;
import io.redtier.runtime.queue.StreamWorkers;
import io.redtier.sidecar.config.ApiConfig;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the library's workers of one queue take jobs while the app can run them. The workers last as long as the sidecar, because
 * they know the previous locations of the queue. Thread-safe.
 */
final class QueueWorker {
    private static final Logger LOG = LoggerFactory.getLogger(QueueWorker.class);
    private static final Duration POLL = Duration.ofMillis(250);
    /** Shorter than the restart of a container. */
    private static final Duration IDLE_POLL = Duration.ofMillis(500);

    private static final Duration AFTER_PAUSE = Duration.ofSeconds(1);
    private static final Duration WARN_AFTER = Duration.ofMinutes(1);

    private final String name;
    private final Redtier redtier;
    private final AppEndpoint endpoint;
    private final AppClient client;
    private final AppState app;
    private final JobDelivery delivery;
    private final Semaphore pauses = new Semaphore(0);
    private final Thread thread;
    private volatile boolean open;
    /** Null until the policies have the queue. */
    private volatile StreamWorkers<RawJson> workers;

    QueueWorker(String name, ApiConfig config, Redtier redtier, AppEndpoint endpoint) {
        this.name = name;
        this.redtier = redtier;
        this.endpoint = endpoint;
        this.client = endpoint.client();
        this.app = endpoint.state();
        this.delivery = new JobDelivery(name, DeliveryPath.of(config, name), endpoint, this::pause);
        this.thread = new Thread(this::run, "redtier-delivery-" + name);
        thread.setDaemon(true);
    }

    Thread thread() {
        return thread;
    }

    JobDelivery delivery() {
        return delivery;
    }

    /** Stops taking jobs, until the app is found to be available. Running jobs continue. */
    void pause() {
        open = false;
        pauses.release();
    }

    boolean isWorking() {
        return workers != null && workers.running() > 0;
    }

    private void run() {
        try {
            while (true) {
                awaitApp();
                open = true;
                workers.wake();
                awaitPause();
                open = false;
                Thread.sleep(AFTER_PAUSE.toMillis());
            }
        } catch (InterruptedException exiting) {
            if (workers != null) {
                workers.stop(Duration.ZERO);
            }
        }
    }

    private void awaitApp() throws InterruptedException {
        long warnAt = System.nanoTime() + WARN_AFTER.toNanos();
        boolean warned = false;
        while (true) {
            // First, so that a pause from now on is not lost.
            pauses.drainPermits();
            String blocker = app.isExiting() && app.isStopping()
                    ? "a preStop hook has announced that the pod terminates"
                    : blocker();
            if (blocker == null) {
                return;
            }
            if (!warned && System.nanoTime() - warnAt >= 0) {
                warned = true;
                LOG.warn("jobs of queue \"{}\" are not delivered to this pod: {}", name, blocker);
            }
            Thread.sleep(POLL.toMillis());
        }
    }

    private String blocker() {
        if (redtier.document()
                .filter(document -> document.queues().containsKey(name))
                .isEmpty()) {
            return "the workload's policies have no such queue; add it to a CachePolicy, or correct redtier.io/job-queues";
        }
        try {
            startWorkers();
        } catch (RuntimeException | OutOfMemoryError e) {
            return "the workers cannot start: " + e.getMessage();
        }
        boolean listening = client.isListening();
        app.noteListening(listening);
        if (!listening) {
            return "the app does not listen on " + client.address() + "; check redtier.io/job-port";
        }
        return app.isStopping() ? "the app is stopping" : null;
    }

    private void startWorkers() {
        if (workers == null) {
            JobIntake intake = new JobIntake(() -> open && !app.isStopping(), endpoint.memory());
            workers = ((StreamQueue<RawJson>) redtier.queue(name, RawJson.class)).workAsync(delivery, intake);
        }
    }

    /** Checks the port while no job would reveal a crash, so that the start of the next process is recognized. */
    private void awaitPause() throws InterruptedException {
        while (!pauses.tryAcquire(IDLE_POLL.toMillis(), TimeUnit.MILLISECONDS)) {
            if (app.isStopping()) {
                return;
            }
            if (client.isIdle() && !client.isListening()) {
                app.noteListening(false);
                return;
            }
        }
    }
}
