package io.redtier.runtime.queue;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.runtime.Workers;
import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.queue.QueueStore.Reservation;
import io.redtier.runtime.queue.StreamQueue.Site;
import io.redtier.runtime.redis.PubSubNotifier;
import io.redtier.runtime.redis.Subscription.Topic;
import io.redtier.runtime.thread.DaemonThreads;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims and runs jobs of one queue. One thread claims as many jobs as workers are free: on a new job, a free worker
 * or a due delayed job, and once a second. On a long queue, a worker gets the next job with the end of the last one.
 * So no job waits in one process while a worker is free in another.
 */
public final class StreamWorkers<T> implements Workers {
    private static final Logger LOG = LoggerFactory.getLogger(StreamWorkers.class);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration FOR_GIVING_BACK = Duration.ofSeconds(3);
    private static final Duration AFTER_ERROR = Duration.ofMillis(200);
    /** While jobs wait for memory, which other queues free without waking this one. */
    private static final Duration FOR_MEMORY = Duration.ofMillis(50);

    private static final Duration STATS_INTERVAL = Duration.ofSeconds(10);

    private final String queue;
    private final QueueWork<T> work;
    private final JobMemory memory;
    private final Supplier<Site> sites;
    private final PubSubNotifier notifier;
    private final Consumer<AutoCloseable> onClose;
    private final Set<Worker> busy = ConcurrentHashMap.newKeySet();
    private final NextJobs nextJobs = new NextJobs();
    private final PreviousQueueLocations places;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final ExecutorService executor;
    private volatile boolean closed;
    private volatile boolean abandoned;
    private volatile PubSubNotifier.Wait wait;
    private Topic topic;
    private boolean troubled;
    /** The expected size of a job: the maximum at first, and then about the largest recent one. */
    private long bytesPerJob = QueueStore.MAX_BYTES;

    private long statsTaken = System.nanoTime() - STATS_INTERVAL.toNanos();

    StreamWorkers(QueueWork<T> work, Supplier<Site> sites, PubSubNotifier notifier, Consumer<AutoCloseable> onClose) {
        this.queue = work.queue();
        this.work = work;
        this.memory = work.intake().memory();
        this.places = new PreviousQueueLocations(queue);
        this.sites = sites;
        this.notifier = notifier;
        this.onClose = onClose;
        AtomicInteger number = new AtomicInteger();
        this.executor = Executors.newCachedThreadPool(
                task -> DaemonThreads.create(task, "redtier-queue-" + queue + "-" + number.incrementAndGet()));
    }

    void start() {
        work.meters().show();
        DaemonThreads.create(this::claimUntilClosed, "redtier-queue-" + queue).start();
    }

    private void claimUntilClosed() {
        try {
            while (!closed) {
                claimOnce();
            }
            begin(places.latest());
        } catch (RuntimeException | Error e) {
            LOG.warn(
                    "claimed jobs of queue \"{}\" could not be started;"
                            + " they are retried after visibilityTimeout: {}",
                    queue,
                    e.getMessage());
        } finally {
            if (wait != null) {
                wait.close();
            }
            ended.countDown();
        }
    }

    /** Claims jobs until closed; no exception, lack of memory or stray interrupt may end the workers. */
    private void claimOnce() {
        try {
            // First, so that the handler's own thread usually records the timeout.
            busy.forEach(worker -> worker.run.interruptIfSilent());
            Duration pause = claim();
            busy.forEach(worker -> worker.run.noteUnfinished());
            pause(pause);
        } catch (InterruptedException | RuntimeException | Error e) {
            try {
                LOG.error("claiming jobs of queue \"{}\" failed, retrying", queue, e);
            } catch (RuntimeException | Error unsaid) {
                // Not even logging works.
            }
            LockSupport.parkNanos(AFTER_ERROR.toNanos());
        }
    }

    /** How long to wait for the next claim. */
    private Duration claim() {
        try {
            Site site = sites.get();
            listenTo(site.store().wakeUps());
            Duration pause = claim(site);
            if (System.nanoTime() - statsTaken >= STATS_INTERVAL.toNanos()) {
                statsTaken = System.nanoTime();
                work.meters().update(site.store().stats());
            }
            troubled = false;
            return pause;
        } catch (RedisUnavailableException | UnknownPolicyException e) {
            trouble(e.getMessage());
        }
        return LONGEST_PAUSE;
    }

    private Duration claim(Site site) {
        JobReservation jobReservation = places.intakeOf(site);
        boolean open = !site.policy().paused() && work.intake().open().getAsBoolean();
        // Previous locations first: the current one may never run out of jobs. They are watched also during a pause.
        places.claim((previous, reservation) -> claim(previous, reservation, open));
        nextJobs.giveFrom(
                open && places.areNone() && busy.size() <= site.policy().workers() ? site : null);
        long nextDueMillis = claim(site, jobReservation, open);
        if (site.policy().workers() <= busy.size()) {
            return LONGEST_PAUSE;
        }
        return nextDueMillis < 0 || nextDueMillis > LONGEST_PAUSE.toMillis()
                ? LONGEST_PAUSE
                : Duration.ofMillis(nextDueMillis + 1);
    }

