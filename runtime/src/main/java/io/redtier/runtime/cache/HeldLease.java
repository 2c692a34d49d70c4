package io.redtier.runtime.cache;

import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.contract.TagNames;
import io.redtier.runtime.proxy.CacheLease;
import io.redtier.runtime.tag.EntryTags;
import java.time.Duration;
import java.util.Collection;

/**
 * A granted lease, and when its load started.
 *
 * @param owned false if other loads may store under the same lease, so that it must not be released
 */
record HeldLease<T>(LeasedLoad<T> load, boolean background, long startedAt, boolean owned) implements CacheLease<T> {
    @Override
    public boolean store(T value, Duration atMost) {
        return load.store(value, loaded(), atMost);
    }

    @Override
    public boolean storeAt(String key, T value, Duration kept) {
        return new StepWrite<>(key, value, kept).put(load.snapshot(), load.version());
    }

    @Override
    public CacheLease<T> tagged(Collection<String> tags) {
        return load.snapshot().tagging().isEnabled()
                ? new HeldLease<>(load.tagged(tags), background, startedAt, owned)
                : this;
    }

    @Override
    public boolean isInvalidated(Collection<String> tags) {
        Tagging<T> tagging = load.snapshot().tagging();
        return tagging.isEnabled()
                && !load.snapshot()
                        .isCurrent(new EntryTags(
                                TagNames.hashes(tags), load.version().tagPosition()));
    }

    @Override
    public void release() {
        loaded();
        releaseUnused();
    }

    void releaseUnused() {
        if (owned) {
            load.release();
        }
    }

    private int loaded() {
        CacheMeters meters = load.snapshot().meters();
        if (background) {
            meters.count(Event.REFRESH);
        }
        return meters.loaded(System.nanoTime() - startedAt);
    }
}
