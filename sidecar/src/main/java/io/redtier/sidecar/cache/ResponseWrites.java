package io.redtier.sidecar.cache;

import com.github.benmanes.caffeine.cache.Cache;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.handle.PolicySteps;
import io.redtier.runtime.cache.handle.StepLeases;
import io.redtier.runtime.load.LeaseAnswer;
import io.redtier.runtime.proxy.CacheLease;
import io.redtier.sidecar.cache.ResponseCacheEntry.VaryPointer;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Takes the leases to fill the cache, and stores responses under them. Its methods may wait for Redis; thread-safe. */
final class ResponseWrites {
    private final PathVersions pathVersions;
    private final BodyMemoryBudget bodyMemoryBudget;
    private final ReadLimits readLimits;
    private final Cache<String, List<String>> varyByUrl;

    ResponseWrites(
            PathVersions pathVersions,
            BodyMemoryBudget bodyMemoryBudget,
            ReadLimits readLimits,
            Cache<String, List<String>> varyByUrl) {
        this.pathVersions = pathVersions;
        this.bodyMemoryBudget = bodyMemoryBudget;
        this.readLimits = readLimits;
        this.varyByUrl = varyByUrl;
    }

    /** The right to fill the cache with a response, requested under this version of its path. */
    record FillLease(CacheLease<ResponseCacheEntry> lease, String pathVersion) {
        static FillLease of(CacheLease<ResponseCacheEntry> lease, String pathVersion) {
            return lease == null ? null : new FillLease(lease, pathVersion);
        }
    }

    /** See {@link StepLeases.Asked}; the lease is null unless it was granted. */
    record Claimed(FillLease fillLease, LeaseAnswer answer) {}

    /**
     * Asks for the lease to fill the cache after a miss.
     *
     * @param exclusive whether other requests are to wait for this one
     * @throws RedisUnavailableException if Redis is
     */
    Claimed claim(CacheRequest cacheRequest, CacheMatch cacheMatch, boolean exclusive) {
        PolicySteps<ResponseCacheEntry> cache = cacheRequest.cacheRule().origin();
        // Before the app is asked, so that its response is outdated by whatever changes from now on.
        String pathVersion = pathVersions.forLoad(cacheRequest.cacheRule(), cacheRequest.path());
        if (!exclusive) {
            return new Claimed(FillLease.of(cache.leases().sharedLease(cacheMatch.key()), pathVersion), null);
        }
        // The lookup may have rejected a current response, because it knew only an earlier version.
        boolean replace = cacheMatch.found() != null
                && (pathVersion.equals(cacheMatch.pathVersion()) || !cacheMatch.hasVersion(pathVersion));
        StepLeases.Asked<ResponseCacheEntry> asked =
                bodyMemoryBudget.unpacking(cache, limited -> limited.leases().ask(cacheMatch.key(), replace));
        return new Claimed(FillLease.of(asked.claim().lease(), pathVersion), asked.answer());
    }

    /** As {@link #claim}, to revalidate a response in the background; null if another request does. */
    FillLease claimRefresh(CacheRequest cacheRequest, CacheMatch cacheMatch) {
        String pathVersion = pathVersions.forLoad(cacheRequest.cacheRule(), cacheRequest.path());
        return FillLease.of(cacheRequest.cacheRule().steps().claimRefresh(cacheMatch.key()), pathVersion);
    }

    /** Stores a response under its lease, if there is room for what is sent to Redis. Returns whether it is stored. */
    boolean store(CacheRequest cacheRequest, CacheMatch cacheMatch, FillLease fillLease, CachedResponse response) {
        long room = ResponseStore.COPIES * response.body().length;
        if (fillLease.pathVersion().equals(PathVersions.NONE) || !bodyMemoryBudget.tryReserve(room)) {
            fillLease.lease().release();
            return false;
        }
        try {
            CacheRule cacheRule = cacheRequest.cacheRule();
            return write(cacheRequest, cacheMatch, fillLease, response)
                    && pathVersions.keep(
                            cacheRule, cacheRequest.path(), Freshness.storageTime(response, cacheRule.policy()));
        } finally {
            bodyMemoryBudget.release(room);
        }
    }

    private boolean write(
            CacheRequest cacheRequest, CacheMatch cacheMatch, FillLease fillLease, CachedResponse response) {
        Duration storageTime =
                Freshness.storageTime(response, cacheRequest.cacheRule().policy());
        Set<String> tags = response.tags();
        CacheLease<ResponseCacheEntry> tagged =
                tags.isEmpty() ? fillLease.lease() : fillLease.lease().tagged(tags);
        if (cacheMatch.vary().containsAll(response.vary())) {
            readLimits.record(cacheMatch.key(), response.bytes());
            return tagged.store(response, storageTime);
        }
        List<String> vary = ResponseStore.union(cacheMatch.vary(), response.vary());
        // The pointer first: if its key was invalidated meanwhile, so is the response.
        if (fillLease
                .lease()
                .store(new VaryPointer(vary), cacheRequest.cacheRule().policy().ttl())) {
            varyByUrl.put(cacheRequest.url(), vary);
            String key = ResponseKeys.of(cacheRequest.baseKey(), vary, cacheRequest.headers());
            return tagged.storeAt(key, response, storageTime);
        }
        return false;
    }
}
