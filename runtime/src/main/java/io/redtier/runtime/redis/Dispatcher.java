package io.redtier.runtime.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisNoScriptException;

/**
 * Pipelines calls of many threads to one server over few connections. A call that finds a free connection and no queue
 * is sent at once, by itself. Calls that arrive while all connections are busy queue up, and one of their threads
 * sends them together: no call waits for others to arrive, and no thread sends more than the batch of its own call.
 * With many callers, a thread yields before it sends a batch and before it parks: see {@link YieldBeforePark}.
 *
 * <p>One connection, the main lane, is passed from batch to batch, so that batches grow with the load. Some more, the
 * side lanes, are for calls without a queue and for calls that wait behind a slow batch. Thread-safe.
 */
final class Dispatcher {
    private static final int MAX_SIDE_LANES = 3;
    /** Larger batches delay the calls behind them by a round trip and by the wake-up of all callers. */
    private static final int MAX_CALLS = 512;
    /**
     * A batch is slow after at least this time and several times the usual one; waiting calls then take another
     * connection.
     */
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final int SLOW_TIMES = 4;
    /**
     * All but the first waiting thread check for a slow batch less often by this factor, to avoid needless wake-ups.
     */
    private static final int FOLLOWER_FACTOR = 10;
    /** Together they cost about as much as one park and wake-up. */
    private static final int MAX_YIELDS = 5;

    private final Supplier<BorrowedConnection> connections;
    private final Duration timeout;
    private final boolean bySlot;
    private final AtomicInteger mainLane = new AtomicInteger(1);
    private final AtomicInteger sideLanes;
    private final Queue<QueuedCall> queue = new ConcurrentLinkedQueue<>();
    private final YieldBeforePark yielder = new YieldBeforePark();
    /** Calls of the last batch of the main lane; 1 after a call by itself. */
    private volatile int lastBatch = 1;
    /** Moving average of the duration of a batch. Lost updates do no harm. */
    private volatile long usualNanos;

    /**
     * @param connections gives a connection that goes back by being closed
     * @param settings    its timeout is the longest wait for the replies of one batch; a call waits half of it for its
     *                    turn
     * @param bySlot      whether only calls of one slot may be merged
     */
    Dispatcher(Supplier<BorrowedConnection> connections, ConnectionSettings settings, boolean bySlot) {
        this.connections = connections;
        this.bySlot = bySlot;
        this.timeout = settings.commandTimeout();
        // One connection is the main lane, and one subscribes to policies.
        this.sideLanes = new AtomicInteger(Math.min(MAX_SIDE_LANES, settings.maxConnections() - 2));
    }

    /** Sends a command, by itself or in a batch, and waits for its reply. */
    <T> T execute(CommandObject<T> command) {
        if (queue.isEmpty()) {
            if (take(mainLane)) {
                return onMainLane(command);
            }
            // With many callers it is soon in a batch, which is cheaper than its own round trip.
            if (lastBatch == 1 && take(sideLanes)) {
                try {
                    return executeAlone(connections, command);
                } finally {
                    sideLanes.incrementAndGet();
                }
            }
        }
        return command.getBuilder().build(executeQueued(new QueuedCall(command)));
    }

    private <T> T onMainLane(CommandObject<T> command) {
        if (lastBatch > 1 && yielder.letOthersRun(lastBatch) && !queue.isEmpty()) {
            QueuedCall own = new QueuedCall(command);
            own.take();
            sendWithOthers(own, this::passMainLaneOn);
            return command.getBuilder().build(own.result());
        }
        lastBatch = 1;
        try {
            return executeAlone(connections, command);
        } finally {
            passMainLaneOn();
        }
    }

