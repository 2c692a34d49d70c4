package io.redtier.runtime.tag;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.contract.TagNames;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.entry.WeakValues;
import io.redtier.runtime.invalidation.PendingInvalidations;
import io.redtier.runtime.invalidation.Target;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.AsyncCalls;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.reconnect.WarningThrottle;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the tag logs of a process, and invalidates tags in all logs of a policy. Thread-safe; to be closed. */
public final class TagLogs implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TagLogs.class);

    private final PolicyStore policies;
    private final PendingInvalidations pending;
    /** Separate from the application's callbacks, because a blocking read may wait for these calls in a callback. */
    private final AsyncCalls calls;

    private final WarningThrottle warnings = new WarningThrottle();
    private final Map<Place, TagLog> logs = new ConcurrentHashMap<>();
    /** Also has the forgotten logs that a cache still holds, so that a place never has two. */
    private final Map<Place, TagLog> alive = WeakValues.map();

    private record Place(RedisConnection redis, String keyPrefix) {}

    public TagLogs(PolicyStore policies, ScheduledExecutorService timer, PendingInvalidations pending) {
        this.pending = pending;
        this.policies = policies;
        this.calls = new AsyncCalls(Runnable::run, timer);
    }

    /** Returns the log that all caches with this key prefix share. */
    public TagLog of(RedisConnection redis, String keyPrefix) {

        return logs.computeIfAbsent(
                new Place(redis, keyPrefix),
                place -> alive.computeIfAbsent(place, absent -> new TagLog(redis, keyPrefix, calls)));
    }

    /** Drops the logs of the key prefixes and connections that no cache uses. */
    public void forgetUnused() {
        logs.keySet().removeIf(place -> {
            ActivePolicy active = policies.current();
            return active.document().caches().values().stream()
                    .noneMatch(cache -> place.equals(new Place(active.redis(cache.cluster()), cache.keyPrefix())));
        });
    }

    /**
     * Invalidates tags, and returns whether Redis was available.
     *
     * @param cache any cache of the policy; null for all policies
     */
    public boolean invalidate(String cache, Collection<String> tags) {
        return await(start(cache, tags));
    }

    /** As {@link #invalidate}, without blocking. */
    public CompletableFuture<Boolean> invalidateAsync(
            String cache, Collection<String> tags, AsyncOperations operations) {
        return operations.run(
                () -> start(cache, tags).whenCompleteAsync((done, failure) -> {}, operations.callbacks()));
    }

    /** Waits for a call to a log, which ends within the connection's timeouts, and throws its failure. */
    public static <R> R await(CompletableFuture<R> call) {
        try {
            return call.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private CompletableFuture<Boolean> start(String cache, Collection<String> tags) {
        long[] hashes = TagNames.hashes(tags);
        if (hashes.length > 0) {
            pending.missed().addTags();
        }
        ActivePolicy active = policies.current();
        Map<String, CacheEntry> caches =
                active.document() == null ? Map.of() : active.document().caches();
        CacheEntry own = cache == null ? null : caches.get(cache);
        if (caches.isEmpty() || cache != null && own == null) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        if (hashes.length > 0) {
            for (Map<String, CacheEntry> group :
                    groups(caches, entry -> own == null || entry.policy().equals(own.policy()))) {
                all = all.thenCombine(invalidateIn(active, group, hashes), Boolean::logicalAnd);
            }
        }
        return all;
    }

    /**
     * Groups the caches in scope by their log. If none of them has tags, all count: other instances may already have a newer
     * policy, and values with tags may be left from an earlier one.
     */
    private static Collection<Map<String, CacheEntry>> groups(
            Map<String, CacheEntry> caches, Predicate<CacheEntry> scope) {
        Predicate<CacheEntry> tagged = scope.and(CacheEntry::hasTags);
        Predicate<CacheEntry> chosen = caches.values().stream().anyMatch(tagged) ? tagged : scope;
        Map<List<String>, Map<String, CacheEntry>> groups = new HashMap<>();
        caches.forEach((name, cache) -> {
            if (chosen.test(cache)) {
                groups.computeIfAbsent(List.of(cache.cluster(), cache.keyPrefix()), place -> new TreeMap<>())
                        .put(name, cache);
            }
        });
        return groups.values();
    }

    private CompletableFuture<Boolean> invalidateIn(
            ActivePolicy active, Map<String, CacheEntry> caches, long[] hashes) {
        CacheEntry any = caches.values().iterator().next();
        return of(active.redis(any.cluster()), any.keyPrefix())
                .invalidate(caches, hashes)
                .handle((done, failure) -> failure == null || failed(caches, hashes, AsyncOperations.cause(failure)));
    }

    /** Repeats the failed invalidation of a cache's tags, and throws if Redis is unavailable. */
    public void repeat(ActivePolicy active, String cache, long[] hashes) {
        Map<String, CacheEntry> caches = active.document().caches();
        CacheEntry own = caches.get(cache);
        Predicate<CacheEntry> sameLog = other ->
                other.cluster().equals(own.cluster()) && other.keyPrefix().equals(own.keyPrefix());
        TagLog log = of(active.redis(own.cluster()), own.keyPrefix());
        groups(caches, sameLog).forEach(group -> log.invalidateNow(group, cache, hashes));
    }

    private boolean failed(Map<String, CacheEntry> caches, long[] hashes, Throwable cause) {
        boolean mustFail = caches.values().stream()
                .anyMatch(cache -> cache.onRedisFailure().mode() == CacheEntry.OnRedisFailure.Mode.Fail);
        if (mustFail || !(cause instanceof RedisUnavailableException)) {
            throw new CompletionException(cause);
        }
        List<Target> tags =
                Arrays.stream(hashes).<Target>mapToObj(Target.Tag::new).toList();
        caches.forEach((name, policy) -> pending.of(name).add(policy, tags, null));
        if (warnings.isDue()) {
            LOG.warn(
                    "could not invalidate tags, so the caches {} may serve outdated values until this instance has repeated the invalidation"
                            + " (logged once a minute): {}",
                    caches.keySet(),
                    cause.getMessage());
        }
        return false;
    }

    @Override
    public void close() {
        calls.close();
    }
}
