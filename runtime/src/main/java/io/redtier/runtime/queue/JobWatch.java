package io.redtier.runtime.queue;

import io.redtier.runtime.Time;
import io.redtier.runtime.redis.ScheduledCalls;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the running jobs of one queue periodically, and sends their heartbeats. A short job ends before its first heartbeat,
 * and needs no timer of its own. The thread of the checks never calls Redis, and each location's heartbeats have a thread that
 * no other queue uses. Thread-safe.
 */
final class JobWatch {
    private static final Logger LOG = LoggerFactory.getLogger(JobWatch.class);
    /** A tenth of the shortest {@code visibilityTimeout} and {@code timeout}. */
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final String queue;
    private final Collection<? extends JobRun<?>> running;
    private final Runnable check;
    private final List<Timer> timers;
    private final ScheduledExecutorService senders;
    private final ScheduledCalls heartbeats;

    private record Timer(ScheduledExecutorService executor, AtomicBoolean scheduled) {}

    /**
     * @param running a live view
     * @param check   must not block
     */
    JobWatch(String queue, Time time, Collection<? extends JobRun<?>> running, Runnable check) {
        this.queue = queue;
        this.running = running;
        this.check = check;
        // A test's clock moves the leases. Timeouts use real time, so that advancing that clock fails no running job.
        this.timers = Stream.of(Time.system(), time)
                .distinct()
                .map(clock -> new Timer(clock.scheduler("redtier-job-watch-" + queue, 1), new AtomicBoolean()))
                .toList();
        this.senders = time.scheduler("redtier-job-heartbeat-" + queue, ScheduledCalls.THREADS);
        this.heartbeats = new ScheduledCalls(time, senders);
    }

    /** Starts the checks, which continue until no job is running. Throws if no thread is available. */
    void wake() {
        for (Timer timer : timers) {
            wake(timer);
        }
    }

    private void wake(Timer timer) {
        if (timer.scheduled().get() || timer.scheduled().getAndSet(true)) {
            return;
        }
        try {
            var unused = timer.executor().schedule(() -> run(timer), INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            LOG.debug("the workers of queue \"{}\" have stopped, so their jobs get no heartbeats", queue);
        } catch (RuntimeException | Error e) {
            timer.scheduled().set(false);
            throw e;
        }
    }

    private void run(Timer timer) {
        try {
            check.run();
            if (running.stream().anyMatch(run -> run.lease().needsHeartbeat())) {
                running.forEach(run -> run.lease().joinHeartbeat(heartbeats));
            }
        } catch (RuntimeException | Error e) {
            LOG.error("checking the running jobs of queue \"{}\" failed, retrying", queue, e);
        } finally {
            timer.scheduled().set(false);
            if (!running.isEmpty()) {
                wake(timer);
            }
        }
    }

    void close() {
        timers.forEach(timer -> timer.executor().shutdownNow());
        senders.shutdownNow();
    }
}
