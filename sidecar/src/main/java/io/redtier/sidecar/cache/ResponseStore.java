package io.redtier.sidecar.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.handle.PolicySteps;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.sidecar.cache.ResponseCacheEntry.VaryPointer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks up and invalidates responses in Redis. Its methods may wait for Redis but for one; thread-safe. */
public final class ResponseStore {
    private static final Logger LOG = LoggerFactory.getLogger(ResponseStore.class);
    private static final int MAX_REMEMBERED = 10_000;
    private static final Duration REMEMBERED = Duration.ofMinutes(10);
    /** Pointers that are followed at most: a response may change the headers by which it varies. */
    private static final int MAX_READS = 3;

    /** What is stored is a third longer than the body, and both are there for a moment. */
    static final long COPIES = 2;

    private final PathVersions pathVersions = new PathVersions(System::nanoTime);
    private final ResponseHistory history = new ResponseHistory();
    private final BodyMemoryBudget bodyMemoryBudget;
    private final ReadLimits readLimits;
    private final ResponseWrites writes;
    /** {@code Vary} headers by URL: spares the round trip for the {@link VaryPointer}. */
    private final Cache<String, List<String>> varyByUrl = Caffeine.newBuilder()
            .maximumSize(MAX_REMEMBERED)
            .expireAfterWrite(REMEMBERED)
            .build();

    public ResponseStore(BodyMemoryBudget bodyMemoryBudget) {
        this.bodyMemoryBudget = bodyMemoryBudget;
        this.readLimits = new ReadLimits(bodyMemoryBudget);
        this.writes = new ResponseWrites(pathVersions, bodyMemoryBudget, readLimits, varyByUrl);
    }

    /**
     * The result of a lookup.
     *
     * @param key           of the response
     * @param vary          names of the headers whose values are part of the key
     * @param found         a {@link CachedResponse}, or null
     * @param pathVersion   current one; null: Redis is unavailable, and stale responses may be served
     * @param reservedBytes of {@link BodyMemoryBudget}, for the caller to release
     */
    public record CacheMatch(
            String key, List<String> vary, Found<ResponseCacheEntry> found, String pathVersion, long reservedBytes) {
        /** The same, to store something there. */
        CacheMatch withoutResponse() {
            return new CacheMatch(key, vary, null, pathVersion, 0);
        }

        public CachedResponse response() {
            return found == null ? null : (CachedResponse) found.value();
        }

        /** The response if it may be used for the request, whatever its age; or null. */
        CachedResponse usable(CacheRequest cacheRequest) {
            return found != null
                            && isValid()
                            && cacheRequest.refusal(response()).isEmpty()
                    ? response()
                    : null;
        }

        /** Whether the response is for others than the sender of a request, who is known. */
        boolean isForOthers(CacheRequest cacheRequest) {
            return found != null
                    && !cacheRequest.credentials().isNone()
                    && !cacheRequest.refusal(response()).isEmpty();
        }

        /** Whether it was chosen by headers of the key alone, and is not outdated by a change of its path. */
        private boolean isValid() {
            return vary.containsAll(response().vary()) && (pathVersion == null || hasVersion(pathVersion));
        }

        boolean hasVersion(String version) {
            return !version.equals(PathVersions.NONE)
                    && version.equals(response().pathVersion());
        }
    }

    /**
     * Looks up a response.
     *
     * @throws RedisUnavailableException      if Redis is, and nothing stale may be served
     * @throws BodyMemoryBudget.FullException if there is no room to read it
     */
    public CacheMatch find(CacheRequest cacheRequest) {
        CacheMatch match = find(cacheRequest, key -> read(cacheRequest.cacheRule(), key));
        if (match.found() == null) {
            return match;
        }
        readLimits.record(match.key(), match.response().bytes());
        long reserved = match.response().body().length;
        // It is there already; the next one finds less room.
        bodyMemoryBudget.reserve(reserved);
        return new CacheMatch(match.key(), match.vary(), match.found(), match.pathVersion(), reserved);
    }

    /** @param match has no response, or one whose body is left out; see {@link StoredHead} */
    record HeadMatch(CacheMatch match, int bodyLength) {}

    /**
     * Looks up a response without its body. If there is none, {@link #find} may still find one.
     *
     * @throws RedisUnavailableException if Redis is
     */
    HeadMatch findHead(CacheRequest cacheRequest) {
        AtomicInteger bodyLength = new AtomicInteger();
        CacheMatch match = find(cacheRequest, key -> {
            StoredHead head = StoredHead.read(cacheRequest.cacheRule(), key);
            if (head == null) {
                return null;
            }
            bodyLength.set(head.bodyLength());
            readLimits.record(key, head.found().value().bytes() + head.bodyLength());
            return head.found();
        });
        return new HeadMatch(match, bodyLength.get());
    }

    private CacheMatch find(CacheRequest cacheRequest, Function<String, Found<ResponseCacheEntry>> read) {
        CacheRule cacheRule = cacheRequest.cacheRule();
        String pathVersion = pathVersion(cacheRequest);
        String url = cacheRequest.url();
        List<String> vary = union(cacheRule.vary(), varyByUrl.getIfPresent(url));
        for (int reads = 1; ; reads++) {
            String key = ResponseKeys.of(cacheRequest.baseKey(), vary, cacheRequest.headers());
            Found<ResponseCacheEntry> found = read.apply(key);
            if (found != null && found.value() instanceof VaryPointer pointer && reads < MAX_READS) {
                vary = union(vary, pointer.vary());
                varyByUrl.put(url, vary);
                continue;
            }
            boolean isResponse = found != null && found.value() instanceof CachedResponse;
            return new CacheMatch(key, vary, isResponse ? found : null, pathVersion, 0);
        }
    }

