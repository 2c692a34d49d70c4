package io.redtier.runtime.redis;

import io.redtier.runtime.redis.flow.Backoff;
import io.redtier.runtime.redis.flow.Transfer;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Cause;
import io.redtier.runtime.redis.health.NodeHealth;
import io.redtier.runtime.redis.reconnect.Outage;
import io.redtier.runtime.redis.reconnect.OutageLog;
import io.redtier.runtime.redis.reconnect.ReconnectState;
import io.redtier.runtime.redis.reconnect.ReconnectState.Action;
import io.redtier.runtime.redis.reconnect.ReconnectState.Doubt;
import io.redtier.runtime.redis.reconnect.ReconnectState.Schedule;
import io.redtier.runtime.redis.reconnect.ReconnectState.Step;
import io.redtier.runtime.thread.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.HostAndPort;

/**
 * Keeps the client of a Redis cluster working: reports events to a {@link ReconnectState}, and executes its actions in the background.
 * Until there is a new client, the old client stays, since it may recover. Thread-safe.
 */
final class ClientSupervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientSupervisor.class);
    private static final long INTERVAL_MILLIS = 500;
    /** Failed calls wait for the next attempt, so it comes sooner than the next periodic check. */
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(200);

    private final String cluster;
    private final Supplier<Client> factory;
    private final NodeHealth health;
    private final Subscriptions subscriptions;
    private final OutageLog log;
    private final Supplier<Map<String, String>> failedPrimaries;
    private final ScheduledExecutorService worker;
    /** Also the lock for its events, and for writes of {@link #repair}. */
    private final ReconnectState state =
            new ReconnectState(earlier -> Backoff.pause(earlier, LONGEST_PAUSE), System.nanoTime());

    private volatile Client client;
    private volatile Primaries primaries;
    private volatile String lastError = "no response yet";
    private volatile CompletableFuture<Void> repair = CompletableFuture.completedFuture(null);

    /**
     * @param factory         makes a client; may throw and may block for a while
     * @param failedPrimaries returns the reason for each unusable primary in Cluster mode, for the log
     */
    ClientSupervisor(
            String cluster,
            Function<OutageLog, Client> factory,
            NodeHealth health,
            Subscriptions subscriptions,
            Supplier<Map<String, String>> failedPrimaries) {
        this.cluster = cluster;
        this.log = new OutageLog("Redis cluster " + cluster, System::nanoTime);
        this.factory = () -> factory.apply(log);
        this.health = health;
        this.subscriptions = subscriptions;
        this.failedPrimaries = failedPrimaries;
        this.worker = Executors.newSingleThreadScheduledExecutor(
                task -> DaemonThreads.create(task, "redtier-connect-" + cluster));
        report(() -> state.suspected(Doubt.FAILURE));
        Future<?> unused =
                worker.scheduleWithFixedDelay(this::check, INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns how the last attempt to connect has failed, or null if it has not. */
    Outage outage() {
        return state.outage();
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
        return worker.isShutdown();
    }

    boolean isConnected() {
        return client != null;
    }

    /** Returns whether there is a client, and no attempt to replace it is due or has failed. */
    boolean isTrusted() {
        return client != null && state.isTrusted();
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
        Failure failure = Failure.of(cause);
        Doubt doubt = failure.isSilence() ? Doubt.SILENCE : Doubt.FAILURE;
        if (failure.cause() == Cause.WRITES_PAUSED) {
            // During a known pause, the periodic check is often enough.
            doubted(doubt);
        } else {
            report(() -> state.suspected(doubt));
        }
    }

    /** Has the sentinels asked if a subscription on the primary was closed, so that it does not return to a former primary. */
    void subscriptionLost(HostAndPort node) {
        Client current = client;
        if (current.hasSentinels() && current.primaries().isPrimary(node)) {
            report(() -> state.suspected(Doubt.SILENCE));
        }
    }

    /** Waits until the current attempt to connect has ended, even if the thread is interrupted. */
    void awaitRepair(Duration patience) {
        repair.copy()
                .completeOnTimeout(null, patience.toNanos(), TimeUnit.NANOSECONDS)
                .join();
    }

    private void doubted(Doubt reason) {
        synchronized (state) {
            state.doubted(reason);
        }
    }

    private void report(Supplier<List<Action>> event) {
        List<Action> actions;
        synchronized (state) {
            actions = event.get();
        }
        actions.forEach(this::execute);
    }

    /** Only {@link Schedule} runs outside the worker. */
    private void execute(Action action) {
        if (action instanceof Schedule schedule) {
            schedule(schedule.at());
            return;
        }
        switch ((Step) action) {
            case CONNECT -> attempt(Reconnect::connect);
            case VERIFY -> attempt(reconnect -> reconnect.keepOrConnect(client));
            case FOLLOW_SENTINELS -> {
                client = client.moved();
                LOG.info(
                        "the primary of Redis cluster {} is now {}",
                        cluster,
                        primaries.entrance().get());
            }
            case RESET_HEALTH -> health.reset();
            case END_SUBSCRIPTIONS -> subscriptions.disconnect(node -> true);
            case END_SILENT_SUBSCRIPTIONS -> subscriptions.ping(node -> true).disconnectSilent();
            case END_SUBSCRIPTIONS_ON_FAILED_NODES -> subscriptions.leaveFailedNodes(primaries);
        }
    }

    private void schedule(long at) {
        synchronized (state) {
            if (!repair.isDone()) {
                return;
            }
            CompletableFuture<Void> started = new CompletableFuture<>();
            try {
                Future<?> unused = worker.schedule(() -> repair(started), at - System.nanoTime(), TimeUnit.NANOSECONDS);
                repair = started;
            } catch (RejectedExecutionException e) {
                LOG.debug("the client for Redis cluster {} was closed in the meantime", cluster);
            }
        }
    }

    private void repair(CompletableFuture<Void> started) {
        try {
            reportMove();
            report(state::attemptDue);
        } catch (RuntimeException | Error e) {
            doubted(Doubt.FAILURE);
        } finally {
            // Otherwise no other attempt would start after an OutOfMemoryError.
            started.complete(null);
        }
    }

    private void check() {
        try {
            if (!health.isClosed()) {
                doubted(Doubt.SILENCE);
            }
            Transfer.abortOverdue(Duration.ofMillis(INTERVAL_MILLIS));
            reportMove();
            report(state::checked);
            Map<String, String> failed = failedPrimaries.get();
            if (failed.isEmpty()) {
                log.part("a shard").recovered();
            } else {
                log.part("a shard").failed(failed.toString());
            }
        } catch (RuntimeException | Error e) {
            // Such as a temporary lack of memory. An exception would end the periodic checks.
            doubted(Doubt.FAILURE);
        }
    }

    private void reportMove() {
        if (client != null && client.hasMoved()) {
            report(state::moved);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void attempt(Function<Reconnect, Client> method) {
        Reconnect reconnect = new Reconnect(factory, subscriptions);
        try {
            Client working = method.apply(reconnect);
            if (working == client) {
                report(() -> state.kept(System.nanoTime()));
                log.recovered();
            } else {
                install(working);
            }
        } catch (RuntimeException | Error e) {
            lastError = String.valueOf(e.getMessage());
            health.probeFailed();
            Primaries located = reconnect.located();
            primaries = located == null ? primaries : located;
            report(() -> state.failed(located != null, Failure.reason(e), System.nanoTime()));
            LOG.debug("cannot connect to Redis cluster {}", cluster, e);
            if (!isClosed()) {
                log.failed(e);
            }
        }
    }

    private void install(Client fresh) {
        Client old = client;
        try {
            // Under the lock, so that the event discards no failure of the new client.
            report(() -> {
                primaries = fresh.primaries();
                client = fresh;
                return state.replaced(System.nanoTime());
            });
        } finally {
            Reconnect.closeQuietly(old);
            Reconnect.closeQuietly(isClosed() ? fresh : null);
        }
        log.recovered();
        if (old != null) {
            log.reconnected();
        }
    }

    @Override
    public void close() {
        worker.shutdownNow();
        Reconnect.closeQuietly(client);
    }
}
