package io.redtier.load;

import java.time.Duration;
import java.util.Optional;
import redis.clients.jedis.exceptions.JedisException;

/** Decides whether a failed write is tried again. */
@FunctionalInterface
public interface Retry {

    /**
     * {@return the pause before the next attempt; empty makes the write an error}
     *
     * @param attempts how many attempts of this write have failed
     * @param elapsed since its first attempt began
     */
    Optional<Duration> pauseAfter(JedisException failure, int attempts, Duration elapsed);

    /** {@return whether a failure replaces the client} */
    default boolean reconnects() {
        return true;
    }

    /** Tries a write again after every failure, until {@code limit} has passed. */
    static Retry within(Duration limit, Duration pause) {
        return (failure, attempts, elapsed) -> elapsed.compareTo(limit) > 0 ? Optional.empty() : Optional.of(pause);
    }
}
