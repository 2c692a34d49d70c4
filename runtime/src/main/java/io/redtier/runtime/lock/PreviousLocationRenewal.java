package io.redtier.runtime.lock;

import io.redtier.runtime.Time;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.redis.script.ScriptCall;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Renews a held lock also where the previous policy document had it, as long as other processes may still use that
 * document.
 */
final class PreviousLocationRenewal extends ScheduledCalls.Task {
    /** By then all processes have the newer document. */
    private static final long OVERLAP_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final LockKey lock;
    private final String owner;
    private final Duration lease;
    private final Time time;
    private final BooleanSupplier held;
    private final long startedAt;

    /** @param held whether the lock is still held */
    PreviousLocationRenewal(LockKey lock, String owner, Duration lease, Time time, BooleanSupplier held) {
        this.lock = lock;
        this.owner = owner;
        this.lease = lease;
        this.time = time;
        this.held = held;
        this.startedAt = time.nanoTime();
    }

    private boolean isOver() {
        return !held.getAsBoolean() || time.nanoTime() - startedAt > OVERLAP_NANOS;
    }

    @Override
    protected ScriptCall call() {
        return isOver() ? null : lock.renewCall(owner, lease);
    }

    @Override
    protected long onReply(Object reply) {
        return isOver() ? -1 : lease.toNanos() / 3;
    }
}
