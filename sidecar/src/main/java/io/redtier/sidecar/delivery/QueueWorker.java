package io.redtier.sidecar.delivery;

import io.redtier.runtime.Queue;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.Workers;
import io.redtier.sidecar.config.ApiConfig;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the library's workers of one queue while the app can take jobs, in a thread of its own. Thread-safe. */
final class QueueWorker {
    private static final Logger LOG = LoggerFactory.getLogger(QueueWorker.class);
    private static final Duration POLL = Duration.ofMillis(250);
    /** Shorter than the restart of a container. */
    private static final Duration IDLE_POLL = Duration.ofMillis(500);

    private static final Duration AFTER_PAUSE = Duration.ofSeconds(1);
    private static final Duration WARN_AFTER = Duration.ofMinutes(1);
    /** A pause lets running jobs finish. Their visibility timeout, or the sidecar's exit, ends them earlier. */
    private static final Duration RUNNING_JOBS = Duration.ofDays(365);

    private final String name;
    private final Redtier redtier;
    private final Queue<RawJson> queue;
    private final AppClient client;
    private final AppState app;
    private final JobDelivery delivery;
    private final Semaphore pauses = new Semaphore(0);
    private final Thread thread;
    private volatile boolean working;

    QueueWorker(String name, ApiConfig config, Redtier redtier, AppClient client, AppState app) {
        this.name = name;
        this.redtier = redtier;
        this.queue = redtier.queue(name, RawJson.class);
        this.client = client;
        this.app = app;
        this.delivery = new JobDelivery(name, DeliveryPath.of(config, name), client, app, this::pause);
        this.thread = new Thread(this::run, "redtier-delivery-" + name);
        thread.setDaemon(true);
    }

    Thread thread() {
        return thread;
    }

    JobDelivery delivery() {
        return delivery;
    }

    /** Stops taking jobs, until the app is found to be available. */
    void pause() {
        pauses.release();
    }

    boolean isWorking() {
        return working;
    }

    private void run() {
        try {
            while (awaitApp()) {
                work();
                if (!app.isExiting()) {
                    Thread.sleep(AFTER_PAUSE.toMillis());
                }
            }
        } catch (InterruptedException exiting) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false when the pod terminates. */
    private boolean awaitApp() throws InterruptedException {
        long warnAt = System.nanoTime() + WARN_AFTER.toNanos();
        boolean warned = false;
        while (true) {
            // First, so that a pause from now on is not lost.
            pauses.drainPermits();
            if (app.isExiting()) {
                return false;
            }
            String blocker = blocker();
            if (blocker == null) {
                return true;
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
        boolean listening = client.isListening();
        app.noteListening(listening);
        if (!listening) {
            return "the app does not listen on " + client.address() + "; check redtier.io/job-port";
        }
        return app.isStopping() ? "the app is stopping" : null;
    }

    private void work() throws InterruptedException {
        Workers workers;
        try {
            workers = queue.work(delivery);
        } catch (RuntimeException | OutOfMemoryError e) {
            LOG.warn("the workers of queue \"{}\" could not start, retrying: {}", name, e.getMessage());
            return;
        }
        working = true;
        try {
            awaitPause();
            workers.stop(RUNNING_JOBS);
        } catch (InterruptedException e) {
            workers.stop(Duration.ZERO);
            throw e;
        } finally {
            working = false;
        }
    }

    /** Checks the port while no job would reveal a crash, so that the start of the next process is recognized. */
    private void awaitPause() throws InterruptedException {
        while (!pauses.tryAcquire(IDLE_POLL.toMillis(), TimeUnit.MILLISECONDS)) {
            if (delivery.isIdle() && !client.isListening()) {
                app.noteListening(false);
                return;
            }
        }
    }
}
