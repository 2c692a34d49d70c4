package io.redtier.runtime.cache.fill;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.cache.StepWrite;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.contract.TagNames;
import io.redtier.runtime.load.Outcome;
import io.redtier.runtime.proxy.CacheLease;
import io.redtier.runtime.tag.EntryTags;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The lease of a caller that runs a load itself. Its end passes the outcome to the callers that wait in this process. Thread-safe. */
public final class ClaimedLease<T> implements CacheLease<T> {

    private final KeyFill<T> fill;
    private final List<String> tags;

    public ClaimedLease(KeyFill<T> fill) {
        this(fill, List.of());
    }

    private ClaimedLease(KeyFill<T> fill, List<String> tags) {
        this.fill = fill;
        this.tags = tags;
    }

    /** Returns whether only this process knows the lease, so that the value is not stored. */
    public boolean isLocal() {
        return !fill.writes();
    }

    /** Returns whether the load replaces a stale value. */
    public boolean reloads() {
        return fill.reloads();
    }

    @Override
    public boolean store(T value, Duration atMost) {
        return fill.finish(new Outcome.Value<>(value, atMost, tags));
    }

    @Override
    public boolean storeAt(String key, T value, Duration kept) {
        if (isLocal()) {
            return false;
        }
        LeasedLoad<T> load = fill.lease().load().tagged(tags);
        return new StepWrite<>(key, value, kept).put(load.snapshot(), load.version());
    }

    @Override
    public void release() {
        fill.finish(new Outcome.Abandoned<>());
    }

    /** As {@link #release}, for a lease under which nothing was loaded, so that it does not count as a load. */
    public void releaseUnused() {
        fill.skipCount();
        decline();
    }

    /** As {@link #release}, for a lease that has not reached its caller. */
    public void decline() {
        fill.finish(new Outcome.Declined<>());
    }

    /** As {@link #release}, for a load that failed. Callers that have shared two failed loads get this failure. */
    public void fail(RuntimeException cause) {
        fill.finish(new Outcome.Failed<>(cause));
    }

    /** As {@link #release}, for a value that cannot be passed on. It removes a stale value, and the waiting callers run their own loads. */
    public void releaseUnshared() {
        fill.finish(new Outcome.Unshared<>(reloads()));
    }

    /** Returns the stored value that {@code staleIfError} allows after {@link #fail}, or null. */
    public @Nullable Lookup<T> lastGood(UnpackLimit limit) {
        return reloads()
                ? new StaleValue<>(
                                fill.entry().active().unpacking(limit),
                                fill.entry().key())
                        .read()
                : null;
    }

    @Override
    public CacheLease<T> tagged(Collection<String> more) {
        return new ClaimedLease<>(
                fill, Stream.concat(tags.stream(), more.stream()).toList());
    }

    @Override
    public boolean isInvalidated(Collection<String> others) {
        if (isLocal()) {
            return false;
        }
        LeasedLoad<T> load = fill.lease().load();
        return load.snapshot().tagging().isEnabled()
                && !load.snapshot()
                        .isCurrent(new EntryTags(
                                TagNames.hashes(others), load.version().tagPosition()));
    }
}
