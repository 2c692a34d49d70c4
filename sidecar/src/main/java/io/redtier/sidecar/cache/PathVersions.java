package io.redtier.sidecar.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.handle.PolicySteps;
import io.redtier.runtime.invalidation.Renewal;
import io.redtier.runtime.invalidation.Target;
import io.redtier.runtime.invalidation.VersionMarker.Role;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.runtime.proxy.CacheSteps.Read;
import io.redtier.sidecar.cache.ResponseCacheEntry.PathVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Versions paths, to invalidate all responses of a path whatever their query and headers: those requested under another
 * version are outdated, and so are all if Redis has lost the version.
 * Other instances see a new version within a second. Its methods may wait for Redis; thread-safe.
 */
final class PathVersions {
    /** Stands for a missing version. It is read again at each use, because another instance may create the version at any time. */
    static final String NONE = "";

    private static final int MAX_CACHED = 10_000;
    private static final Duration MAX_AGE = Duration.ofSeconds(1);
    private static final long MAX_AGE_NANOS = MAX_AGE.toNanos();
    /** Leaves time for {@link PathVersionRefresher} to collect a batch, and for the round trip. */
    private static final long REFRESH_AGE_NANOS = MAX_AGE_NANOS * 3 / 4;
    /** How long a version outlives its responses and a load. */
    private static final Duration MARGIN = Duration.ofSeconds(30);

    private final LongSupplier nanoTime;
    private final Cache<Key, Known> cached;

    /** @param path see {@link ResponseKeys#bounded} */
    private record Key(String cache, String path) {
        String inCache() {
            return ResponseKeys.ofBoundedPath(path);
        }

        // The generated methods use method handles, which are not always inlined in the deep stack of a request.
        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && cache.equals(key.cache) && path.equals(key.path);
        }

