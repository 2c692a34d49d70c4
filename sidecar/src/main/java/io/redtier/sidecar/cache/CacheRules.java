package io.redtier.sidecar.cache;

import io.redtier.httprules.request.Requests;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.limit.PathPattern;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The cache rules of the policy document in force. Thread-safe. */
public final class CacheRules {
    private static final Duration PURGE_INTERVAL = Duration.ofMinutes(1);

    private final ThrottledPurge throttledPurge = new ThrottledPurge(PURGE_INTERVAL, this::purgeTagged);
    private PolicyDocument document;
    private volatile List<CacheRule> rules = List.of();
    private Redtier connected;
    private volatile CachePurge untaggedResponses;
    private volatile TagInvalidation tagInvalidation;
    private volatile boolean hidesTagsElsewhere;

    /** Takes the rules of another document, unless it is older. */
    public synchronized void update(PolicyDocument newer) {
        if (document == null || newer.generation() >= document.generation()) {
            document = newer;
            rebuild();
        }
    }

    /** Sets where the caches come from; the document may have come before. */
    public synchronized void connect(Redtier redtier) {
        connected = redtier;
        rebuild();
    }

    private void rebuild() {
        List<CacheRule> found = new ArrayList<>();
        if (document != null && connected != null) {
            document.caches().forEach((name, policy) -> {
                if (policy.http() != null) {
                    found.add(CacheRule.of(
                            name,
                            policy,
                            document.limits().values(),
                            connected.internals().cacheSteps(name, ResponseCacheEntry.class)));
                }
            });
        }
        boolean hasTags =
                document != null && document.caches().values().stream().anyMatch(CacheEntry::hasTags);
        // A suspended cache has no paths, but the app still sends its tags.
        hidesTagsElsewhere = hasTags
                && document.caches().values().stream()
                        .anyMatch(cache -> (cache.http() != null || cache.suspended()) && CacheRule.hidesTags(cache));
        tagInvalidation = hasTags && connected != null
                ? new TagInvalidation(connected::invalidateTagsAsync, purge(CacheEntry::hasTags), throttledPurge)
                : null;
        untaggedResponses = purge(cache -> cache.http() != null && !cache.hasTags());
        rules = List.copyOf(found);
    }

    /** Uses the current document, because the purge may have been deferred. */
    private Future<Void> purgeTagged(String reason) {
        TagInvalidation current = tagInvalidation;
        return current == null ? Future.succeededFuture() : current.purge().run(reason);
    }

    private CachePurge purge(Predicate<CacheEntry> selected) {
        Redtier redtier = connected;
        List<String> names = document == null || redtier == null
                ? List.of()
                : document.caches().entrySet().stream()
                        .filter(cache -> selected.test(cache.getValue()))
                        .map(Map.Entry::getKey)
                        .toList();
        return new CachePurge(names, name -> redtier.asyncCache(name, ResponseCacheEntry.class)
                .invalidateAll());
    }

    /** Returns the purge of the response caches that {@link #tagInvalidation} does not cover. */
    CachePurge untaggedResponses() {
        return untaggedResponses;
    }

    /** Returns what carries out the app's invalidation header; null if no cache has tags, so that all headers pass. */
    TagInvalidation tagInvalidation() {
        return tagInvalidation;
    }

    /** Returns whether clients get no tag headers for a path. For a path that is not cached, any cache can hide them. */
    boolean hidesTags(String rawPath) {
        CacheRule cacheRule = isEmpty() ? null : of(Requests.path(rawPath));
        return cacheRule == null ? hidesTagsElsewhere : cacheRule.hidesTags();
    }

    boolean isEmpty() {
        return rules.isEmpty();
    }

    /** The first rule by name for a path, or null. */
    CacheRule of(String path) {
        List<String> segments = PathPattern.split(path);
        for (CacheRule cacheRule : rules) {
            if (cacheRule.matches(segments)) {
                return cacheRule;
            }
        }
        return null;
    }
}
