package io.redtier.runtime.load;

import java.util.concurrent.atomic.AtomicInteger;

/** One call that reads one key, for as long as it waits for loads. Thread-safe. */
public final class Caller {

    /** After a failed load, its callers share one more. */
    private static final int SHARED_LOADS = 2;

    private final long beganAt;
    private final LoadContext context;
    private final AtomicInteger failedLoads = new AtomicInteger();

    private Caller(long beganAt, LoadContext context) {
        this.beganAt = beganAt;
        this.context = context;
    }

    /** Begins a call in the current thread. */
    public static Caller now() {
        return new Caller(System.nanoTime(), LoadContext.current());
    }

    /** Returns the same call for a further key. */
    public Caller forAnotherKey() {
        return new Caller(beganAt, context);
    }

    /** An earlier load may have read a value that another instance invalidated before this call began. */
    boolean mayShare(Load load) {
        return load.startedAt() - beganAt > 0;
    }

    /** Counts a shared load that failed, and returns whether the caller gets this failure. */
    boolean failed() {
        return failedLoads.incrementAndGet() >= SHARED_LOADS;
    }

    LoadContext context() {
        return context;
    }

    LoadGate.Slot slotIn(LoadGate gate) {
        return context == null ? null : context.slotIn(gate);
    }

    boolean isLoading(LoadGate gate, String key) {
        return context != null && context.isLoading(gate, key);
    }
}
