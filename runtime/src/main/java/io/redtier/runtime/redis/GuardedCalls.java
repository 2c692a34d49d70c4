package io.redtier.runtime.redis;

import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.RedisUnavailableException;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.function.Function;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Makes calls to one Redis cluster behind a circuit breaker, with one retry at most, and reports failures to the
 * {@link ClientSupervisor}. Thread-safe.
 */
final class GuardedCalls {
    private final String cluster;
    private final ConnectionSettings settings;
    private final MeterRegistry meters;
    private final Breaker breaker;
    private final ClientSupervisor supervisor;

    GuardedCalls(
            String cluster,
            ConnectionSettings settings,
            MeterRegistry meters,
            Breaker breaker,
            ClientSupervisor supervisor) {
        this.cluster = cluster;
        this.settings = settings;
        this.meters = meters;
        this.breaker = breaker;
        this.supervisor = supervisor;
    }

    /**
     * Makes a call.
     *
     * @param safe whether it may be sent again if its outcome is unknown
     */
    <T> T call(Function<UnifiedJedis, T> command, boolean safe) {
        if (!breaker.permits()) {
            throw unavailable("calls are suspended after failures: " + supervisor.lastError(), null);
        }
        long started = System.nanoTime();
        try {
            T reply = attempt(command, safe, started);
            breaker.succeeded(started);
            return reply;
        } catch (NodeFailedException e) {
            breaker.abstained();
            throw unavailable(e.getMessage(), e);
        } catch (Answered e) {
            breaker.succeeded(started);
            throw unavailable(e.getCause().getMessage(), e.getCause());
        } catch (JedisException | IllegalStateException e) {
            throw failed(e, started);
        } catch (RuntimeException | Error e) {
            // Caused by the caller, such as an argument out of range.
            breaker.abstained();
            throw e;
        }
    }

    private RedisUnavailableException failed(RuntimeException e, long started) {
        if (e.getCause() instanceof NoSuchElementException) {
            breaker.abstained();
            return unavailable(
                    settings.sharing()
                            ? "timed out waiting for earlier calls"
                            : "all " + settings.maxConnections() + " connections are in use; increase maxConnections",
                    e);
        }
        if (CallerFailures.isCausedByCaller(e)) {
            breaker.abstained();
            return unavailable("the call was aborted by an interrupt or an error in its thread", e);
        }
        connectionFailed(started, e);
        return unavailable(e.getMessage(), e);
    }

    /** Returns whether calls are permitted, and no failure has cast doubt on the client. */
    boolean isHealthy() {
        return breaker.isClosed() && supervisor.isTrusted();
    }

    /** Records the success of a call that was made while {@link #isHealthy}. */
    void succeeded(long started) {
        breaker.succeeded(started);
    }

    /** Records a failure, and starts to reconnect. Does not block. */
    void connectionFailed(long started, RuntimeException cause) {
        breaker.failed(started, cause);
        supervisor.suspect(cause);
    }

    private <T> T attempt(Function<UnifiedJedis, T> command, boolean safe, long started) {
        UnifiedJedis client = supervisor.client(settings.commandTimeout());
        if (client == null) {
            throw new JedisConnectionException("not connected: " + supervisor.lastError());
        }
        try {
            return apply(command, client);
        } catch (JedisException e) {
            boolean exhausted = e.getCause() instanceof NoSuchElementException;
            boolean own = CallerFailures.isCausedByCaller(e);
            boolean again = !exhausted
                    && !(own && Thread.currentThread().isInterrupted())
                    && (safe || Failure.of(e) == Failure.NOT_EXECUTED);
            Duration left = settings.commandTimeout().minusNanos(System.nanoTime() - started);
            if (!again || left.isNegative()) {
                throw e;
            }
            if (!(e instanceof NodeFailedException) && !own) {
                supervisor.suspect(e);
                supervisor.awaitRepair(left);
            }
            UnifiedJedis repaired = supervisor.client(Duration.ZERO);
            return apply(command, repaired == null ? client : repaired);
        }
    }

    private static <T> T apply(Function<UnifiedJedis, T> command, UnifiedJedis client) {
        try {
            return command.apply(client);
        } catch (JedisDataException e) {
            throw Failure.of(e).isAnswer() ? new Answered(e) : e;
        }
    }

    RedisUnavailableException unavailable(String reason, Throwable cause) {
        meters.counter("redtier.redis.errors", "cluster", cluster).increment();
        return new RedisUnavailableException(cluster, reason, cause);
    }

    /** An error reply of a healthy server. */
    private static final class Answered extends RuntimeException {
        Answered(JedisDataException cause) {
            super(cause);
        }
    }
}
