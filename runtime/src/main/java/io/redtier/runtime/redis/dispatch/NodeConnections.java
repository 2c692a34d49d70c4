package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.redis.flow.PoolGate;
import io.redtier.runtime.redis.flow.Transfer;
import io.redtier.runtime.redis.health.CallFailedException;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Lends the connections of one node, so that large transfers leave some to small calls. A silent node fails the calls that hold the
 * connections. Until that happens, the node is only busy, and borrowers keep waiting. Thread-safe.
 */
final class NodeConnections {
    private final ConnectionSettings settings;
    private final long timeoutNanos;
    private final WriteConnections writes;
    /** Large reads and large writes each get at most three eighths of the connections, so small calls find one. */
    private final Semaphore largeReads;

    private final Semaphore largeWrites;
    /** Any read can be large, so reads and large writes together leave an eighth of the connections to small writes. */
    private final Semaphore unreserved;
    /** Null if small calls never wait in order to save a connection. */
    private final @Nullable PoolGate gate;

    private final Set<Connection> discarded = ConcurrentHashMap.newKeySet();
    private volatile long lastTimeout = System.nanoTime();
    /** Paused writes time out too, which must not fail the reads that wait for other reads. */
    private volatile long lastReadTimeout = lastTimeout;

    NodeConnections(Supplier<Connection> pool, ConnectionSettings settings, boolean bySlot) {
        this.settings = settings;
        this.timeoutNanos = settings.commandTimeout().toNanos();
        this.writes = new WriteConnections(pool, settings, bySlot, this::awaitConnection);
        int reserved = settings.sharing() ? settings.maxConnections() / 8 : 0;
        this.unreserved = new Semaphore(settings.maxConnections() - reserved);
        boolean gated = settings.sharing() && settings.maxConnections() > PoolGate.LOWEST_LIMIT;
        this.gate = gated ? new PoolGate(settings.commandTimeout()) : null;
        int share = Math.max(1, settings.maxConnections() * 3 / 8);
        this.largeReads = new Semaphore(share, true);
        this.largeWrites = new Semaphore(share, true);
    }

    WriteConnections writes() {
        return writes;
    }

    /** Borrows a connection for a round trip that this many calls wait for. */
    BorrowedConnection borrow(Traffic traffic, boolean large, int calls) {
        if (traffic != Traffic.READ) {
            // Before the gate, where waiting writes would raise the limit.
            writes.pause().await();
        }
        if (large) {
            return borrowLarge(traffic);
        }
        if (gate == null) {
            return borrowSmall(traffic);
        }
        boolean read = traffic == Traffic.READ;
        gate.enter(read, calls);
        try {
            return borrowSmall(traffic).afterReturn(() -> gate.leave(read));
        } catch (RuntimeException | Error e) {
            gate.leave(read);
            throw e;
        }
    }

    private BorrowedConnection borrowSmall(Traffic traffic) {
        return traffic == Traffic.READ ? borrowUnreserved(traffic) : borrow(traffic);
    }

    private BorrowedConnection borrowLarge(Traffic traffic) {
        Semaphore permits = traffic == Traffic.READ ? largeReads : largeWrites;
        long since = System.nanoTime();
        WriteConnections.acquire(permits, Transfer.MAX_TIMEOUTS * timeoutNanos);
        try {
            if ((traffic == Traffic.READ ? lastReadTimeout : lastTimeout) - since > 0) {
                throw CallFailedException.noFreeConnection();
            }
            return borrowUnreserved(traffic).afterReturn(permits::release);
        } catch (RuntimeException | Error e) {
            permits.release();
            throw e;
        }
    }

    private BorrowedConnection borrowUnreserved(Traffic traffic) {
        awaitConnection(unreserved);
        try {
            return borrow(traffic).afterReturn(unreserved::release);
        } catch (RuntimeException | Error e) {
            unreserved.release();
            throw e;
        }
    }

    private BorrowedConnection borrow(Traffic traffic) {
        long since = System.nanoTime();
        try {
            BorrowedConnection borrowed =
                    switch (traffic) {
                        case READ -> writes.borrowForRead();
                        case WRITE -> writes.borrow();
                        case AWAITED -> writes.borrowChecked();
                    };
            return borrowed.afterReturn(() -> {
                if (borrowed.connection().isBroken() && !discarded.remove(borrowed.connection())) {
                    failed(traffic, since);
                }
            });
        } catch (JedisException e) {
            failed(traffic, since);
            throw e;
        }
    }

    /** Notes that the borrower has broken a connection deliberately. */
    void discard(BorrowedConnection borrowed) {
        discarded.add(borrowed.connection());
    }

    private void failed(Traffic traffic, long since) {
        long now = System.nanoTime();
        if (now - since >= timeoutNanos / 4) {
            lastTimeout = now;
            if (traffic == Traffic.READ) {
                lastReadTimeout = now;
            } else if (now - since >= timeoutNanos / 2 && settings.maxConnections() > 1) {
                // Reads need a connection besides that of the probe.
                writes.pause().suspect();
            }
        }
    }

    private void awaitConnection(Semaphore free) {
        if (free.tryAcquire()) {
            return;
        }
        long since = System.nanoTime();
        // Unlike the time, the number of attempts does not grow while the process is paused.
        for (int attempt = 1; ; attempt++) {
            try {
                WriteConnections.acquire(free, timeoutNanos / 2);
                return;
            } catch (JedisException e) {
                // A paused write can hold a single connection without timing out.
                boolean waits = settings.sharing() && settings.maxConnections() > 1;
                if (!waits || lastTimeout - since > 0 || attempt >= 2 * Transfer.MAX_TIMEOUTS) {
                    throw e;
                }
            }
        }
    }
}
