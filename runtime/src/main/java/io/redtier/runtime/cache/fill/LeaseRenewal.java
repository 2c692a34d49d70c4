package io.redtier.runtime.cache.fill;

import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.redis.script.ScriptCall;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the lease of a {@link SplitLoad} for as long as that of a {@link SharedLoad} lasts. Without renewals, a method that takes
 * longer than the policy's lease would never be cached. Thread-safe.
 */
final class LeaseRenewal extends ScheduledCalls.Task {
    private final LeasedLoad<?> lease;
    private final long intervalNanos;
    private long renewalsLeft;
    private volatile boolean stopped;

    private LeaseRenewal(LeasedLoad<?> lease) {
        this.lease = lease;
        this.intervalNanos = lease.snapshot().lease().toNanos() / 3;
        this.renewalsLeft = SharedLoad.MIN_LEASE.toNanos() / intervalNanos;
    }

    static LeaseRenewal start(LeasedLoad<?> lease) {
        LeaseRenewal renewal = new LeaseRenewal(lease);
        lease.snapshot().renewals().add(lease.store().redis(), renewal.intervalNanos, renewal);
        return renewal;
    }

    void stop() {
        stopped = true;
        lease.snapshot().renewals().remove(lease.store().redis(), this);
    }

    @Override
    protected @Nullable ScriptCall call() {
        return stopped || renewalsLeft-- <= 0
                ? null
                : lease.store().renewCall(lease.owner(), lease.snapshot().lease());
    }

    @Override
    protected long onReply(Object reply) {
        return reply instanceof Long renewed && renewed == 0 ? -1 : intervalNanos;
    }
}
