package io.redtier.sidecar.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.redtier.httprules.cache.Credentials;
import io.redtier.runtime.document.HttpCaching.CacheMode;
import io.redtier.runtime.invalidation.VersionMarker.Role;
import io.redtier.sidecar.cache.ResponseCacheEntry.PathVersion;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import java.time.Duration;
import java.util.List;

/**
 * Remembers whether the last response of a URL could be shared, so that a request waits for another only if that is likely to
 * help. It never decides whether a response is stored or shared. Thread-safe.
 */
final class ResponseHistory {

    private static final long MAX_BYTES = 1 << 20;
    private static final int ENTRY_BYTES = 200;
    private static final Duration UNSHARED_FOR = Duration.ofSeconds(30);

    /** What decides with whom a response is shared. */
    private record Audience(ResponseCacheControl cacheControl, boolean marked, List<String> vary) {}

    private final Cache<String, Audience> shared = bounded().build();

    /** The version of the path when a response could not be shared; empty if no write has set it. */
    private final Cache<String, String> unshared =
            bounded().expireAfterWrite(UNSHARED_FOR).build();

    private static Caffeine<String, Object> bounded() {
        return Caffeine.newBuilder()
                .maximumWeight(MAX_BYTES)
                .weigher((String key, Object value) -> ENTRY_BYTES + key.length());
    }

    void recordShared(CacheRequest request, CacheMatch match, CachedResponse response) {
        unshared.invalidate(key(request, match));
        shared.put(
                request.url(),
                new Audience(response.cacheControl(), SharedResponseRules.isMarked(response), response.vary()));
    }

    void recordUnshared(CacheRequest request, CacheMatch match) {
        shared.invalidate(request.url());
        unshared.put(key(request, match), lastWrite(match));
    }

    /** Returns whether the last response to such a request could not be shared, and the path has not been written to since. */
    boolean wasUnshared(CacheRequest request, CacheMatch match) {
        String version = unshared.getIfPresent(key(request, match));
        return version != null && (match.pathVersion() == null || version.equals(lastWrite(match)));
    }

    /**
     * Returns the key of the load for which a request should wait, or null if waiting is unlikely to help. A request that
     * names a user waits only if the URL is known to be shared. Until then, requests with unknown headers wait for those with
     * the same values: users do not wait for each other, and a proxy's header does not end the stampede protection.
     */
    String waitKey(CacheRequest request, CacheMatch match) {
        if (wasUnshared(request, match)) {
            return null;
        }
        String key = request.loadKey(match);
        Credentials credentials = request.credentials();
        if (credentials.isNone()) {
            return key;
        }
        if (match.found() != null && !match.isForOthers(request)) {
            return request.mayReplace(match.response()) ? key : null;
        }
        Audience last = shared.getIfPresent(request.url());
        if (last != null) {
            CacheMode mode = request.cacheRule().policy().http().cacheModeOrDefault();
            if (!SharedResponseRules.storeRefusal(credentials, last.cacheControl(), last.marked(), last.vary(), mode)
                    .isEmpty()) {
                return null;
            }
            if (match.vary().containsAll(last.vary())) {
                return key;
            }
        }
        return credentials.namesUser() ? null : ResponseKeys.of(key, credentials.unknown(), request.headers());
    }

    private static String lastWrite(CacheMatch match) {
        String version = match.pathVersion();
        return version == null || new PathVersion(version).role() == Role.INITIAL ? "" : version;
    }

    private static String key(CacheRequest request, CacheMatch match) {
        return request.cacheRule().name() + ' ' + request.loadKey(match);
    }
}
