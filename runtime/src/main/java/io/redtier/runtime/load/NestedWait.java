package io.redtier.runtime.load;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/** A loader that blocks until another key is loaded. Detects loaders that would wait for each other. Thread-safe. */
final class NestedWait {
    /** The waits in all caches, because a cycle can span several. */
    private static final Set<NestedWait> WAITS = new HashSet<>();

    private final LoadContext loader;
    private final LoadGate cache;
    private final String key;

    NestedWait(LoadContext loader, LoadGate cache, String key) {
        this.loader = loader;
        this.cache = cache;
        this.key = key;
    }

    /** Registers this wait, or returns false if it would close a cycle. */
    boolean tryBegin() {
        synchronized (WAITS) {
            Set<NestedWait> seen = new HashSet<>();
            Deque<NestedWait> pending = new ArrayDeque<>();
            for (NestedWait wait = this; wait != null; wait = pending.poll()) {
                if (wait.awaits(this)) {
                    return false;
                }
                WAITS.stream().filter(wait::awaits).filter(seen::add).forEach(pending::add);
            }
            return WAITS.add(this);
        }
    }

    private boolean awaits(NestedWait other) {
        return other.loader.isLoading(cache, key);
    }

    void end() {
        synchronized (WAITS) {
            WAITS.remove(this);
        }
    }
}
