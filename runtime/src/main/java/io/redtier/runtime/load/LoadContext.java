package io.redtier.runtime.load;

import java.util.Set;
import java.util.function.Supplier;

/**
 * The loads on whose behalf a thread runs, innermost first. Thread-safe.
 */
public final class LoadContext {

    private static final ThreadLocal<LoadContext> CURRENT = new ThreadLocal<>();

    private final LoadGate.Slot slot;
    private final Set<String> keys;
    private final LoadContext outer;
    private volatile boolean refresh;

    /** Whether the load replaces a value that is still stored. */
    private final boolean replaces;

    LoadContext(LoadGate.Slot slot, Set<String> keys, boolean replaces, LoadContext outer) {
        this.replaces = replaces;
        this.slot = slot;
        this.keys = keys;
        this.outer = outer;
    }

    /** Returns null outside of loaders. */
    public static LoadContext current() {
        return CURRENT.get();
    }

    /** Returns whether the innermost load refreshes a value that its caller has already got. */
    public boolean isRefresh() {
        return refresh;
    }

    void markAsRefresh() {
        refresh = true;
    }

    /** Returns work that belongs to the current loader, in whichever thread it runs. */
    public static <R> Supplier<R> carry(Supplier<R> work) {
        LoadContext context = CURRENT.get();
        return context == null ? work : () -> context.call(work);
    }

    <R> R call(Supplier<R> loader) {
        LoadContext previous = CURRENT.get();
        CURRENT.set(this);
        try {
            return loader.get();
        } finally {
            CURRENT.set(previous);
        }
    }

    /** Returns the innermost slot of a cache that is still in use, or null. */
    LoadGate.Slot slotIn(LoadGate gate) {
        for (LoadContext load = this; load != null; load = load.outer) {
            if (load.slot.isOpenIn(gate)) {
                return load.slot;
            }
        }
        return null;
    }

    boolean isReplacing(LoadGate gate, String key) {
        for (LoadContext load = this; load != null; load = load.outer) {
            if (load.replaces && load.slot.isOpenIn(gate) && load.keys.contains(key)) {
                return true;
            }
        }
        return false;
    }

    boolean isLoading(LoadGate gate, String key) {
        for (LoadContext load = this; load != null; load = load.outer) {
            if (load.slot.isOpenIn(gate) && load.keys.contains(key)) {
                return true;
            }
        }
        return false;
    }
}
