package io.redtier.runtime.redis;

import io.redtier.runtime.redis.flow.Backoff;
import io.redtier.runtime.redis.flow.Transfer;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Cause;
import io.redtier.runtime.redis.health.NodeHealth;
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
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.HostAndPort;

/**
 * Keeps the client of a Redis cluster working. After a failed call or a failover, a {@link Reconnect} runs in the background. Until it
 * has a new client, the old client stays, since it may recover. Thread-safe.
 */
final class ClientSupervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientSupervisor.class);
    private static final long INTERVAL_MILLIS = 500;
    /** Failed calls wait for the next attempt, so it comes sooner than the next periodic check. */
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(200);
    /** A series of attempts ends after more periodic checks than this without one. Elapsed time would also end it when the JVM stalls. */
    private static final int QUIET_CHECKS = 4;

    /** The reason for an attempt. A later constant includes the earlier ones. */
    private enum Doubt {
        NONE,
        /** The primary may be paused, busy or gone. */
        SILENCE,
        /** The client needs to be replaced. */
        FAILURE
    }

    private final String cluster;
    private final Supplier<Client> factory;
    private final NodeHealth health;
    private final Subscriptions subscriptions;
    private final ScheduledExecutorService worker;
    private final Object monitor = new Object();

    private volatile Client client;
    private volatile Primaries primaries;
    /** Written under the monitor. */
    private volatile Doubt doubt = Doubt.FAILURE;

    private volatile String lastError = "no response yet";
    private volatile Outage outage;
    private volatile boolean closed;
    private CompletableFuture<Void> repair = CompletableFuture.completedFuture(null);
    private volatile long nextAttempt = System.nanoTime();
    private long attempts;
    private long quietChecks;
    /** Whether the last successful attempt has kept the client, and attempts have followed each other since. */
    private boolean kept;

    /** @param factory makes a client; may throw and may block for a while */
    ClientSupervisor(String cluster, Supplier<Client> factory, NodeHealth health, Subscriptions subscriptions) {
        this.cluster = cluster;
        this.factory = factory;
        this.health = health;
        this.subscriptions = subscriptions;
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
    Client client(Duration patience) {
        if (client == null && !patience.isZero()) {
            awaitRepair(patience);
        }
        return client;
    }

    /** Returns the primaries that were located last, even if they did not answer; null before that. */
    Primaries primaries() {
        return primaries;
    }

    boolean isClosed() {
        return closed;
    }

    boolean isConnected() {
        return client != null;
    }

    /** Returns whether there is a client, and no attempt to replace it is due or has failed. */
    boolean isTrusted() {
        return client != null && doubt == Doubt.NONE && outage == null;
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
        raise(Failure.of(cause).isSilence() ? Doubt.SILENCE : Doubt.FAILURE);
        // During a known pause, the periodic check is often enough.
        if (Failure.of(cause).cause() != Cause.WRITES_PAUSED) {
            startRepair();
        }
    }

    /** Has the sentinels asked if a subscription on the primary was closed, so that it does not return to a former primary. */
    void subscriptionLost(HostAndPort node) {
        Client current = client;
        if (current.hasSentinels() && current.primaries().isPrimary(node)) {
            raise(Doubt.SILENCE);
            startRepair();
        }
    }

    private void raise(Doubt reason) {
        synchronized (monitor) {
            doubt = reason.compareTo(doubt) > 0 ? reason : doubt;
        }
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
            long wait = Math.max(0, nextAttempt - System.nanoTime());
            try {
                Future<?> unused = worker.schedule(
                        () -> {
                            try {
                                attempt();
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
            if (!health.isClosed()) {
                raise(Doubt.SILENCE);
            }
            Transfer.abortOverdue(Duration.ofMillis(INTERVAL_MILLIS));
            followSentinels();
            subscriptions.leaveFailedNodes(primaries);
            if (doubt != Doubt.NONE) {
                startRepair();
            } else {
                quietChecks++;
            }
        } catch (RuntimeException | Error e) {
            // Such as a temporary lack of memory. An exception would end the periodic checks.
            raise(Doubt.FAILURE);
        }
    }

    /** Keeps the client that Jedis has moved in a switchover. After an outage, hanging calls may still occupy its connections. */
    private void followSentinels() {
        if (client != null && outage == null && client.hasMoved()) {
            takeDoubt();
            client = client.moved();
            health.reset();
            subscriptions.leaveFailedNodes(primaries);
        }
    }

    private Doubt takeDoubt() {
        synchronized (monitor) {
            Doubt reason = doubt;
            doubt = Doubt.NONE;
            return reason;
        }
    }

    /** Runs on the worker only. */
    @SuppressWarnings("ReferenceEquality")
    private void attempt() {
        followSentinels();
        Doubt reason = takeDoubt();
        if (reason == Doubt.NONE || closed) {
            return;
        }
        attempts = quietChecks > QUIET_CHECKS ? 0 : attempts;
        quietChecks = 0;
        kept &= attempts > 0;
        Reconnect reconnect = new Reconnect(factory, subscriptions);
        try {
            Client working = reason == Doubt.SILENCE ? reconnect.keepOrConnect(client) : reconnect.connect();
            outage = null;
            kept = working == client;
            if (kept) {
                health.reset();
            } else {
                install(working);
            }
        } catch (RuntimeException | Error e) {
            // The next attempt may succeed: no exception may end this task.
            raise(Doubt.FAILURE);
            lastError = String.valueOf(e.getMessage());
            health.probeFailed();
            Primaries located = reconnect.located();
            primaries = located == null ? primaries : located;
            outage =
                    new Outage(located != null, Failure.reason(e), outage == null ? System.nanoTime() : outage.since());
            LOG.debug("cannot connect to Redis cluster {}", cluster, e);
            // Silence after a pause suggests a switchover. If Redis only hangs, near caches keep protecting the origin.
            if (kept) {
                subscriptions.ping(node -> true).disconnectSilent();
            }
        } finally {
            nextAttempt =
                    System.nanoTime() + Backoff.pause(attempts++, LONGEST_PAUSE).toNanos();
        }
    }

    private void install(Client fresh) {
        Client old = client;
        // The failures that were reported during the attempt are those of the old client.
        takeDoubt();
        primaries = fresh.primaries();
        client = fresh;
        if (closed) {
            Reconnect.closeQuietly(fresh);
        }
        health.reset();
        Reconnect.closeQuietly(old);
        subscriptions.disconnect(node -> true);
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
        Reconnect.closeQuietly(client);
    }
}
