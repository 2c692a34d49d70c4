package io.redtier.sidecar.delivery;

import io.redtier.runtime.Job;
import io.redtier.runtime.JobLostException;
import io.redtier.runtime.document.values.Durations;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.queue.RunningJob;
import io.redtier.sidecar.delivery.AppClient.Reply;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One job that is being delivered. It keeps the job's lease in Redis until the app responds or the delivery times out. Its
 * methods that are not public run on the event loop of the {@link AppClient}.
 */
public final class RunningDelivery {
    private static final Logger LOG = LoggerFactory.getLogger(RunningDelivery.class);
    private static final long SHORTEST_WAIT_MILLIS = 100;
    /** The event loop polls its sockets before it runs a timer that it has set itself. */
    private static final long POLL_MILLIS = 10;

    private static final Duration AFTER_FAILED_EXTENSION = Duration.ofMillis(250);

    private final Job<?> job;
    private final Duration timeout;
    private final AppClient client;
    private final Executor blocking;
    private final DeliveryTimeouts timeouts;
    private final DeliveryTimeouts.Timer timer;
    /** Of {@link System#nanoTime}. */
    private volatile long nextExtension;

    private volatile boolean extending;
    /** Null unless a response is awaited. */
    private AppClient.Exchange exchange;

    private long check;

    RunningDelivery(Job<?> job, AppEndpoint endpoint) {
        this.job = job;
        this.timeout = ((RunningJob) job).visibilityTimeout();
        this.client = endpoint.client();
        this.blocking = endpoint.blocking();
        this.timeouts = endpoint.timeouts();
        this.timer = timeouts.create(timeout);
        this.nextExtension = System.nanoTime() + timeout.toNanos() / 3;
    }

    public Job<?> job() {
        return job;
    }

    /** Restarts the timeout, because the app has reported progress. Thread-safe. */
    public void noteProgress() {
        timeouts.progressed(timer);
    }

    void noteSending() {
        timeouts.sent(timer);
    }

    /**
     * Sends the job.
     *
     * @param outcome gets the response, or a failure of {@link AppClient#prepare}, or a {@link TimeoutException}, or a {@link
     *     CancellationException}
     */
    void post(AppClient.Request request, Buffer json, BiConsumer<Reply, Exception> outcome) {
        exchange = client.prepare(request, json, (reply, failure) -> {
            exchange = null;
            client.cancelTimer(check);
            timeouts.ended(timer, reply != null);
            outcome.accept(reply, failure);
        });
        scheduleCheck();
        exchange.connect();
    }

    /** Closes the connection if the response has not arrived. */
    void abort() {
        if (exchange != null) {
            exchange.abort(new CancellationException());
        }
    }

    private void scheduleCheck() {
        long nanos = Math.min(timeouts.left(timer).toNanos(), nextExtension - System.nanoTime());
        check = client.setTimer(Math.max(SHORTEST_WAIT_MILLIS, TimeUnit.NANOSECONDS.toMillis(nanos) + 1), this::check);
    }

    private void check() {
        extendIfDue();
        if (timeouts.isOverdue(timer)) {
            // The response may have arrived already. A stalled sidecar is not the app's fault.
            check = client.setTimer(POLL_MILLIS, this::expireIfOverdue);
        } else {
            scheduleCheck();
        }
    }

    private void expireIfOverdue() {
        if (timeouts.expire(timer)) {
            exchange.abort(new TimeoutException("the app neither responded nor reported progress for visibilityTimeout "
                    + Durations.format(timeout) + "; report progress, or raise visibilityTimeout"));
        } else {
            scheduleCheck();
        }
    }

    private void extendIfDue() {
        if (extending || System.nanoTime() - nextExtension < 0) {
            return;
        }
        extending = true;
        try {
            blocking.execute(this::extend);
        } catch (RuntimeException | OutOfMemoryError e) {
            // The next check tries again.
            extending = false;
        }
    }

    /** Runs on a thread that may block. Until it returns, checks follow each other closely, so a retry is not late. */
    private void extend() {
        long next = System.nanoTime() + timeout.toNanos() / 3;
        try {
            job.extend();
        } catch (JobLostException e) {
            // Closing the connection would not stop the app, and the other deliveries may wait behind this one.
            LOG.debug("job {} is lost, but still runs in the app", Masks.jobId(job.id()), e);
        } catch (RuntimeException e) {
            next = System.nanoTime() + AFTER_FAILED_EXTENSION.toNanos();
        } finally {
            nextExtension = next;
            extending = false;
        }
    }
}
