package io.redtier.sidecar.http;

import io.redtier.sidecar.internals.Contexts;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches requests of an event loop for worker threads, which may wait for Redis. What comes while a batch is in flight goes
 * together in the next one, which is sent when it is at least half as large: under load that spares nearly all changes of
 * threads and round trips while the event loop, the workers and Redis all have something to do; without load nothing waits.
 * While further requests keep arriving, a small batch waits for them, because a round trip costs more CPU time than several
 * decisions. A slow batch delays others by {@link #MAX_DELAY_MILLIS} at most. For one event loop.
 *
 * @param <Q> a request
 * @param <A> its result
 */
public final class RequestBatcher<Q, A> {
    private static final Logger LOG = LoggerFactory.getLogger(RequestBatcher.class);
    /** Bounds how long a request waits for the others, and what their results take in memory. */
    public static final int DEFAULT_MAX_BATCH = 32;

    private static final int MAX_IN_FLIGHT = 4;
    private static final long MAX_DELAY_MILLIS = 2;
    private static final long NO_TIMER = -1;
    /** A batch of this size waits for no further requests. */
    private static final int LARGE_BATCH = 16;
    /** A small batch waits for further requests no longer than this. */
    private static final long MAX_COLLECT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Requests that have waited this long are a backlog. */
    private static final long BACKLOG_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Vertx vertx;
    private final WorkerExecutor workers;
    private final int maxBatch;
    private final Function<List<Q>, List<A>> work;
    private final BiConsumer<Q, A> then;
    private List<Q> waiting = new ArrayList<>();
    private int maxBacklogBatch;
    private int inFlight;
    /** Requests in the last batch. */
    private int lastSize;

    private boolean flushing;
    private long timer = NO_TIMER;
    /** When the first of the waiting requests arrived. */
    private long waitingSince;
    /** Whether a request has arrived since {@link #collect} last ran. */
    private boolean arrived;

    /**
     * @param work returns a result for each request, in their order, on a worker thread
     * @param then gets each request with its result, on the event loop; null: {@code work} failed
     */
    public RequestBatcher(Vertx vertx, WorkerExecutor workers, Function<List<Q>, List<A>> work, BiConsumer<Q, A> then) {
        this(vertx, workers, DEFAULT_MAX_BATCH, work, then);
    }

    /** Creates a batcher for batches of up to {@code maxBatch} requests. A busy event loop completes only four in each pass. */
    public RequestBatcher(
            Vertx vertx, WorkerExecutor workers, int maxBatch, Function<List<Q>, List<A>> work, BiConsumer<Q, A> then) {
        this.maxBatch = maxBatch;
        this.maxBacklogBatch = maxBatch;
        this.vertx = vertx;
        this.workers = workers;
        this.work = work;
        this.then = then;
    }

    /** Sends a backlog in batches of this size, so that the timeouts of many batches do not add up. */
    public RequestBatcher<Q, A> withBacklogBatches(int size) {
        maxBacklogBatch = size;
        return this;
    }

    /** Notes that the event loop has received a request, whether or not that request will be sent. */
    public void noteArrival() {
        arrived = true;
    }

    public void send(Q request) {
        if (waiting.isEmpty()) {
            waitingSince = System.nanoTime();
        }
        waiting.add(request);
        schedule();
    }

    private void schedule() {
        if (flushing || waiting.isEmpty()) {
            return;
        }
        if (inFlight == 0 || inFlight < MAX_IN_FLIGHT && waiting.size() >= lastSize / 2) {
            flushing = true;
            // After all that has come by now.
            vertx.runOnContext(now -> collect());
        } else if (timer == NO_TIMER) {
            timer = vertx.setTimer(MAX_DELAY_MILLIS, late -> flush());
        }
    }

    /** Sends the waiting requests as soon as one pass of the event loop has brought no further request. */
    private void collect() {
        if (arrived && waiting.size() < LARGE_BATCH && System.nanoTime() - waitingSince < MAX_COLLECT_NANOS) {
            arrived = false;
            Contexts.schedule(vertx.getOrCreateContext(), this::collect, 0);
        } else {
            flushing = false;
            flush();
        }
    }

    private void flush() {
        if (timer != NO_TIMER) {
            vertx.cancelTimer(timer);
            timer = NO_TIMER;
        }
        int most = waiting.size() > maxBatch && System.nanoTime() - waitingSince > BACKLOG_NANOS
                ? maxBacklogBatch
                : maxBatch;
        while (!waiting.isEmpty() && inFlight < MAX_IN_FLIGHT) {
            List<Q> batch = new ArrayList<>(waiting.subList(0, Math.min(waiting.size(), most)));
            waiting = new ArrayList<>(waiting.subList(batch.size(), waiting.size()));
            lastSize = batch.size();
            inFlight++;
            workers.executeBlocking(() -> work.apply(batch), false).onComplete(end -> {
                inFlight--;
                if (end.failed()) {
                    LOG.error(
                            "{} requests bypass rate limits and the cache because of an internal failure",
                            batch.size(),
                            end.cause());
                }
                List<A> results = end.failed() ? Collections.nCopies(batch.size(), null) : end.result();
                for (int i = 0; i < results.size(); i++) {
                    complete(batch.get(i), results.get(i));
                }
                schedule();
            });
        }
    }

    private void complete(Q request, A result) {
        try {
            then.accept(request, result);
        } catch (RuntimeException e) {
            // Not the fault of the others.
            LOG.error("a request could not be handled", e);
        }
    }
}
