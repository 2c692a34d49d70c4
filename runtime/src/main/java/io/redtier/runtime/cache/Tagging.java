package io.redtier.runtime.cache;

import io.redtier.runtime.CacheTagger;
import io.redtier.runtime.contract.TagNames;
import io.redtier.runtime.tag.EntryTags;
import io.redtier.runtime.tag.TagLog;
import io.redtier.runtime.tag.TagLogs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Gives the values of one cache their tags, and checks these tags. Thread-safe.
 *
 * @param log    of invalidated tags; null if the cache has no tags
 * @param tagger of the caller's view; null if the caller adds no tags
 */
public record Tagging<T>(TagLog log, CacheTagger<? super T> tagger) {
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    /** @throws IllegalArgumentException if a tag is invalid, or there are too many */
    public static CacheTagger<Object> fixed(String... tags) {
        List<String> fixed = Arrays.asList(tags.clone());
        TagNames.checkForValue(fixed);
        return (key, value) -> fixed;
    }

    Tagging<T> and(CacheTagger<? super T> more) {
        CacheTagger<T> both = (key, value) -> union(tagger.tags(key, value), more.tags(key, value));
        return new Tagging<T>(log, tagger == null ? more : both);
    }

    private static List<String> union(Collection<String> some, Collection<String> others) {
        List<String> all = new ArrayList<>(some);
        all.addAll(others);
        return all;
    }

    public boolean isEnabled() {
        return log != null;
    }

    long position() {
        return log == null ? 0 : log.position();
    }

    /** See {@link TagLog#latestPosition}. */
    public CompletableFuture<Long> latestPosition() {
        return log == null ? CompletableFuture.completedFuture(0L) : log.latestPosition();
    }

    /** Starts to refresh the log if it is too old, so that the caller can read a value in the same round trip. */
    public CompletableFuture<Void> refresh() {
        return log == null ? DONE : log.refresh();
    }

    /** As {@link #refresh()}, and dependent stages run in the given threads. */
    CompletableFuture<Void> refresh(Executor callbacks) {
        CompletableFuture<Void> refresh = refresh();
        return refresh.isDone() ? refresh : refresh.whenCompleteAsync((done, failure) -> {}, callbacks);
    }

    /** @throws io.redtier.runtime.RedisUnavailableException if the log is too old and cannot be refreshed */
    public void awaitRefresh() {
        TagLogs.await(refresh());
    }

    /** Returns whether no known invalidation applies to a value in this process. */
    boolean isCurrent(EntryTags tags) {
        return tags == null || log.isCurrent(tags);
    }

    /**
     * Returns the tags to store with a value; null in a cache without tags.
     *
     * @param own the tags that the value carries itself
     * @throws IllegalArgumentException with the reason why the value must not be cached
     */
    EntryTags of(String key, T value, Collection<String> own, CacheVersion version) {
        Collection<String> all = tagger == null ? own : withDerived(key, value, own);
        if (log == null) {
            if (!all.isEmpty()) {
                throw new IllegalArgumentException(
                        "a value has tags, but the cache does not enable them; set tags: {enabled: true}");
            }
            return null;
        }
        TagNames.checkForValue(all);
        return new EntryTags(TagNames.hashes(all), version.tagPosition());
    }

    private Collection<String> withDerived(String key, T value, Collection<String> own) {
        try {
            return union(own, tagger.tags(key, value));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "the CacheTagger failed with " + e.getClass().getName()
                            + (value == null ? " for an absent value; handle null in it" : "; return a list of tags"),
                    e);
        }
    }
}