        @Override
        public int hashCode() {
            return 31 * cache.hashCode() + path.hashCode();
        }
    }

    /** The version of a path as this instance has last read or written it. Compared by identity. */
    static final class Known {
        private final Key key;
        private final String id;
        private final long since;
        /** Two event loops may both set it, which costs one more read. */
        private volatile boolean refreshing;

        private Known(Key key, String id, long since) {
            this.key = key;
            this.id = id;
            this.since = since;
        }
    }

    PathVersions(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.cached = Caffeine.newBuilder()
                .maximumSize(MAX_CACHED)
                // Only frees memory. The age is checked at each use.
                .expireAfterWrite(MAX_AGE.multipliedBy(2))
                .ticker(nanoTime::getAsLong)
                // Its upkeep is short, and to wake a thread for it would cost each request more.
                .executor(Runnable::run)
                .build();
    }

    /** @throws RedisUnavailableException if Redis is */
    String current(CacheRule cacheRule, String path) {
        String version = cached(cacheRule, path);
        return version == null
                ? remember(cacheRule, path, cacheRule.steps().findLatest(ResponseKeys.ofPathVersion(path)))
                : version;
    }

    /**
     * Returns the version under which a response is requested, and creates it if necessary; {@link #NONE} if there is no room.
     *
     * @throws RedisUnavailableException if Redis is
     */
    String forLoad(CacheRule cacheRule, String path) {
        String pending = pending(cacheRule, path);
        if (pending != null) {
            return pending;
        }
        // A purge or another instance may have ended the cached version, and a response with that version would be a
        // miss.
        Key key = key(cacheRule, path);
        long asked = nanoTime.getAsLong();
        String version =
                cached(cacheRule, path) == null ? NONE : id(cacheRule.steps().findLatest(key.inCache()));
        if (version.equals(NONE)) {
            ResponseCacheEntry stored = cacheRule
                    .origin()
                    .versions()
                    .putIfAbsent(key.inCache(), PathVersion.random(Role.INITIAL), lifetime(cacheRule, Duration.ZERO));
            version = stored instanceof PathVersion current ? current.id() : NONE;
        }
        cached.asMap()
                .merge(
                        key,
                        new Known(key, version, asked),
                        (present, read) -> present.since - asked > 0 ? present : read);
        return version;
    }

    /** Returns the version of a pending invalidation, or null. Redis still has the previous version. */
    private static String pending(CacheRule cacheRule, String path) {
        Renewal pending = cacheRule.steps() instanceof PolicySteps<?> steps
                        && steps.pending().isActive()
                ? steps.pending().renewal(new Target.Version(ResponseKeys.ofPathVersion(path)))
                : null;
        return pending != null && pending.marker() instanceof PathVersion version ? version.id() : null;
    }

    /** Keeps the version of a path for a response that was just stored. Returns whether Redis has confirmed that. */
    boolean keep(CacheRule cacheRule, String path, Duration storageTime) {
        try {
            cacheRule.origin().versions().extend(ResponseKeys.ofPathVersion(path), lifetime(cacheRule, storageTime));
            return true;
        } catch (RedisUnavailableException e) {
            return false;
        }
    }

    private static Duration lifetime(CacheRule cacheRule, Duration ofResponses) {
        return ofResponses.plus(cacheRule.policy().stampedeProtection().lease()).plus(MARGIN);
    }

    /** The version if it is known without asking Redis, else null. */
    String cached(CacheRule cacheRule, String path) {
        return cached(cacheRule, path, null);
    }

    /** @param expiring is told once about a version that is about to expire, to pass it to {@link #refresh}; may be null */
    String cached(CacheRule cacheRule, String path, BiConsumer<CacheRule, Known> expiring) {
        String pending = pending(cacheRule, path);
        if (pending != null) {
            return pending;
        }
        Known known = cached.getIfPresent(key(cacheRule, path));
        long age = known == null ? Long.MAX_VALUE : nanoTime.getAsLong() - known.since;
        if (age >= MAX_AGE_NANOS || known.id.equals(NONE)) {
            return null;
        }
        if (age >= REFRESH_AGE_NANOS && expiring != null && !known.refreshing) {
            known.refreshing = true;
            expiring.accept(cacheRule, known);
        }
        return known.id;
    }

    /** Reads versions again in one round trip. A version that cannot be read expires as usual. */
    void refresh(CacheRule cacheRule, List<Known> versions) {
        long asked = nanoTime.getAsLong();
        List<String> keys = new ArrayList<>(versions.size());
        versions.forEach(known -> keys.add(known.key.inCache()));
        List<Read<ResponseCacheEntry>> reads = cacheRule.steps().findAll(keys, BatchLookup.MAX_VALUE_BYTES, true);
        for (int i = 0; i < reads.size(); i++) {
            Known old = versions.get(i);
            if (reads.get(i).complete()) {
                // Keeps a version that a change has put there meanwhile.
                cached.asMap()
                        .replace(
                                old.key, old, new Known(old.key, id(reads.get(i).found()), asked));
            }
        }
    }

    /**
     * Remembers what was just read.
     *
     * @param found at {@link ResponseKeys#ofPathVersion}, or null
     * @return the version
     */
    String remember(CacheRule cacheRule, String path, Found<ResponseCacheEntry> found) {
        long now = nanoTime.getAsLong();
        Key key = key(cacheRule, path);
        // Rather one that a change has put there meanwhile.
        return cached.asMap()
                .merge(
                        key,
                        new Known(key, id(found), now),
                        (present, read) ->
                                now - present.since < MAX_AGE_NANOS && !present.id.equals(NONE) ? present : read)
                .id;
    }

    private static String id(Found<ResponseCacheEntry> found) {
        return found != null && found.value() instanceof PathVersion stored ? stored.id() : NONE;
    }

    private static Key key(CacheRule cacheRule, String path) {
        return new Key(cacheRule.name(), ResponseKeys.bounded(path));
    }

    /** Invalidates all responses of a path. */
    void renew(CacheRule cacheRule, String path) {
        Key key = key(cacheRule, path);
        Duration ttl = cacheRule.policy().ttl();
        PathVersion version = PathVersion.random(Role.OPTIONAL);
        cacheRule.steps().put(key.inCache(), version, lifetime(cacheRule, ttl));
        cached.put(key, new Known(key, version.id(), nanoTime.getAsLong()));
    }
}
