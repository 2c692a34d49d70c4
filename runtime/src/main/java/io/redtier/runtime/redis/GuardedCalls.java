package io.redtier.runtime.redis;

import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.function.Function;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Makes calls to one Redis cluster behind a circuit breaker, with retries within one command timeout, and reports failures to the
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

    /** Makes a call, without waiting through an outage. */
    <T> T call(Function<UnifiedJedis, T> command, Repeat repeat) {
        if (!breaker.permits(repeat.reads() && supervisor.outage() == null)) {
            throw unavailable("calls are suspended after failures: " + supervisor.lastError(), null);
        }
        long started = System.nanoTime();
        try {
            T reply = attempt(command, repeat, started);
            breaker.succeeded(started);
            return reply;
        } catch (NodeFailedException e) {
            breaker.abstained();
            throw unavailable(e.getMessage(), e);
        } catch (Answered e) {
            breaker.succeeded(started);
            throw unavailable(e.getCause().getMessage(), e.getCause());
        } catch (OfFormerClient e) {
            breaker.abstained();
            throw unavailable(e.getCause().getMessage(), e.getCause());
        } catch (JedisException | IllegalStateException e) {
            throw failed(e, started, repeat.reads());
        } catch (RuntimeException | Error e) {
            // Caused by the caller, such as an argument out of range.
            breaker.abstained();
            throw e;
        }
    }

    private RedisUnavailableException failed(RuntimeException e, long started, boolean read) {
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
        if (WritePause.hasCaused(e) && supervisor.outage() == null) {
            // An open breaker would still reject writes after the pause.
            breaker.abstained();
        } else {
            breaker.failed(started, e, read);
        }
        supervisor.suspect(e);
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
        breaker.failed(started, cause, false);
        supervisor.suspect(cause);
    }

    private <T> T attempt(Function<UnifiedJedis, T> command, Repeat repeat, long started) {
        Client client = supervisor.client(settings.commandTimeout());
        if (client == null) {
            throw new NotSentException("not connected: " + supervisor.lastError(), null);
        }
        try {
            return apply(command, client);
        } catch (JedisException e) {
            boolean exhausted = e.getCause() instanceof NoSuchElementException;
            boolean own = CallerFailures.isCausedByCaller(e);
            boolean again = !exhausted
                    && !(own && Thread.currentThread().isInterrupted())
                    && (repeat.isIdempotent() || Failure.of(e) == Failure.NOT_EXECUTED);
            Duration left = settings.commandTimeout().minusNanos(System.nanoTime() - started);
            boolean replaced = !client.equals(supervisor.client(Duration.ZERO));
            if (!again || left.isNegative()) {
                throw replaced ? new OfFormerClient(e) : e;
            }
            if (!(e instanceof NodeFailedException) && !own && !replaced) {
                supervisor.suspect(e);
                supervisor.awaitRepair(left);
            }
            Client repaired = supervisor.client(Duration.ZERO);
            // A switchover can close the connections of the new client too.
            return repeat.reads() && !client.equals(repaired)
                    ? attempt(command, repeat, started)
                    : apply(command, repaired);
        }
    }

    private static <T> T apply(Function<UnifiedJedis, T> command, Client client) {
        try {
            return command.apply(client.jedis());
        } catch (JedisDataException e) {
            throw Failure.of(e).isAnswer() ? new Answered(e) : e;
        }
    }

    RedisUnavailableException unavailable(String reason, Throwable cause) {
        meters.counter("redtier.redis.errors", "cluster", cluster).increment();
        return new RedisUnavailableException(cluster, reason, cause);
    }

    /** The failure of a client that was replaced meanwhile, which says nothing about its successor. */
    private static final class OfFormerClient extends RuntimeException {
        OfFormerClient(JedisException cause) {
            super(cause);
        }
    }

    /** An error reply of a healthy server. */
    private static final class Answered extends RuntimeException {
        Answered(JedisDataException cause) {
            super(cause);
        }
    }
}
