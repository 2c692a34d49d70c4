package io.redtier.runtime.cache.near;

import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Bounds the memory of all near caches of a process together. The largest near cache gives way first. Thread-safe. */
public final class NearCacheBudget {
    private final Set<NearCache<?>> members = ConcurrentHashMap.newKeySet();
    private final AtomicLong used = new AtomicLong();
    private volatile long limit = Long.MAX_VALUE;
    private volatile LongSupplier room = () -> Long.MAX_VALUE;

    /** Sets the budget. Only values that are {@link io.redtier.runtime.Sized} count with their size. */
    public void limitTo(long bytes) {
        limit = bytes;
    }

    /** Also bounds the near caches by what other work leaves. Call {@link #enforce} when that shrinks. */
    public void yieldTo(LongSupplier freeBytes) {
        room = freeBytes;
    }

    /** Returns the size of all near caches. */
    public long bytes() {
        return used.get();
    }

    public void join(NearCache<?> near) {
        members.add(near);
    }

    /** Drops the values of a near cache that is no longer used. */
    public void leave(NearCache<?> near) {
        members.remove(near);
        near.clear();
    }

    void count(long bytes) {
        used.addAndGet(bytes);
    }

    /** Evicts values until the rest fits. */
    public void enforce() {
        boolean evicted = true;
        while (evicted && used.get() > Math.max(0, Math.min(limit, room.getAsLong()))) {
            evicted = members.stream()
                    .max(Comparator.comparingLong(NearCache::bytes))
                    .map(NearCache::evictColdest)
                    .orElse(false);
        }
    }
}
