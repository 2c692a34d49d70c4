package io.redtier.runtime.invalidation;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The puts of one cache that an invalidation must not overtake on another connection. Thread-safe. */
public final class RunningPuts {
    private static final long DOUBT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Each set is accessed only within a computation of the map. */
    private final Map<Target, Set<CompletableFuture<Void>>> running = new ConcurrentHashMap<>();

    private volatile long lastFailure = System.nanoTime() - DOUBT_NANOS;

    /** Begins a put, before it waits for anything. Returns the task that ends it, which may run more than once. */
    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    public Runnable begin(String key) {
        Target target = new Target.Key(key);
        CompletableFuture<Void> put = new CompletableFuture<>();
        running.compute(target, (same, others) -> {
            Set<CompletableFuture<Void>> puts = others == null ? new HashSet<>(2) : others;
            puts.add(put);
            return puts;
        });
        return () -> {
            running.computeIfPresent(target, (same, puts) -> puts.remove(put) && puts.isEmpty() ? null : puts);
            put.complete(null);
        };
    }

    /** Runs a blocking put, and returns its result. */
    public boolean run(String key, BooleanSupplier put) {
        Runnable ended = begin(key);
        try {
            return put.getAsBoolean();
        } finally {
            ended.run();
        }
    }

    boolean contains(Target target) {
        return running.containsKey(target);
    }

    /** Completes when the puts of the targets that are running now have ended. Never fails. */
    @SuppressWarnings("UndefinedEquals") // Identity is intended.
    public CompletableFuture<Void> ended(List<Target> targets) {
        Set<CompletableFuture<Void>> earlier = new HashSet<>();
        for (Target target : targets.contains(Target.ALL) ? running.keySet() : targets) {
            running.computeIfPresent(target, (same, puts) -> {
                earlier.addAll(puts);
                return puts;
            });
        }
        return CompletableFuture.allOf(earlier.toArray(CompletableFuture<?>[]::new));
    }

    public void noteFailure() {
        lastFailure = System.nanoTime();
    }

    /** Returns whether a put has failed recently, so that a stalled Redis may still execute it. */
    public boolean mayRunLate() {
        return System.nanoTime() - lastFailure < DOUBT_NANOS;
    }
}
