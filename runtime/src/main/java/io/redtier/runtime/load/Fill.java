package io.redtier.runtime.load;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * A load that has begun, with its slot and its lease. Its only end is {@link #finish}, of which the first call counts. That call
 * frees the slot, ends the lease in Redis, and only then wakes the waiting callers, who therefore find the value or a free lease.
 * Thread-safe.
 */
public abstract class Fill<V> {

    /** Null if the caller ends its slot itself, and no caller of this process waits for the outcome. */
    private final Load load;

    private final AtomicBoolean finished = new AtomicBoolean();

    protected Fill(Load load) {
        this.load = load;
    }

    public final Load load() {
        return load;
    }

    public final boolean isFinished() {
        return finished.get();
    }

    /** Ends the load in the calling thread, and returns whether a value was stored. If that throws, the load ends as failed. */
    public final boolean finish(Outcome<V> outcome) {
        return finished.compareAndSet(false, true) && end(outcome);
    }

    /**
     * As {@link #finish(Outcome)}, without blocking.
     *
     * @param sender does what {@link #endLease} does
     */
    public final CompletableFuture<Boolean> finish(
            Outcome<V> outcome, Function<Outcome<V>, CompletionStage<Boolean>> sender) {
        return finished.compareAndSet(false, true) ? end(outcome, sender) : CompletableFuture.completedFuture(false);
    }

    private boolean end(Outcome<V> outcome) {
        boolean stored;
        try {
            freeSlot(outcome);
            stored = endLease(outcome);
        } catch (Throwable e) {
            if (outcome instanceof Outcome.Value) {
                end(new Outcome.Failed<>(e));
            } else {
                wake(outcome, false);
            }
            throw e;
        }
        return wake(outcome, stored);
    }

    private CompletableFuture<Boolean> end(Outcome<V> outcome, Function<Outcome<V>, CompletionStage<Boolean>> sender) {
        return CompletableFuture.completedFuture(outcome)
                .thenCompose(same -> {
                    freeSlot(outcome);
                    return sender.apply(outcome);
                })
                .exceptionallyCompose(failure -> outcome instanceof Outcome.Value
                        ? end(new Outcome.Failed<>(unwrap(failure)), sender)
                                .thenCompose(ended -> CompletableFuture.failedFuture(failure))
                        : CompletableFuture.completedFuture(false))
                .thenApply(stored -> wake(outcome, stored));
    }

    private static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    private void freeSlot(Outcome<V> outcome) {
        if (outcome instanceof Outcome.Failed<V> failed) {
            failing(failed.cause());
        }
        if (load != null) {
            load.freeSlot();
        }
    }

    private boolean wake(Outcome<V> outcome, boolean stored) {
        leaseEnded(outcome);
        if (load == null) {
            return stored;
        }
        if (outcome instanceof Outcome.Value<V> loaded) {
            load.share(key -> share(key, loaded.value(), stored));
        } else if (outcome instanceof Outcome.Failed<V> failed) {
            shareFailure(failed.cause());
        } else if (outcome instanceof Outcome.Unshared) {
            load.share(key -> null);
        } else if (outcome instanceof Outcome.Declined) {
            load.decline();
        } else {
            load.abandon();
        }
        return stored;
    }

    /** Takes note of a failure before the next load can get the slot. */
    protected void failing(Throwable cause) {}

    /** Stores, removes or releases in Redis, and returns whether a value was stored. */
    protected abstract boolean endLease(Outcome<V> outcome);

    /** Takes note of an outcome before the waiting callers get it. */
    protected void leaseEnded(Outcome<V> outcome) {}

    /** Returns what the waiting callers of a key get of a result; null if they need their own loads. */
    protected abstract Turn.Shared share(String key, V value, boolean stored);

    protected void shareFailure(Throwable cause) {
        load.fail(cause);
    }
}
