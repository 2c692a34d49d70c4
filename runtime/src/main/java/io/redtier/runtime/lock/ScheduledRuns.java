package io.redtier.runtime.lock;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;
import static io.redtier.runtime.redis.script.ScriptValues.isOne;

import io.redtier.runtime.LockHandle;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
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
    private static final Script CLAIM = Script.load("memory", "lock_tick");

    /** Covers a switchover, and most failovers. */
    private static final Duration MIN_RETRY_WINDOW = Duration.ofSeconds(15);

    private final String instance = UUID.randomUUID().toString();
    private final Function<String, LeaseLock> locks;
    private final Duration retryWindow;
    private final Map<String, TickRetries> retries = new ConcurrentHashMap<>();

    /** @param locks returns the lock of a name */
    public ScheduledRuns(Function<String, LeaseLock> locks) {
        this(locks, null);
    }

    /** @param retryFor the library's setting, which may extend the retries of ticks; null if it is not set */
    public ScheduledRuns(Function<String, LeaseLock> locks, Duration retryFor) {
        this.locks = locks;
        this.retryWindow = retryFor == null || retryFor.compareTo(MIN_RETRY_WINDOW) < 0 ? MIN_RETRY_WINDOW : retryFor;
    }

    /** A run that holds its lock. */
    public interface Run {
        /** Returns the held lock. */
        LockHandle lock();

        /** Releases the lock. Blocks, and never throws. */
        void end();
    }

    /**
     * Claims a tick, and then waits up to {@code maxWait} for the lock. Retries at the start of an outage, until the next
     * tick is due.
     *
     * @return empty if this instance skips the tick
     * @throws RedisUnavailableException if Redis stays unavailable
     * @throws UnknownPolicyException    if no policy has the lock
     */
    public Optional<Run> begin(String name, String key, Tick tick) {
        // All attempts have one owner, because Redis may have granted a claim whose reply was lost.
        String owner = tick.kind() == Tick.Kind.CRON ? UUID.randomUUID().toString() : instance;
        return retries.computeIfAbsent(name, unused -> new TickRetries(retryWindow))
                .call(tick.untilNext(), () -> attempt(name, key, tick, owner));
    }

    private Optional<Run> attempt(String name, String key, Tick tick, String owner) {
        LeaseLock lock = locks.apply(name);
        if (!claim(lock, key, tick, owner, false)) {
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
            runs = !pauses || claim(lock, key, tick, owner, false);
            return runs ? Optional.of(new HeldRun(lock, key, tick, held)) : Optional.empty();
        } finally {
            if (!runs) {
                held.close();
            }
        }
    }

    private boolean claim(LeaseLock lock, String key, Tick tick, String owner, boolean replaces) {
        LockKey location = lock.location(key).lock();
        return isOne(location.redis()
                .eval(
                        CLAIM,
                        List.of(location.key() + ":tick:" + tick.id()),
                        List.of(bytes(owner), bytes(Math.max(1, tick.claimed().toMillis())), bytes(replaces ? 1 : 0)),
                        replaces ? Repeat.PATIENT : Repeat.SAFE));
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
                    claim(source, key, tick, instance, true);
                }
            } catch (RuntimeException e) {
                LOG.debug("the end of {} was not recorded, so another instance may run it early", tick.id(), e);
            } finally {
                held.close();
            }
        }
    }
}
