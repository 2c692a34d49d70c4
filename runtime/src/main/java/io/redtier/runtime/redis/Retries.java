package io.redtier.runtime.redis;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.flow.Backoff;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.reconnect.Outage;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.thread.Sleep;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import redis.clients.jedis.HostAndPort;

/** Decides how long the calls to one Redis cluster wait through an outage, with exponential backoff and jitter. Thread-safe. */
final class Retries {
    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long MAX_PAUSE_MILLIS = 1000;
    /** The longest pause while the outage may be a switchover. */
    private static final long MAX_EARLY_PAUSE_MILLIS = 200;

    private final Duration retryFor;
    private final ClientSupervisor supervisor;
    private final Function<String, HostAndPort> nodes;
    private final Outages outages = new Outages();

    /**
     * @param retryFor see {@link ConnectionSettings#retryFor}
     * @param nodes    returns the {@link Outages.Scope#node} of a key
     */
    Retries(Duration retryFor, ClientSupervisor supervisor, Function<String, HostAndPort> nodes) {
        this.retryFor = retryFor;
        this.supervisor = supervisor;
        this.nodes = nodes;
    }

    Attempts begin(String key, Repeat repeat) {
        return new Attempts(new Outages.Scope(nodes.apply(key), repeat.reads()), repeat.isIdempotent());
    }

    /** Repeats a call while too few replicas acknowledge it, and returns the last reply. */
    ReplicatedReply untilAcknowledged(int replicas, Supplier<ReplicatedReply> call, Predicate<Object> wrote) {
        Attempts attempts =
                new Attempts(new Outages.Scope(null, false, replicas), true).atMost(ConnectionSettings.SWITCHOVER);
        while (true) {
            ReplicatedReply reply = call.get();
            if (!wrote.test(reply.reply())) {
                return reply;
            }
            if (reply.replicas() >= replicas) {
                attempts.succeeded();
                return reply;
            }
            long pause = attempts.nextPause(true);
            if (pause < 0 || !Sleep.forMillis(pause)) {
                return reply;
            }
        }
    }

    /** The attempts of one call. Used by one thread at a time. */
    final class Attempts {
        private final Outages.Scope scope;
        private final boolean idempotent;
        private final long started = System.nanoTime();
        private long limit = (retryFor == null ? ConnectionSettings.SWITCHOVER : retryFor).toNanos();
        private long sent = started;
        private long longestPause = FIRST_PAUSE_MILLIS;

        private Attempts(Outages.Scope scope, boolean idempotent) {
            this.scope = scope;
            this.idempotent = idempotent;
        }

        Attempts atMost(Duration time) {
            limit = Math.min(limit, time.toNanos());
            return this;
        }

        /** Returns how long the call may still wait; zero or less if it may not. */
        Duration left() {
            long now = System.nanoTime();
            long left = limit - (now - started);
            if (retryFor == null) {
                Outage disconnected = supervisor.outage();
                long age = Math.max(outages.age(scope, now), disconnected == null ? 0 : now - disconnected.since());
                left = supervisor.isClosed() ? 0 : Math.min(left, ConnectionSettings.SWITCHOVER.toNanos() - age);
            }
            return Duration.ofNanos(left);
        }

        /** Makes the attempts in the caller's thread, and throws the last failure. */
        <T> T run(Supplier<T> attempt) {
            while (true) {
                try {
                    T reply = attempt.get();
                    succeeded();
                    return reply;
                } catch (RedisUnavailableException e) {
                    long pause = failed(e);
                    if (pause < 0 || !Sleep.forMillis(pause)) {
                        throw e;
                    }
                }
            }
        }

        void succeeded() {
            outages.succeeded(scope);
        }

        /** Returns the pause before the next attempt in ms; below 0 if there is none. */
        long failed(RedisUnavailableException error) {
            Failure failure = Failure.of(error);
            if (!failure.permitsRetry(true)) {
                // The error of a healthy server is no outage.
                return -1;
            }
            return nextPause(failure.permitsRetry(idempotent));
        }

        private long nextPause(boolean repeatable) {
            long now = System.nanoTime();
            outages.failed(scope, sent, now);
            long left = left().toMillis();
            if (left <= 0 || !repeatable) {
                return -1;
            }
            long pause = Math.min(left, Backoff.jitter(longestPause));
            boolean early = now - started < ConnectionSettings.SWITCHOVER.toNanos();
            longestPause = Math.min(2 * longestPause, early ? MAX_EARLY_PAUSE_MILLIS : MAX_PAUSE_MILLIS);
            sent = now + TimeUnit.MILLISECONDS.toNanos(pause);
            return pause;
        }
    }
}
