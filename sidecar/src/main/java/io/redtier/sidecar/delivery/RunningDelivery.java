package io.redtier.sidecar.delivery;

import io.redtier.runtime.Job;
import io.redtier.runtime.JobLostException;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.Durations;
import io.redtier.runtime.queue.RunningJob;
import io.redtier.sidecar.delivery.AppClient.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One job that is being delivered. It keeps the job's lease in Redis until the app responds or the delivery times out. */
public final class RunningDelivery {
    private static final Logger LOG = LoggerFactory.getLogger(RunningDelivery.class);
    private static final Duration SHORTEST_WAIT = Duration.ofMillis(100);
    private static final Duration AFTER_FAILED_EXTENSION = Duration.ofMillis(250);

    private final Job<?> job;
    private final Duration timeout;
    private final DeliveryTimeouts timeouts;
    private final DeliveryTimeouts.Timer timer;
    /** Of {@link System#nanoTime}; for the delivering thread. */
    private long nextExtension;

    RunningDelivery(Job<?> job, DeliveryTimeouts timeouts) {
        this.job = job;
        this.timeout = ((RunningJob) job).visibilityTimeout();
        this.timeouts = timeouts;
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

    /** Waits for the response, and closes the exchange. Throws as {@link AppClient.Exchange#await}. */
    Reply await(AppClient.Exchange exchange) throws IOException, InterruptedException, TimeoutException {
        Optional<Reply> reply = Optional.empty();
        try (exchange) {
            while (reply.isEmpty()) {
                extendIfDue();
                if (!timeouts.isOverdue(timer)) {
                    reply = exchange.await(nextWait());
                    continue;
                }
                reply = exchange.awaitArrived();
                if (reply.isEmpty() && timeouts.expire(timer)) {
                    throw new TimeoutException("the app neither responded nor reported progress for visibilityTimeout "
                            + Durations.format(timeout) + "; report progress, or raise visibilityTimeout");
                }
            }
            return reply.get();
        } finally {
            timeouts.ended(timer, reply.isPresent());
        }
    }

    private Duration nextWait() {
        long nanos = Math.min(timeouts.left(timer).toNanos(), nextExtension - System.nanoTime());
        return Duration.ofNanos(Math.max(SHORTEST_WAIT.toNanos(), nanos));
    }

    private void extendIfDue() {
        long now = System.nanoTime();
        if (now - nextExtension < 0) {
            return;
        }
        nextExtension = now + timeout.toNanos() / 3;
        try {
            job.extend();
        } catch (JobLostException e) {
            // Closing the connection would not stop the app, and the other deliveries may wait behind this one.
            LOG.debug("job {} is lost, but still runs in the app", job.id(), e);
        } catch (RedisUnavailableException e) {
            nextExtension = System.nanoTime() + AFTER_FAILED_EXTENSION.toNanos();
        }
    }
}
