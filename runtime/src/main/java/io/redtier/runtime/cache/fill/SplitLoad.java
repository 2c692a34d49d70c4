package io.redtier.runtime.cache.fill;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.format.LabeledEntry;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The load of a {@link SplitCall}, which its caller ends with {@link #store}, {@link #abandon} or {@link #fail}. The waiting callers get
 * only an entry that is passed to {@link #store}. Without one, they run their own loads in parallel. Not thread-safe.
 */
public final class SplitLoad {
    /** How long the callers of a key that has stored nothing do not wait for other instances. */
    private static final long UNSTORED_MILLIS = 30_000;

    private final KeyFill<LabeledEntry> fill;
    private final CacheSnapshot<LabeledEntry> snapshot;
    private final String key;

    SplitLoad(KeyFill<LabeledEntry> fill) {
        this.fill = fill;
        this.snapshot = fill.entry().active();
        this.key = fill.entry().key();
        fill.load().runsFor(key, replaces());
    }

    /** Returns the load in which the method is to run. */
    public Load load() {
        return fill.load();
    }

    /**
     * Stores and shares the method's result.
     *
     * @param entry null if the result is only for this caller, which also removes the value that it was to replace
     */
    public void store(@Nullable LabeledEntry entry) {
        // The holder of the lease may still have a result to store.
        boolean keeps = entry == null && !fill.isExclusive() && !replaces();
        if (fill.finish(keeps ? new Outcome.Unshared<>(false) : new Outcome.Value<>(entry))) {
            snapshot.origin().loads().unstored().end(key);
        } else if (fill.isExclusive() || entry == null || entry.isAbsence()) {
            // Any other result may have lost only against the result of another caller.
            rememberUnstored();
        }
    }

    /** Ends the load without a result to store. Removes a stale value, unless it may be the only copy. */
    public void abandon() {
        if (fill.refreshes() || snapshot.policy().holdsOnlyCopy()) {
            rememberUnstored();
            fill.finish(new Outcome.Unshared<>(false));
        } else {
            store(null);
        }
    }

    /** Ends the load after the method has failed. */
    public void fail(Throwable failure) {
        rememberUnstored();
        fill.finish(new Outcome.Failed<>(failure));
    }

    /** Returns the entry that {@code staleIfError} serves instead of a failure, or null. */
    public @Nullable Lookup<LabeledEntry> staleAfter(Throwable failure) {
        return fill.servesStaleAfter(failure) ? fill.entry().stale().read() : null;
    }

    private boolean replaces() {
        return fill.refreshes() || fill.reloads();
    }

    private void rememberUnstored() {
        if (!replaces()) {
            snapshot.origin().loads().unstored().begin(key, snapshot.clock().millis(), UNSTORED_MILLIS);
        }
    }
}
