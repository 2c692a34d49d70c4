package io.redtier.runtime.redis;

import io.redtier.runtime.redis.flow.Transfer;
import io.redtier.runtime.thread.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.UnifiedJedis;

/**
 * Reconnects to a Redis cluster. After a failed call or a failover, the client is replaced in the background by a new
 * one that has answered a PING; in Sentinel mode the sentinels are asked for the primary again. Until then the old
 * client stays, since it may recover. Thread-safe.
 */
final class ClientSupervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientSupervisor.class);
    private static final long INTERVAL_MILLIS = 500;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final String cluster;
    private final Supplier<UnifiedJedis> factory;
    private final BooleanSupplier healthy;
    private final Runnable replaced;
    private final Runnable periodic;
    private final ScheduledExecutorService worker;
    private final Object monitor = new Object();

    private volatile UnifiedJedis client;
    private volatile boolean suspected = true;
    private volatile String lastError = "no response yet";
    private volatile Outage outage;
    private volatile boolean closed;
    private CompletableFuture<Void> repair = CompletableFuture.completedFuture(null);
    private long lastAttempt = System.nanoTime() - PAUSE_NANOS;

    /**
     * @param factory  makes a client; may throw and may block for a while
     * @param healthy  whether calls go well
     * @param replaced called after a new client has been put in place
     * @param periodic called twice a second
     */
    ClientSupervisor(
            String cluster,
            Supplier<UnifiedJedis> factory,
            BooleanSupplier healthy,
            Runnable replaced,
            Runnable periodic) {
        this.cluster = cluster;
        this.factory = factory;
        this.healthy = healthy;
        this.replaced = replaced;
        this.periodic = periodic;
        this.worker = Executors.newSingleThreadScheduledExecutor(
                task -> DaemonThreads.create(task, "redtier-connect-" + cluster));
        startRepair();
        Future<?> unused =
                worker.scheduleWithFixedDelay(this::check, INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * A failed attempt to connect.
     *
     * @param located whether the endpoints have named the primaries
     * @param reason  see {@link Failure#reason}
     * @param since   {@link System#nanoTime} of the first of the consecutive failures
     */
    record Outage(boolean located, String reason, long since) {}

    /** Returns how the last attempt to connect has failed, or null if it has not. */
    Outage outage() {
        return outage;
    }

    /** The current client, or null if none has connected within the given time. */
    UnifiedJedis client(Duration patience) {
        if (client == null && !patience.isZero()) {
            awaitRepair(patience);
        }
        return client;
    }

    boolean isClosed() {
        return closed;
    }

    boolean isConnected() {
        return client != null;
    }

    /** Returns whether there is a client, and no attempt to replace it is due or has failed. */
    boolean isTrusted() {
        return client != null && !suspected && outage == null;
    }

    String lastError() {
        return lastError;
    }

    /** Triggers a reconnect: the client may be connected to the wrong node, or to none. */
    void suspect(RuntimeException cause) {
        if (client != null) {
            // Without a client the cause only repeats why the last attempt failed.
            lastError = String.valueOf(cause.getMessage());
        }
        suspected = true;
        startRepair();
    }

    /** Waits until the current attempt to connect has ended, even if the thread is interrupted. */
    void awaitRepair(Duration patience) {
        CompletableFuture<Void> running;
        synchronized (monitor) {
            running = repair;
        }
        long end = System.nanoTime() + patience.toNanos();
        boolean interrupted = false;
        for (boolean ended = false; !ended; ) {
            try {
                running.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
                ended = true;
            } catch (TimeoutException e) {
                LOG.debug("still connecting to Redis cluster {}", cluster);
                ended = true;
            } catch (InterruptedException e) {
                // Else the call would fail at once, as if Redis were down.
                interrupted = true;
            } catch (ExecutionException e) {
                throw new IllegalStateException("unexpected error in a connection attempt", e);
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void startRepair() {
        synchronized (monitor) {
            if (closed || !repair.isDone()) {
                return;
            }
            CompletableFuture<Void> started = new CompletableFuture<>();
            long wait = Math.max(0, lastAttempt + PAUSE_NANOS - System.nanoTime());
            try {
                Future<?> unused = worker.schedule(
                        () -> {
                            try {
                                replaceIfSuspected();
                            } finally {
                                // Otherwise no other attempt would start after an OutOfMemoryError.
                                started.complete(null);
                            }
                        },
                        wait,
                        TimeUnit.NANOSECONDS);
                repair = started;
            } catch (RejectedExecutionException e) {
                LOG.debug("the client for Redis cluster {} was closed in the meantime", cluster);
            }
        }
    }

    private void check() {
        try {
            if (!healthy.getAsBoolean()) {
                suspected = true;
            }
            Transfer.abortOverdue(Duration.ofMillis(INTERVAL_MILLIS));
            periodic.run();
            replaceIfSuspected();
        } catch (RuntimeException | Error e) {
            // Such as a temporary lack of memory. An exception would end the periodic checks.
            suspected = true;
        }
    }

    /** Runs on the worker only. */
    private void replaceIfSuspected() {
        if (!suspected || closed) {
            return;
        }
        suspected = false;
        UnifiedJedis fresh = null;
        try {
            fresh = factory.get();
            fresh.ping();
            outage = null;
            install(fresh);
        } catch (RuntimeException | Error e) {
            // The next attempt may succeed: no exception may end this task.
            suspected = true;
            lastError = String.valueOf(e.getMessage());
            outage = new Outage(fresh != null, Failure.reason(e), outage == null ? System.nanoTime() : outage.since());
            LOG.debug("cannot connect to Redis cluster {}", cluster, e);
            closeQuietly(fresh);
        } finally {
            synchronized (monitor) {
                lastAttempt = System.nanoTime();
            }
        }
    }

    private void install(UnifiedJedis fresh) {
        UnifiedJedis old = client;
        client = fresh;
        if (closed) {
            closeQuietly(fresh);
        }
        closeQuietly(old);
        replaced.run();
        if (old != null) {
            LOG.info("reconnected to Redis cluster {}", cluster);
        }
    }

    @Override
    public void close() {
        synchronized (monitor) {
            closed = true;
        }
        worker.shutdownNow();
        closeQuietly(client);
    }

    private void closeQuietly(UnifiedJedis unused) {
        if (unused == null) {
            return;
        }
        try {
            unused.close();
        } catch (RuntimeException e) {
            LOG.debug("a connection to Redis cluster {} did not close cleanly", cluster, e);
        }
    }
}