    /** Returns in how many ms another claim may find jobs, or -1 if that is unknown. */
    private long claim(Site site, JobReservation jobReservation, boolean open) {
        begin(jobReservation);
        int free = site.policy().workers() - busy.size();
        if (free <= 0 || closed || !open) {
            return -1;
        }
        int most = (int) Math.min(free, memory.room(bytesPerJob, busy.isEmpty()));
        if (most == 0 || !jobReservation.isEmpty()) {
            return FOR_MEMORY.toMillis();
        }
        Reservation reservation = jobReservation.reserve(site, most);
        nextJobs.saw(site.store(), reservation.coming());
        begin(jobReservation);
        boolean moreMayWait = most < free && reservation.jobs().size() == most;
        return moreMayWait || !jobReservation.isEmpty() ? 0 : reservation.nextDueMillis();
    }

    private void begin(JobReservation jobReservation) {
        jobReservation.begin(this::start, memory, busy::isEmpty);
    }

    private void start(Site site, Claimed job, long before) {
        bytesPerJob = Math.max(job.bytes(), bytesPerJob / 2);
        Worker worker = new Worker(site, job, before);
        busy.add(worker);
        memory.hold(job.bytes());
        if (closed) {
            worker.run.interruptForStop();
            worker.run();
            return;
        }
        try {
            executor.execute(worker);
        } catch (RuntimeException | Error e) {
            // No thread is available: the job is begun again later.
            busy.remove(worker);
            memory.hold(-job.bytes());
            throw e;
        }
    }

    /** Runs a job, then the next ones that arrive with the end of each. */
    private final class Worker implements Runnable {
        private volatile JobRun<T> run;

        Worker(Site site, Claimed job, long before) {
            run = new JobRun<>(work, site, job, before, nextJobs);
        }

        @Override
        public void run() {
            try {
                NextJobs.Turn next = run.run();
                while (next != null) {
                    run = new JobRun<>(work, next.site(), next.next(), next.before(), nextJobs);
                    if (closed) {
                        run.interruptForStop();
                    }
                    if (abandoned) {
                        run.abandon();
                    }
                    next = run.run();
                }
            } finally {
                memory.hold(-run.bytes());
                busy.remove(this);
                wake();
            }
        }
    }

    private void listenTo(Topic current) {
        if (!current.equals(topic)) {
            PubSubNotifier.Wait before = wait;
            wait = notifier.await(current, QueueStore.WORK);
            topic = current;
            if (before != null) {
                before.close();
            }
        }
    }

    private void pause(Duration time) throws InterruptedException {
        if (wait != null) {
            wait.forUpTo(time);
        } else {
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
        }
    }

    /** Makes the workers check their intake now, instead of within a second. */
    public void wake() {
        PubSubNotifier.Wait current = wait;
        if (current != null) {
            current.wake();
        }
    }

    private void trouble(String message) {
        nextJobs.giveFrom(null);
        if (!troubled) {
            LOG.warn("could not claim jobs of queue \"{}\", retrying: {}", queue, message);
        }
        troubled = true;
    }

    @Override
    public int running() {
        return busy.size();
    }

    @Override
    public boolean stop(Duration patience) {
        closed = true;
        nextJobs.close();
        wake();
        boolean done = awaitJobs(patience);
        if (!done) {
            busy.forEach(worker -> worker.run.interruptForStop());
            // Interrupted jobs are returned, which needs open connections.
            boolean interrupted = Thread.interrupted();
            awaitEnd(FOR_GIVING_BACK);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        abandoned = true;
        busy.forEach(worker -> worker.run.abandon());
        executor.shutdown();
        onClose.accept(this);
        return done;
    }

    /** Watches the running jobs in place of the claiming thread, which has ended; false if one was not done in time. */
    private boolean awaitJobs(Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        boolean inTime = true;
        while (deadline - System.nanoTime() > LONGEST_PAUSE.toNanos()
                && !Thread.currentThread().isInterrupted()) {
            if (awaitEnd(LONGEST_PAUSE)) {
                return inTime;
            }
            for (Worker worker : busy) {
                inTime &= !worker.run.interruptForStopIfSilent();
                worker.run.noteUnfinished();
            }
        }
        return awaitEnd(Duration.ofNanos(deadline - System.nanoTime())) && inTime;
    }

    private boolean awaitEnd(Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        try {
            if (!ended.await(patience.toNanos(), TimeUnit.NANOSECONDS)) {
                return false;
            }
            executor.shutdown();
            return executor.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        stop(PATIENCE);
    }
}
