package io.redtier.runtime.lock;

import static io.redtier.runtime.redis.ScriptValues.bytes;
import static io.redtier.runtime.redis.ScriptValues.isOne;

import io.redtier.runtime.LockHandle;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.Script;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which instance runs a tick of a scheduled method. A claim in Redis outlasts a short run, and the lock keeps long
 * runs from overlapping. The ticks of an interval have another phase in each instance, so the instance that claimed the last
 * one continues, and the others take over after it has missed a whole interval. Thread-safe.
 */
public final class ScheduledRuns {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduledRuns.class);
    private static final Script CLAIM = Script.load("lock_tick");

    private final String instance = UUID.randomUUID().toString();
    private final Function<String, LeaseLock> locks;

    /** @param locks returns the lock of a name */
    public ScheduledRuns(Function<String, LeaseLock> locks) {
        this.locks = locks;
    }

    /** A run that holds its lock. */
    public interface Run {
        /** Returns the held lock. */
        LockHandle lock();

        /** Releases the lock. Blocks, and never throws. */
        void end();
    }

    /**
     * Claims a tick, and then waits up to {@code maxWait} for the lock.
     *
     * @return empty if this instance skips the tick
     * @throws RedisUnavailableException if Redis is unavailable
     * @throws UnknownPolicyException    if no policy has the lock
     */
    public Optional<Run> begin(String name, String key, Tick tick) {
        LeaseLock lock = locks.apply(name);
        if (!claim(lock, key, tick, false)) {
            LOG.debug("the tick {} is skipped, because another instance runs it", tick.id());
            return Optional.empty();
        }
        boolean pauses = tick.kind() == Tick.Kind.FIXED_DELAY;
        LockHandle held;
        try {
            held = lock.acquire(key);
        } catch (LockNotAcquiredException e) {
            if (!pauses) {
                LOG.info("the tick {} is skipped, because lock \"{}\" is still held after maxWait", tick.id(), name);
            }
            return Optional.empty();
        }
        boolean runs = false;
        try {
            // A run that has ended during the wait has begun a new pause.
            runs = !pauses || claim(lock, key, tick, false);
            return runs ? Optional.of(new HeldRun(lock, key, tick, held)) : Optional.empty();
        } finally {
            if (!runs) {
                held.close();
            }
        }
    }

    private boolean claim(LeaseLock lock, String key, Tick tick, boolean replaces) {
        LockKey location = lock.location(key).lock();
        String owner = tick.kind() == Tick.Kind.CRON ? UUID.randomUUID().toString() : instance;
        return isOne(location.redis()
                .eval(
                        CLAIM,
                        List.of(location.key() + ":tick:" + tick.id()),
                        List.of(bytes(owner), bytes(Math.max(1, tick.claimed().toMillis())), bytes(replaces ? 1 : 0)),
                        Repeat.PATIENT));
    }

    private final class HeldRun implements Run {
        private final LeaseLock source;
        private final String key;
        private final Tick tick;
        private final LockHandle held;

        HeldRun(LeaseLock source, String key, Tick tick, LockHandle held) {
            this.source = source;
            this.key = key;
            this.tick = tick;
            this.held = held;
        }

        @Override
        public LockHandle lock() {
            return held;
        }

        @Override
        public void end() {
            try {
                if (tick.kind() == Tick.Kind.FIXED_DELAY) {
                    claim(source, key, tick, true);
                }
            } catch (RuntimeException e) {
                LOG.debug("the end of {} was not recorded, so another instance may run it early", tick.id(), e);
            } finally {
                held.close();
            }
        }
    }
}
