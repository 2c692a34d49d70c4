package io.redtier.runtime.redis;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.dispatch.BulkCall;
import io.redtier.runtime.redis.dispatch.CallSizes;
import io.redtier.runtime.redis.flow.RoundTripTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import redis.clients.jedis.CommandObject;

/**
 * Calls to one Redis cluster whose callers hold no thread. Whatever waits is sent together in the next round trip. A
 * call by itself waits for no others. Thread-safe.
 */
final class CallQueue {
    /** Larger batches delay the calls behind them. */
    private static final int MAX_CALLS = 512;
    /** One batch is prepared or read while the server works on the other. */
    private static final int MAX_IN_FLIGHT = 2;
    /** The same for small calls across a network. Each batch in flight takes a thread. */
    private static final int MAX_DISTANT_IN_FLIGHT = 5;

    /** What may be sent together. */
    enum Kind {
        /** May be sent twice. */
        SAFE,
        UNSAFE,
        /** Reads of the primary. */
        READ,
        /** Reads that a replica may answer. */
        REPLICA;

        Repeat repeat() {
            return switch (this) {
                case SAFE -> Repeat.SAFE;
                case UNSAFE -> Repeat.UNSAFE;
                case READ, REPLICA -> Repeat.READ;
            };
        }
    }

    /**
     * A call.
     *
     * @param convert makes a reply, or a {@link redis.clients.jedis.exceptions.JedisException}, of one
     * @param then    gets the reply or the failure, one of them null; must not block
     */
    record Waiting(
            CommandObject<?> command,
            UnaryOperator<Object> convert,
            BiConsumer<Object, RuntimeException> then,
            long since) {}

    private final RedisConnection redis;
    private final Kind kind;
    private final Duration timeout;
    private final Queue<Waiting> queue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final boolean large;
    private final CallSizes sizes;
    private final RoundTripTime roundTrip;
    /** When the last batch left for a distant server. */
    private final AtomicLong departure = new AtomicLong(System.nanoTime());

    CallQueue(
            RedisConnection redis,
            Kind kind,
            Duration timeout,
            boolean large,
            CallSizes sizes,
            RoundTripTime roundTrip) {
        this.large = large;
        this.sizes = sizes;
        this.roundTrip = roundTrip;
        this.redis = redis;
        this.kind = kind;
        this.timeout = timeout;
    }

    /** @param senders runs at most {@link #MAX_DISTANT_IN_FLIGHT} tasks at a time for this queue, each at once */
    void add(Waiting call, Executor senders) {
        queue.add(call);
        send(senders);
    }

    private void send(Executor senders) {
        if (!take()) {
            return;
        }
        try {
            senders.execute(this::sendAll);
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            // Another sender takes them along. Without one, nobody else would tell the callers.
            if (inFlight.decrementAndGet() == 0) {
                failAll(
                        new IllegalStateException("this Redtier instance is closed, or there are too many threads", e),
                        0);
            }
        }
    }

    private boolean take() {
        int now = inFlight.get();
        while (now < (gap() > 0 ? MAX_DISTANT_IN_FLIGHT : MAX_IN_FLIGHT)) {
            if (inFlight.compareAndSet(now, now + 1)) {
                return true;
            }
            now = inFlight.get();
        }
        return false;
    }

    private void sendAll() {
        do {
            try {
                for (List<Waiting> batch = next(); !batch.isEmpty(); batch = next()) {
                    exchange(batch);
                }
            } finally {
                inFlight.decrementAndGet();
            }
            // One may have come after the last look, when there was no place for another sender.
        } while (!queue.isEmpty() && take());
    }

    private long gap() {
        return large ? 0 : roundTrip.gap(MAX_DISTANT_IN_FLIGHT);
    }

    /** Spreads the batches over a round trip. Otherwise the first calls of a burst would occupy all senders. */
    private void awaitDeparture() {
        long gap = gap();
        while (gap > 0 && !queue.isEmpty() && !Thread.currentThread().isInterrupted()) {
            long last = departure.get();
            RoundTripTime.sleepUntil(last + gap);
            if (departure.compareAndSet(last, System.nanoTime())) {
                return;
            }
        }
    }

    private List<Waiting> next() {
        awaitDeparture();
        // Small calls stay below the size at which a bulk call counts as large.
        long most = large ? CallSizes.LARGE_BATCH : CallSizes.SMALL_BATCH / 2;
        List<Waiting> batch = new ArrayList<>();
        long bytes = 0;
        while (batch.size() < MAX_CALLS && bytes < most) {
            Waiting call = queue.poll();
            if (call == null) {
                break;
            }
            batch.add(call);
            bytes += sizes.expected(call.command());
        }
        return batch;
    }

    private void exchange(List<Waiting> batch) {
        long started = System.nanoTime();
        List<Object> replies;
        try {
            replies = ask(batch);
        } catch (RedisUnavailableException e) {
            replies = Collections.nCopies(batch.size(), e);
        } catch (RuntimeException | Error e) {
            // Nobody else would tell the callers, such as of a lack of memory.
            replies = Collections.nCopies(batch.size(), new IllegalStateException("a call to Redis failed", e));
        }
        long ended = System.nanoTime();
        int failures = 0;
        RuntimeException failure = null;
        for (int i = 0; i < batch.size(); i++) {
            Object reply = replies.get(i);
            if (reply instanceof RuntimeException e) {
                failures++;
                failure = e;
                batch.get(i).then.accept(null, e);
            } else {
                CommandObject<?> command = batch.get(i).command();
                sizes.record(command, sizes.expected(command), reply);
                batch.get(i).then.accept(reply, null);
            }
        }
        if (failures == 0) {
            roundTrip.record(started, ended);
        }
        long half = timeout.toNanos() / 2;
        if (failures == batch.size() && System.nanoTime() - started >= half) {
            // One time-out after the other would add up for those behind.
            failAll(failure, half);
        }
    }

    private List<Object> ask(List<Waiting> batch) {
        BulkCall bulk = new BulkCall(batch.stream().map(Waiting::command).toList());
        List<Object> replies = kind == Kind.REPLICA && !redis.isClustered()
                ? redis.read(ReadFrom.PreferReplica, "", client -> client.executeCommand(bulk))
                : redis.call(client -> client.executeCommand(bulk), kind.repeat());
        for (int i = 0; i < replies.size(); i++) {
            replies.set(i, batch.get(i).convert.apply(replies.get(i)));
        }
        return PipelinedCalls.withUnavailable(redis, replies);
    }

    /** Fails the calls at the head that have waited for at least this long. */
    private void failAll(RuntimeException failure, long nanos) {
        long now = System.nanoTime();
        Waiting first = queue.peek();
        while (first != null && now - first.since >= nanos) {
            // Another thread may have taken it.
            if (queue.remove(first)) {
                first.then.accept(null, failure);
            }
            first = queue.peek();
        }
    }
}
