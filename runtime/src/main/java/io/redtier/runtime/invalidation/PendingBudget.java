package io.redtier.runtime.invalidation;

import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory for the pending invalidations of all caches. A cache may hold at most four times the memory that is still free,
 * so a cache that cannot be purged always leaves room for smaller ones. Thread-safe.
 *
 * <p>A set holds this object's lock while it grows, and takes that lock before the lock of any set.
 */
final class PendingBudget {
    private static final int HELD_PER_FREE_BYTE = 4;
    private static final int ENTRY_BYTES = 160;
    private static final int RENEWAL_BYTES = 200;

    private final AtomicLong free;
    private final Set<PendingSet> sets = Collections.newSetFromMap(new WeakHashMap<>());

    /** @param bytesOfOneCache what one cache can hold while the others hold nothing */
    PendingBudget(long bytesOfOneCache) {
        free = new AtomicLong(bytesOfOneCache + bytesOfOneCache / HELD_PER_FREE_BYTE);
    }

    static int bytes(Target target) {
        if (target instanceof Target.Key key) {
            return ENTRY_BYTES + 2 * key.key().length();
        }
        if (target instanceof Target.Version version) {
            return ENTRY_BYTES + RENEWAL_BYTES + 2 * version.key().length();
        }
        return target instanceof Target.Tag ? ENTRY_BYTES : 0;
    }

    synchronized void join(PendingSet set) {
        sets.add(set);
    }

    /** Takes memory for a set that already has {@code held} bytes, unless the set would exceed its share. */
    boolean tryAcquire(long held, int bytes) {
        if (bytes > 0 && held + bytes > HELD_PER_FREE_BYTE * (free.get() - bytes)) {
            return false;
        }
        free.addAndGet(-bytes);
        return true;
    }

    void release(int bytes) {
        free.addAndGet(bytes);
    }

    /** Returns the largest set that a purge may replace, if it holds more than these bytes. */
    synchronized Optional<PendingSet> largestPurgeableAbove(long bytes) {
        return sets.stream()
                .filter(set -> set.heldBytes() > bytes && set.isPurgeable())
                .max(Comparator.comparingLong(PendingSet::heldBytes));
    }
}
