package io.redtier.runtime.redis;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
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
    /** What a batch may take in both directions, as far as that is known before. */
    private static final int MAX_BYTES = 4 * 1024 * 1024;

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
    /** Moving average of the bytes of a call and its reply. Lost updates do no harm. */
    private volatile long usualBytes;

    CallQueue(RedisConnection redis, Kind kind, Duration timeout) {
        this.redis = redis;
        this.kind = kind;
        this.timeout = timeout;
    }

    /** @param senders runs at most {@link #MAX_IN_FLIGHT} tasks at a time for this queue, each at once */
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
        while (now < MAX_IN_FLIGHT) {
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

    private List<Waiting> next() {
        long most = Math.max(1, Math.min(MAX_CALLS, MAX_BYTES / Math.max(1, usualBytes)));
        List<Waiting> batch = new ArrayList<>();
        long bytes = 0;
        while (batch.size() < most && bytes < MAX_BYTES) {
            Waiting call = queue.poll();
            if (call == null) {
                break;
            }
            batch.add(call);
            bytes += call.command() instanceof ScriptCall script ? size(script.args()) : 0;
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
        int failures = 0;
        RuntimeException failure = null;
        long bytes = 0;
        for (int i = 0; i < batch.size(); i++) {
            Object reply = replies.get(i);
            if (reply instanceof RuntimeException e) {
                failures++;
                failure = e;
                batch.get(i).then.accept(null, e);
            } else {
                bytes += size(reply);
                batch.get(i).then.accept(reply, null);
            }
        }
        long usual = usualBytes;
        usualBytes = usual + (bytes / batch.size() - usual) / 4;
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

    private static long size(Object reply) {
        if (reply instanceof byte[] bytes) {
            return bytes.length;
        }
        if (reply instanceof List<?> list) {
            return list.stream().mapToLong(CallQueue::size).sum();
        }
        return reply instanceof Map<?, ?> map
                ? size(List.copyOf(map.keySet())) + size(List.copyOf(map.values()))
                : Long.BYTES;
    }
}