    private Object executeQueued(QueuedCall own) {
        queue.add(own);
        for (int i = 0; i < MAX_YIELDS && yielder.letOthersRun(lastBatch); i++) {
            if (own.isDone()) {
                return own.result();
            }
            if (own.isQueued() && take(mainLane)) {
                if (own.take()) {
                    sendWithOthers(own, this::passMainLaneOn);
                    return own.result();
                }
                passMainLaneOn();
            }
        }
        own.sleep();
        if (take(mainLane)) {
            // The lane became free before this thread was seen to sleep.
            passMainLaneOn();
        }
        long turn = System.nanoTime() + timeout.dividedBy(2).toNanos();
        long end = turn + timeout.plus(own.timeout(timeout)).toNanos();
        while (!own.await(System.nanoTime() + patience(own))) {
            if (own.isQueued() && take(sideLanes)) {
                if (own.take()) {
                    sendWithOthers(own, sideLanes::incrementAndGet);
                    return own.result();
                }
                sideLanes.incrementAndGet();
            }
            long now = System.nanoTime();
            if (now - turn >= 0 && own.giveUp()) {
                throw new JedisException(
                        "no connection became free", new NoSuchElementException("all connections are in use"));
            }
            if (now - end >= 0 && own.isTaken()) {
                // The sender should have timed out; if it hangs, its callers must not.
                throw new JedisConnectionException("no reply in time");
            }
        }
        if (own.leads()) {
            yielder.letOthersRun(lastBatch);
            sendWithOthers(own, this::passMainLaneOn);
        }
        return own.result();
    }

    /** How long a thread sleeps before it checks for a slow batch, in ns. */
    private long patience(QueuedCall own) {
        long slow = Math.max(SLOW_NANOS, SLOW_TIMES * usualNanos);
        return Math.min(queue.peek() == own ? slow : FOLLOWER_FACTOR * slow, timeout.toNanos() / 4);
    }

    /** Sends a command over a connection of its own. */
    static <T> T executeAlone(Supplier<BorrowedConnection> connections, CommandObject<T> command) {
        try (BorrowedConnection borrowed = connections.get()) {
            return borrowed.withTimeoutOf(command, () -> executeOn(borrowed.connection(), AwaitedCall.unwrap(command)));
        }
    }

    private static <T> T executeOn(Connection connection, CommandObject<T> command) {
        try {
            return connection.executeCommand(command);
        } catch (JedisNoScriptException e) {
            if (command instanceof ScriptCall script) {
                return command.getBuilder().build(connection.executeCommand(script.bySource()));
            }
            throw e;
        }
    }

    private void sendWithOthers(QueuedCall own, Runnable release) {
        List<QueuedCall> calls = new ArrayList<>();
        calls.add(own);
        QueuedCall next = queue.poll();
        while (next != null) {
            if (next.take()) {
                calls.add(next);
            }
            next = calls.size() < MAX_CALLS ? queue.poll() : null;
        }
        lastBatch = calls.size();
        long started = System.nanoTime();
        Batch batch = new Batch(calls, bySlot);
        try {
            if (calls.size() > 1) {
                PlatformThreads.run(() -> exchange(batch));
            } else {
                exchange(batch);
            }
        } catch (RuntimeException e) {
            batch.fail(e);
        } finally {
            long before = usualNanos;
            usualNanos = before + (System.nanoTime() - started - before) / 8;
            calls.forEach(QueuedCall::wake);
            // Last, so that the next calls of these threads join the next batch: small batches cost twice as much per
            // call.
            release.run();
        }
    }

    private void exchange(Batch batch) {
        try (BorrowedConnection borrowed = connections.get()) {
            batch.exchange(borrowed.connection(), batch.timeout(timeout), () -> {});
        }
    }

    private static boolean take(AtomicInteger lanes) {
        int free = lanes.get();
        while (free > 0) {
            if (lanes.compareAndSet(free, free - 1)) {
                return true;
            }
            free = lanes.get();
        }
        return false;
    }

    /** Frees the main lane for threads that are awake, or passes it to the first one that sleeps. */
    private void passMainLaneOn() {
        do {
            mainLane.incrementAndGet();
            QueuedCall first = queue.peek();
            while (first != null && !first.isQueued()) {
                queue.remove(first);
                first = queue.peek();
            }
            if (first == null || !first.isAsleep()) {
                return;
            }
        } while (take(mainLane) && !letOneLead());
    }

    private boolean letOneLead() {
        QueuedCall next = queue.poll();
        while (next != null && !next.lead()) {
            next = queue.poll();
        }
        return next != null;
    }
}