    private Found<ResponseCacheEntry> read(CacheRule cacheRule, String key) {
        long room = COPIES * size(cacheRule, key);
        if (!bodyMemoryBudget.tryReserve(room)) {
            throw new BodyMemoryBudget.FullException(room);
        }
        try {
            return cacheRule.steps() instanceof PolicySteps<ResponseCacheEntry> cache
                    ? bodyMemoryBudget.unpacking(cache, limited -> limited.find(key))
                    : cacheRule.steps().find(key);
        } finally {
            bodyMemoryBudget.release(room);
        }
    }

    private static long size(CacheRule cacheRule, String key) {
        try {
            return cacheRule.steps().size(key);
        } catch (RedisUnavailableException e) {
            if (cacheRule.servesStale()) {
                return 0;
            }
            throw e;
        }
    }

    /**
     * Looks up many responses in one round trip.
     *
     * @return in the order of the requests; null for those that {@link #find} has to look up
     */
    List<CacheMatch> findAll(List<CacheRequest> cacheRequests) {
        if (cacheRequests.isEmpty()) {
            return List.of();
        }
        try {
            return new BatchLookup(pathVersions, readLimits, this::expected).find(cacheRequests);
        } catch (RuntimeException e) {
            LOG.debug("falling back to looking up responses individually", e);
            return Collections.nCopies(cacheRequests.size(), null);
        }
    }

    /**
     * The response that this process has in its memory; null: {@link #find} has to look it up. Waits for nothing.
     *
     * @param expiring is told if the version of the path should be passed to {@link #refresh} soon
     */
    CacheMatch findInMemory(CacheRequest cacheRequest, BiConsumer<CacheRule, PathVersions.Known> expiring) {
        CacheRule cacheRule = cacheRequest.cacheRule();
        String pathVersion = pathVersions.cached(cacheRule, cacheRequest.path(), expiring);
        if (pathVersion == null) {
            return null;
        }
        CacheMatch expected = expected(cacheRequest);
        Found<ResponseCacheEntry> found = cacheRule.steps().findNear(expected.key());
        return found != null && found.value() instanceof CachedResponse
                ? new CacheMatch(expected.key(), expected.vary(), found, pathVersion, 0)
                : null;
    }

    ReadLimits readLimits() {
        return readLimits;
    }

    PathVersions pathVersions() {
        return pathVersions;
    }

    /** Reads the versions of paths again before they expire. */
    void refresh(CacheRule cacheRule, List<PathVersions.Known> versions) {
        pathVersions.refresh(cacheRule, versions);
    }

    /** Where a response is, if the headers by which it varies are known. */
    CacheMatch expected(CacheRequest cacheRequest) {
        List<String> learned = varyByUrl.estimatedSize() == 0 ? null : varyByUrl.getIfPresent(cacheRequest.url());
        List<String> vary = union(cacheRequest.cacheRule().vary(), learned);
        return new CacheMatch(
                ResponseKeys.of(cacheRequest.baseKey(), vary, cacheRequest.headers()), vary, null, null, 0);
    }

    /** Remembers the headers by which a response varies, for the lookups that cannot ask Redis. */
    void learnVary(CacheRequest cacheRequest, CacheMatch cacheMatch, CachedResponse response) {
        varyByUrl.put(cacheRequest.url(), union(cacheMatch.vary(), response.vary()));
    }

    private String pathVersion(CacheRequest cacheRequest) {
        try {
            return pathVersions.current(cacheRequest.cacheRule(), cacheRequest.path());
        } catch (RedisUnavailableException e) {
            if (cacheRequest.cacheRule().servesStale()) {
                return null;
            }
            throw e;
        }
    }

    static List<String> union(List<String> one, List<String> other) {
        if (other == null || one.containsAll(other)) {
            return one;
        }
        TreeSet<String> all = new TreeSet<>(one);
        all.addAll(other);
        return List.copyOf(all);
    }

    ResponseWrites writes() {
        return writes;
    }

    /** Invalidates the responses of a request's path (RFC 9111, section 4.4). */
    void invalidate(CacheRequest cacheRequest) {
        CacheRule cacheRule = cacheRequest.cacheRule();
        pathVersions.renew(cacheRule, cacheRequest.path());
        cacheRequest.baseKeysOfWrite().forEach(cacheRule.steps()::invalidate);
    }

    /** The same of a path alone; the rule may have been removed meanwhile, and be null then. */
    void invalidate(CacheRule cacheRule, String path) {
        if (cacheRule != null) {
            pathVersions.renew(cacheRule, path);
        }
    }

    /** Deletes a response that may not be used any more. */
    void delete(CacheRequest cacheRequest, CacheMatch cacheMatch) {
        cacheRequest.cacheRule().steps().invalidate(cacheMatch.key());
    }

    ResponseHistory history() {
        return history;
    }
}
