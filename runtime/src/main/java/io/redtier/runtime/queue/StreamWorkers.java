package io.redtier.runtime.queue;

import io.redtier.runtime.JobHandler;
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
final class StreamWorkers<T> implements Workers {
    private static final Logger LOG = LoggerFactory.getLogger(StreamWorkers.class);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration FOR_GIVING_BACK = Duration.ofSeconds(3);
    private static final Duration AFTER_ERROR = Duration.ofMillis(200);
    private static final Duration STATS_INTERVAL = Duration.ofSeconds(10);

    private final String queue;
    private final JobCodec<T> codec;
    private final JobHandler<? super T> handler;
    private final Supplier<Site> sites;
    private final PubSubNotifier notifier;
    private final QueueMeters meters;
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
    private long statsTaken = System.nanoTime() - STATS_INTERVAL.toNanos();

    StreamWorkers(
            String queue,
            JobCodec<T> codec,
            JobHandler<? super T> handler,
            Supplier<Site> sites,
            PubSubNotifier notifier,
            QueueMeters meters,
            Consumer<AutoCloseable> onClose) {
        this.queue = queue;
        this.places = new PreviousQueueLocations(queue);
        this.codec = codec;
        this.handler = handler;
        this.sites = sites;
        this.notifier = notifier;
        this.meters = meters;
        this.onClose = onClose;
        AtomicInteger number = new AtomicInteger();
        this.executor = Executors.newCachedThreadPool(
                task -> DaemonThreads.create(task, "redtier-queue-" + queue + "-" + number.incrementAndGet()));
    }

    void start() {
        meters.show();
        DaemonThreads.create(this::claimUntilClosed, "redtier-queue-" + queue).start();
    }

    private void claimUntilClosed() {
        try {
            while (!closed) {
                claimOnce();
            }
            places.latest().begin(this::start);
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
            Duration pause = claim();
            busy.forEach(worker -> worker.run.interruptIfSilent());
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
                meters.update(site.store().stats());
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
        // Previous locations first: the current one may never run out of jobs.
        places.claim(this::claim);
        nextJobs.giveFrom(places.areNone() && busy.size() <= site.policy().workers() ? site : null);
        long nextDueMillis = claim(site, jobReservation);
        if (site.policy().workers() <= busy.size()) {
            return LONGEST_PAUSE;
        }
        return nextDueMillis < 0 || nextDueMillis > LONGEST_PAUSE.toMillis()
                ? LONGEST_PAUSE
                : Duration.ofMillis(nextDueMillis + 1);
    }

    private long claim(Site site, JobReservation jobReservation) {
        jobReservation.begin(this::start);
        int free = site.policy().workers() - busy.size();
        if (free <= 0 || closed) {
            return -1;
        }
        Reservation reservation = jobReservation.reserve(site, free);
        nextJobs.saw(site.store(), reservation.coming());
        jobReservation.begin(this::start);
        return reservation.nextDueMillis();
    }

    private void start(Site site, Claimed job, long before) {
        Worker worker = new Worker(site, job, before);
        busy.add(worker);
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
            throw e;
        }
    }

    /** Runs a job, then the next ones that arrive with the end of each. */
    private final class Worker implements Runnable {
        private volatile JobRun<T> run;

        Worker(Site site, Claimed job, long before) {
            run = new JobRun<>(queue, site, job, before, codec, handler, meters, nextJobs);
        }

        @Override
        public void run() {
            try {
                NextJobs.Turn next = run.run();
                while (next != null) {
                    run = new JobRun<>(
                            queue, next.site(), next.next(), next.before(), codec, handler, meters, nextJobs);
                    if (closed) {
                        run.interruptForStop();
                    }
                    if (abandoned) {
                        run.abandon();
                    }
                    next = run.run();
                }
            } finally {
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

    private void wake() {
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
