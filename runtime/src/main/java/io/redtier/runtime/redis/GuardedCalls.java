package io.redtier.runtime.redis;

import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.health.CallFailedException;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Cause;
import io.redtier.runtime.redis.health.Failure.Delivery;
import io.redtier.runtime.redis.health.NodeHealth;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.time.Duration;
import java.util.function.Function;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Makes calls to one Redis cluster behind a circuit breaker, with retries within one command timeout, and reports failures to the
 * {@link ClientSupervisor}. Thread-safe.
 */
final class GuardedCalls {
    private final String cluster;
    private final ConnectionSettings settings;
    private final MeterRegistry meters;
    private final NodeHealth health;
    private final ClientSupervisor supervisor;

    GuardedCalls(
            String cluster,
            ConnectionSettings settings,
            MeterRegistry meters,
            NodeHealth health,
            ClientSupervisor supervisor) {
        this.cluster = cluster;
        this.settings = settings;
        this.meters = meters;
        this.health = health;
        this.supervisor = supervisor;
    }

    /** Makes a call, without waiting through an outage. */
    <T> T call(Function<UnifiedJedis, T> command, Repeat repeat) {
        if (!health.permits(repeat.reads())) {
            throw unavailable("calls are suspended after failures: " + supervisor.lastError(), null);
        }
        long started = System.nanoTime();
        Client client = supervisor.client(settings.commandTimeout());
        if (client == null) {
            String message = "not connected: " + supervisor.lastError();
            Failure failure = new CallFailedException(Delivery.NOT_SENT, Cause.CONNECTION_LOST, message).failure();
            failed(failure, started, repeat.reads());
            throw unavailable(failure);
        }
        boolean last = false;
        while (true) {
            Failure failure;
            try {
                T reply = command.apply(client.jedis());
                health.succeeded(started);
                return reply;
            } catch (JedisException | IllegalStateException e) {
                failure = Failure.of(e);
            } catch (RuntimeException | Error e) {
                // Caused by the caller, such as an argument out of range.
                health.abstained();
                throw e;
            }
            Client next = clientForRetry(client, failure, repeat, started, last);
            // A switchover can close the connections of the new client too.
            last = !repeat.reads() || client.equals(next);
            client = next;
        }
    }

    /** Returns the client for the next attempt. If there is to be none, records the failure and throws it. */
    private Client clientForRetry(Client used, Failure failure, Repeat repeat, long started, boolean last) {
        boolean ofCaller = failure.cause() == Cause.CALLER;
        // The failure of a replaced client says nothing about its successor.
        boolean replaced = !used.equals(supervisor.client(Duration.ZERO));
        Duration left = settings.commandTimeout().minusNanos(System.nanoTime() - started);
        if (last
                || left.isNegative()
                || !failure.permitsImmediateRetry(repeat.isIdempotent())
                || (ofCaller && Thread.currentThread().isInterrupted())) {
            if (replaced) {
                health.abstained();
            } else {
                failed(failure, started, repeat.reads());
            }
            throw unavailable(failure);
        }
        if (!failure.ofShard() && !ofCaller && !replaced) {
            supervisor.suspect(failure.error());
            supervisor.awaitRepair(left);
        }
        return supervisor.client(Duration.ZERO);
    }

    /** Returns whether such calls may bypass this class. A write pause casts doubt on the client, but reads go on. */
    boolean isTrusted(boolean read) {
        return health.isTrusted(read) && (read ? supervisor.isConnected() : supervisor.isTrusted());
    }

    /** Records the success of a call that was made while {@link #isTrusted}. */
    void succeeded(long started) {
        health.succeeded(started);
    }

    /** Records a failure, and starts to reconnect if it casts doubt on the client. Does not block. */
    void failed(Failure failure, long started, boolean read) {
        if (health.failed(failure, started, read)) {
            supervisor.suspect(failure.error());
        }
    }

    /** Counts an error, and returns the exception for the caller. */
    RedisUnavailableException unavailable(Failure failure) {
        String reason =
                switch (failure.cause()) {
                    case NO_FREE_CONNECTION ->
                        settings.sharing()
                                ? "timed out waiting for earlier calls"
                                : "all " + settings.maxConnections()
                                        + " connections are in use; increase maxConnections";
                    case CALLER -> "the call was aborted by an interrupt or an error in its thread";
                    default -> failure.error().getMessage();
                };
        return unavailable(reason, failure.error());
    }

    RedisUnavailableException unavailable(String reason, Throwable cause) {
        meters.counter("redtier.redis.errors", "cluster", cluster).increment();
        return new RedisUnavailableException(cluster, reason, cause);
    }
}
