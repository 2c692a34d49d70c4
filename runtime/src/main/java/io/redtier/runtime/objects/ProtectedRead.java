package io.redtier.runtime.objects;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.cache.fill.SplitCall;
import io.redtier.runtime.cache.fill.SplitLoad;
import io.redtier.runtime.cache.format.LabeledEntry;
import io.redtier.runtime.key.CacheKey;
import io.redtier.runtime.load.Load;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Begins one blocking call with stampede protection and {@code staleIfError}, whose method the framework runs after the read.
 *
 * @param unprotected continues a miss that waits for no other caller
 * @param mayWait     is called before the thread would block, and returns whether the thread may wait for the loads of other callers
 */
record ProtectedRead(
        Entries entries, PendingChanges changes, CacheKey key, SplitRead unprotected, BooleanSupplier mayWait) {

    Read read() {
        SplitCall call = key == null ? null : entries.redis().beginCall(key.text());
        if (call == null) {
            return unprotected.read();
        }
        Lookup<LabeledEntry> found = call.find();
        Lookup<Object> hit = entries.serve(key, found);
        if (hit != null) {
            SplitLoad refresh = call.tryRefresh();
            return refresh == null
                    ? Read.of(hit)
                    : running(
                            refresh,
                            hit,
                            failure -> failure instanceof Exception && !Load.isInterruption(failure) ? hit : null);
        }
        if (entries.redis().isReplacing(key.text())) {
            // The enclosing call has the slot and the lease.
            return Read.of(null);
        }
        Read read = call.isExclusive() && found == null ? await(call) : null;
        if (read == null && call.isExclusive() && !call.holdsOnlyCopy()) {
            // The entry has another type or key, and Redis grants no lease while it exists.
            entries.redis().blocking().invalidate(key.text());
            read = await(call);
        }
        return read == null ? unprotected.load(Read.of(null)) : read;
    }

    /** Returns null if the wait ends with an entry that is not this caller's. */
    private Read await(SplitCall call) {
        return call.await(
                mayWait,
                found -> {
                    Lookup<Object> hit = entries.serve(key, found);
                    return hit == null ? null : Read.of(hit);
                },
                load -> running(load, null, failure -> entries.serve(key, load.staleAfter(failure))));
    }

    /** @param substitute gives the value that the caller gets instead of the method's failure, or null */
    private Read running(SplitLoad load, Lookup<Object> refreshed, Function<Throwable, Lookup<Object>> substitute) {
        Function<Object, Runnable> storing = value -> {
            LabeledEntry entry = orFail(load, () -> entries.encode(key, value));
            return () -> load.store(entry);
        };
        // The lease comes first: a change that is recorded later deletes it.
        Lookup<Object> pending = orFail(load, () -> changes.find(key));
        if (pending != null) {
            storing.apply(pending.value()).run();
            return Read.of(pending);
        }
        return new Read(
                null,
                storing,
                load::abandon,
                load.load(),
                failure -> {
                    load.fail(failure);
                    return substitute.apply(failure);
                },
                refreshed);
    }

    private static <R> R orFail(SplitLoad load, Supplier<R> step) {
        try {
            return step.get();
        } catch (Throwable e) {
            load.fail(e);
            throw e;
        }
    }
}
