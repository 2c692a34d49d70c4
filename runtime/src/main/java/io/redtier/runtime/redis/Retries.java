package io.redtier.runtime.redis;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.thread.Sleep;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import redis.clients.jedis.exceptions.JedisException;

/** Retries idempotent calls with exponential backoff and jitter while Redis is unavailable. Stateless. */
final class Retries {
    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long MAX_PAUSE_MILLIS = 1000;

    private Retries() {}

    /**
     * @param time how long to go on; zero: one try
     * @throws RedisUnavailableException the last one, or that of a command that Redis refused
     */
    static <T> T within(Duration time, Supplier<T> call) {
        Pauses pauses = new Pauses(time);
        while (true) {
            try {
                return call.get();
            } catch (RedisUnavailableException e) {
                long pause = pauses.next(e);
                if (pause < 0 || !Sleep.forMillis(pause)) {
                    throw e;
                }
            }
        }
    }

    /** The pauses between the attempts of one call. Used by one thread at a time. */
    static final class Pauses {
        private final Duration time;
        private final long started = System.nanoTime();
        private long longest = FIRST_PAUSE_MILLIS;

        /** @param time how long to go on; zero: one try */
        Pauses(Duration time) {
            this.time = time;
        }

        /** The pause before the next attempt in ms; below 0: there is none. */
        long next(RedisUnavailableException failure) {
            // With jitter, so that calls that failed together are not repeated together.
            long millis = longest / 2 + ThreadLocalRandom.current().nextLong(longest / 2 + 1);
            longest = Math.min(2 * longest, MAX_PAUSE_MILLIS);
            Duration left = time.minusNanos(System.nanoTime() - started).minusMillis(millis);
            return left.isNegative() || isRefusal(failure) ? -1 : millis;
        }
    }

    private static boolean isRefusal(RedisUnavailableException e) {
        return e.getCause() instanceof JedisException cause && Failure.of(cause) == Failure.ANSWERED;
    }
}
