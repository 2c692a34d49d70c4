package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.redis.flow.ProcessPause;
import io.redtier.runtime.redis.flow.RoundTripTime;
import io.redtier.runtime.redis.flow.Transfer;
import io.redtier.runtime.redis.health.CallFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Pipelines calls of many threads to one server over few connections. A call that finds a free connection and no queue
 * is sent at once, by itself. Calls that arrive while all connections are busy queue up, and one of their threads
 * sends them together: no call waits for others to arrive, and no thread sends more than the batch of its own call.
 * With many callers, a thread yields before it sends a batch and before it parks: see {@link YieldBeforePark}.
 *
 * <p>One connection, the main lane, is passed from batch to batch, so that batches grow with the load. Some more, the
 * side lanes, are for calls without a queue and for calls that wait behind a slow batch.
 *
 * <p>Across a network, the thread with the main lane moves its batch to a side lane, and passes the main lane on before it sends.
 * Batches then leave at even intervals, so that a call waits for a fraction of a round trip. Thread-safe.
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

    /** Across a network, a call then waits for an eighth of a round trip. Each batch in flight takes a connection. */
    private static final int BATCHES_PER_ROUND_TRIP = 8;

    private final Sender sender;
    private final Duration timeout;
    private final boolean hasSideLanes;
    private final AtomicInteger sharedLanes;
    private final AtomicInteger mainLane = new AtomicInteger(1);
    private final AtomicInteger sideLanes;
    private final Queue<QueuedCall> queue = new ConcurrentLinkedQueue<>();
    private final YieldBeforePark yielder = new YieldBeforePark();
    /** Calls of the last batch of the main lane; 1 after a call by itself. */
    private volatile int lastBatch = 1;
    /** Moving average of the duration of a batch. Lost updates do no harm. */
    private volatile long usualNanos;

    /** When the last batch left for a distant server. */
    private volatile long lastSent = System.nanoTime();

    /** @param sharedLanes further side lanes to a distant server, which other dispatchers use too */
    Dispatcher(Sender sender, int maxConnections, AtomicInteger sharedLanes) {
        this.sender = sender;
        this.timeout = sender.timeout();
        this.sharedLanes = sharedLanes;
        // One connection is the main lane, and one subscribes to policies.
        this.sideLanes = new AtomicInteger(Math.min(MAX_SIDE_LANES, maxConnections - 2));
        this.hasSideLanes = sideLanes.get() > 0;
    }

    Sender sender() {
        return sender;
    }

    /** Sends a command of an expected size, by itself or in a batch, and waits for its reply. */
    <T> T execute(CommandObject<T> command, long bytes) {
        if (gap() > 0) {
            QueuedCall own = new QueuedCall(command, bytes);
            queue.add(own);
            return command.getBuilder().build(await(own));
        }
        if (queue.isEmpty()) {
            if (take(mainLane)) {
                return onMainLane(command, bytes);
            }
            // With many callers it is soon in a batch, which is cheaper than its own round trip.
            if (lastBatch == 1 && take(sideLanes)) {
                try {
                    return sendAlone(command, bytes);
                } finally {
                    sideLanes.incrementAndGet();
                }
            }
        }
        return command.getBuilder().build(executeQueued(new QueuedCall(command, bytes)));
    }

    private <T> T onMainLane(CommandObject<T> command, long bytes) {
        if (lastBatch > 1 && yielder.letOthersRun(lastBatch) && !queue.isEmpty()) {
            QueuedCall own = new QueuedCall(command, bytes);
            own.take();
            sendWithOthers(own, this::passMainLaneOn);
            return command.getBuilder().build(own.result());
        }
        lastBatch = 1;
        try {
            return sendAlone(command, bytes);
        } finally {
            passMainLaneOn();
        }
    }

    private @Nullable Object executeQueued(QueuedCall own) {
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
        return await(own);
    }

    private @Nullable Object await(QueuedCall own) {
        own.sleep();
        if (take(mainLane)) {
            // The lane became free before this thread was seen to sleep.
            passMainLaneOn();
        }
        long now = System.nanoTime();
        long turn = now + sender.maxWait();
        long end = turn
                + 2 * Transfer.MAX_TIMEOUTS * timeout.toNanos()
                + own.timeout(timeout).toNanos();
        for (long due = now + patience(own); !own.await(due); due = now + patience(own)) {
            if (own.isQueued() && take(sideLanes)) {
                if (own.take()) {
                    sendWithOthers(own, sideLanes::incrementAndGet);
                    return own.result();
                }
                sideLanes.incrementAndGet();
            }
            now = System.nanoTime();
            long pause = ProcessPause.between(due, now);
            turn += pause;
            end += pause;
            if (now - turn >= 0 && own.giveUp()) {
                throw CallFailedException.noFreeConnection();
            }
            if (now - end >= 0 && own.isTaken()) {
                // The sender should have timed out; if it hangs, its callers must not.
                throw new JedisConnectionException("no reply in time");
            }
        }
        if (own.leads()) {
            lead(own);
        }
        return own.result();
    }

    /** Returns the time between batches in ns, or 0 if the main lane waits for its replies. */
    private long gap() {
        return hasSideLanes ? sender.roundTrip().gap(BATCHES_PER_ROUND_TRIP) : 0;
    }

    private void lead(QueuedCall own) {
        long gap = gap();
        if (gap == 0) {
            yielder.letOthersRun(lastBatch);
        }
        AtomicInteger lane = gap == 0 ? null : awaitSideLane(gap);
        if (lane == null) {
            sendWithOthers(own, this::passMainLaneOn);
            return;
        }
        lastSent = System.nanoTime();
        List<QueuedCall> calls = collect(own);
        passMainLaneOn();
        send(calls, lane::incrementAndGet);
    }

    /** Waits until the next batch is due, and takes a side lane. Returns null if none is free within a round trip. */
    private @Nullable AtomicInteger awaitSideLane(long gap) {
        long due = lastSent + gap;
        for (int i = 0; i < BATCHES_PER_ROUND_TRIP; i++) {
            RoundTripTime.sleepUntil(due);
            if (take(sideLanes)) {
                return sideLanes;
            }
            if (take(sharedLanes)) {
                return sharedLanes;
            }
            due = System.nanoTime() + gap;
        }
        return null;
    }

    /** How long a thread sleeps before it checks for a slow batch, in ns. */
    private long patience(QueuedCall own) {
        long slow = Math.max(SLOW_NANOS, SLOW_TIMES * usualNanos);
        return Math.min(queue.peek() == own ? slow : FOLLOWER_FACTOR * slow, timeout.toNanos() / 4);
    }

    private <T> T sendAlone(CommandObject<T> command, long bytes) {
        long started = System.nanoTime();
        try {
            return sender.sendAlone(command, bytes);
        } catch (JedisException e) {
            if (!(e instanceof JedisDataException)) {
                failWaiting(started);
            }
            throw e;
        }
    }

    private void sendWithOthers(QueuedCall own, Runnable release) {
        send(collect(own), release);
    }

    private List<QueuedCall> collect(QueuedCall own) {
        List<QueuedCall> calls = new ArrayList<>();
        calls.add(own);
        long room = (sender.large() ? CallSizes.LARGE_BATCH : CallSizes.SMALL_BATCH) - own.bytes();
        // The next call is probably as large as the last call.
        while (calls.size() < MAX_CALLS && room >= calls.get(calls.size() - 1).bytes()) {
            QueuedCall next = queue.poll();
            if (next == null) {
                break;
            }
            if (next.take()) {
                calls.add(next);
                room -= next.bytes();
            }
        }
        lastBatch = calls.size();
        return calls;
    }

    private void send(List<QueuedCall> calls, Runnable release) {
        long started = System.nanoTime();
        try {
            if (!sender.send(calls)) {
                failWaiting(started);
            }
        } finally {
            long before = usualNanos;
            usualNanos = before + (System.nanoTime() - started - before) / 8;
            calls.forEach(QueuedCall::wake);
            // Last, so that the next calls of these threads join the next batch: small batches cost twice as much per
            // call.
            release.run();
        }
    }

    /** Fails the calls that have waited long behind a round trip that has timed out, so that timeouts do not add up. */
    private void failWaiting(long started) {
        long now = System.nanoTime();
        if (now - started < timeout.toNanos() / 4) {
            return;
        }
        for (QueuedCall call : queue) {
            if (call.slept(now) >= timeout.toNanos() / 4 && call.take()) {
                call.failed(CallFailedException.noFreeConnection());
                call.wake();
            }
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
