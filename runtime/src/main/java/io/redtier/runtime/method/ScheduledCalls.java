package io.redtier.runtime.method;

import io.redtier.runtime.Locked;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.lock.ScheduledRuns.Run;
import io.redtier.runtime.lock.Tick;
import io.redtier.runtime.thread.DaemonThreads;
import java.lang.reflect.Array;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** Carries out {@link Locked} for the calls of a scheduler: one instance runs each tick, and the others skip it. Thread-safe. */
public final class ScheduledCalls {
    /** Waits for Redis on behalf of event loops. Ticks are rare enough to afford a thread. */
    private static final Executor WAITING =
            Executors.newCachedThreadPool(task -> DaemonThreads.create(task, "redtier-tick"));

    private final Redtier redtier;

    ScheduledCalls(Redtier redtier) {
        this.redtier = redtier;
    }

    /**
     * Runs a method under its lock, unless this instance skips the tick. Blocks.
     *
     * @param key      the evaluated key; null without one
     * @param returned type of the method's result: the run of a {@link CompletionStage} ends when the stage completes
     * @return the method's result, or an empty result of its type
     */
    public Object runOnce(
            Locked lock, Object key, Tick tick, Class<?> returned, CallerTransactions transactions, Callable<?> method)
            throws Exception {
        String text = AnnotatedCalls.text(key);
        Run run = begin(lock, text, tick).orElse(null);
        if (run == null) {
            return emptyResult(returned);
        }
        boolean continues = false;
        try {
            Object result = HeldLocks.call(new HeldLocks.Name(redtier, lock.value(), text), run.lock(), method);
            if (result instanceof CompletionStage<?> stage) {
                continues = true;
                return stage.whenCompleteAsync((value, failure) -> transactions.afterCompletion(run::end), waiting());
            }
            return result;
        } finally {
            if (!continues) {
                transactions.afterCompletion(run::end);
            }
        }
    }

    private Executor waiting() {
        return redtier.internals().appContext().on(WAITING);
    }

    private static Object emptyResult(Class<?> type) {
        if (type.isPrimitive()) {
            return type == void.class ? null : Array.get(Array.newInstance(type, 1), 0);
        }
        return type.isAssignableFrom(CompletableFuture.class) && type != Object.class
                ? CompletableFuture.completedFuture(null)
                : null;
    }

    private Optional<Run> begin(Locked lock, String key, Tick tick) {
        return redtier.internals().scheduledRuns().begin(lock.value(), key, tick);
    }

    /** Begins a run without blocking; the result is empty if this instance skips the tick. */
    public CompletableFuture<Optional<Run>> beginLater(Locked lock, Object key, Tick tick) {
        return CompletableFuture.supplyAsync(() -> begin(lock, AnnotatedCalls.text(key), tick), waiting());
    }

    /** Ends the result of {@link #beginLater} without blocking, also if it has failed or is not complete yet. */
    public CompletionStage<Void> endLater(CompletionStage<Optional<Run>> begun) {
        return begun.exceptionally(failure -> Optional.empty())
                .thenAcceptAsync(run -> run.ifPresent(Run::end), waiting());
    }
}
