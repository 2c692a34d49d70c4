package io.redtier.runtime.queue;

import static io.redtier.runtime.queue.BatchSender.LONGEST_PAUSE;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.runtime.Workers;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.queue.BatchSender.Intake;
import io.redtier.runtime.queue.StreamQueue.Site;
import io.redtier.runtime.redis.pubsub.PubSubNotifier;
import io.redtier.runtime.thread.DaemonThreads;
import io.redtier.runtime.thread.Pausable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims and runs jobs of one queue. One thread sends a {@link JobBatch} when jobs have finished, and for idle workers when a job
 * is announced or due, and once a second. Jobs that finish during a round trip share the next one.
 */
public final class StreamWorkers<T> implements Workers, Pausable {
    private static final Logger LOG = LoggerFactory.getLogger(StreamWorkers.class);
    public static final Duration DEFAULT_SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration FOR_GIVING_BACK = Duration.ofSeconds(3);
    private static final Duration AFTER_ERROR = Duration.ofMillis(200);

    private static final Duration STATS_INTERVAL = Duration.ofSeconds(10);

    private final String queue;
    private final QueueWork<T> work;
    private final Supplier<Site> sites;
    private final Consumer<AutoCloseable> onClose;
    private final JobSlots<T> slots;
    private final BatchSender<T> sender;
    private final WorkSignals signals;
    private final PreviousQueueLocations places;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile Duration shutdownTimeout = DEFAULT_SHUTDOWN_TIMEOUT;
    /** Null unless the workers are paused; counted down when they hold no job. */
    private volatile CountDownLatch paused;

    private boolean troubled;
    private long pauseNanos;
    private long statsTaken = System.nanoTime() - STATS_INTERVAL.toNanos();

    StreamWorkers(QueueWork<T> work, Supplier<Site> sites, PubSubNotifier notifier, Consumer<AutoCloseable> onClose) {
        this.queue = work.queue();
        this.work = work;
        this.places = new PreviousQueueLocations(queue);
        this.sites = sites;
        this.onClose = onClose;
        this.slots = new JobSlots<>(work);
        this.sender = new BatchSender<>(slots, work.intake().memory());
        this.signals = new WorkSignals(notifier, slots.finished()::wake);
    }

    /** Makes the workers also finish the previous locations that the policy document lists. */
    void followDocuments(Supplier<ActivePolicy> documents) {
        places.followDocuments(documents);
    }

    void start() {
        work.meters().show();
        DaemonThreads.create(this::claimUntilClosed, "redtier-queue-" + queue).start();
    }

    private void claimUntilClosed() {
        try {
            while (!slots.isClosed()) {
                claimOnce();
            }
            returnAssigned();
        } catch (RuntimeException | Error e) {
            LOG.warn(
                    "claimed jobs of queue \"{}\" could not be started;"
                            + " they are retried after visibilityTimeout: {}",
                    queue,
                    e.getMessage());
        } finally {
            signals.stop();
            ended.countDown();
        }
    }

    /** The closed slots return each job that is begun. */
    private void returnAssigned() {
        long pause = 0;
        while (pause == 0 && hasAssigned()) {
            pause = sender.send(places.latestSite(), places.latest(), Intake.CLOSED, () -> 0);
        }
    }

    private boolean hasAssigned() {
        return places.latest().hasAssigned();
    }

    /** Claims jobs until closed; no exception, lack of memory or stray interrupt may end the workers. */
    private void claimOnce() {
        try {
            try {
                sender.await(pauseNanos);
                pauseNanos = 0;
                CountDownLatch pausedBeforeClaim = paused;
                if (!slots.isClosed()) {
                    pauseNanos = claim();
                }
                if (pausedBeforeClaim != null && slots.size() == 0 && !hasAssigned()) {
                    pausedBeforeClaim.countDown();
                }
            } finally {
                sender.recordRest();
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            try {
                LOG.error("claiming jobs of queue \"{}\" failed, retrying", queue, e);
            } catch (RuntimeException | Error unsaid) {
                // Not even logging works.
            }
            LockSupport.parkNanos(AFTER_ERROR.toNanos());
        }
    }

    /** Returns the nanoseconds until the next claim. */
    private long claim() {
        try {
            Site site = sites.get();
            long pause = claim(site);
            if (System.nanoTime() - statsTaken >= STATS_INTERVAL.toNanos()) {
                statsTaken = System.nanoTime();
                work.meters().update(site.store().statsWithoutWaiting());
            }
            troubled = false;
            return pause;
        } catch (RedisUnavailableException | UnknownPolicyException e) {
            if (troubled) {
                return LONGEST_PAUSE;
            }
            LOG.warn("could not claim jobs of queue \"{}\", retrying: {}", queue, e.getMessage());
            troubled = true;
            // After a lost reply, the attempts of the batch are already timing out.
            return 0;
        }
    }

    private long claim(Site site) {
        JobReservation current = places.intakeOf(site);
        boolean open = paused == null
                && !site.policy().paused()
                && work.intake().open().getAsBoolean();
        // Previous locations first: the current one may never run out of jobs. They are watched also during a pause.
        long pause = places.claim(
                (previous, reservation) -> send(previous, reservation, open ? Intake.OPEN : Intake.CLOSED));
        if (!open || sender.unfinished() + current.size() >= site.policy().workers()) {
            signals.stop();
        } else {
            signals.listen(site.store(), current, sender.unfinished());
        }
        Intake intake = !open ? Intake.CLOSED : places.areNone() ? Intake.EAGER : Intake.YIELDING;
        return Math.min(pause, send(site, current, intake));
    }

    private long send(Site site, JobReservation reservation, Intake intake) {
        Intake allowed = places.hasTurn(reservation) ? intake : Intake.CLOSED;
        return sender.send(site, reservation, allowed, () -> places.workersNeeded() - reservation.workersNeeded());
    }

    /** Makes the workers check their intake now, instead of within a second. */
    public void wake() {
        slots.finished().wake();
    }

    @Override
    public void pause() {
        paused = new CountDownLatch(1);
        wake();
    }

    @Override
    public void awaitPaused() throws InterruptedException {
        CountDownLatch idle = paused;
        if (idle != null && !slots.isClosed() && !idle.await(shutdownTimeout.toNanos(), TimeUnit.NANOSECONDS)) {
            LOG.debug("the workers of queue \"{}\" are paused, and finish their jobs in the background", queue);
        }
    }

    @Override
    public void resume() {
        paused = null;
        wake();
    }

    @Override
    public int running() {
        return slots.size();
    }

    @Override
    public boolean stop(Duration patience) {
        slots.close();
        boolean done = awaitEnd(patience.toNanos());
        if (!done) {
            slots.forEach(JobRun::interruptForStop);
            // Interrupted jobs are returned, which needs open connections.
            boolean interrupted = Thread.interrupted();
            awaitEnd(FOR_GIVING_BACK.toNanos());
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        slots.abandon();
        Optional.ofNullable(paused).ifPresent(CountDownLatch::countDown);
        onClose.accept(this);
        return done;
    }

    private boolean awaitEnd(long nanos) {
        long deadline = System.nanoTime() + nanos;
        try {
            return ended.await(nanos, TimeUnit.NANOSECONDS) && slots.awaitEmpty(deadline);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Sets how long {@link #close} waits for running jobs. */
    public void shutdownTimeout(Duration timeout) {
        shutdownTimeout = timeout;
    }

    @Override
    public void close() {
        stop(shutdownTimeout);
    }
}
