package io.redtier.sidecar.cache;

import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.proxy.CacheSteps.Read;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Looks up the responses to several requests in one round trip, together with the versions of their paths. Its methods may
 * wait for Redis.
 *
 * @param expected where the response to a request probably is
 */
record BatchLookup(PathVersions pathVersions, ReadLimits readLimits, Function<CacheRequest, CacheMatch> expected) {
    /** Longer values are read one by one unless their size is known, so that a batch takes little memory. */
    static final int MAX_VALUE_BYTES = 32 * 1024;

    /** In the order of the requests; null for those that take more than this round trip. */
    List<CacheMatch> find(List<CacheRequest> cacheRequests) {
        CacheMatch[] matches = new CacheMatch[cacheRequests.size()];
        IdentityHashMap<CacheRule, List<Integer>> byRule = new IdentityHashMap<>();
        for (int i = 0; i < matches.length; i++) {
            byRule.computeIfAbsent(cacheRequests.get(i).cacheRule(), cacheRule -> new ArrayList<>())
                    .add(i);
        }
        byRule.forEach((cacheRule, indices) -> {
            List<CacheMatch> some =
                    find(cacheRule, indices.stream().map(cacheRequests::get).toList());
            for (int i = 0; i < some.size(); i++) {
                matches[indices.get(i)] = some.get(i);
            }
        });
        return Arrays.asList(matches);
    }

    private List<CacheMatch> find(CacheRule cacheRule, List<CacheRequest> cacheRequests) {
        List<CacheMatch> candidates = cacheRequests.stream().map(expected).toList();
        Map<String, String> versions = new HashMap<>();
        LinkedHashSet<String> unknown = new LinkedHashSet<>();
        for (CacheRequest cacheRequest : cacheRequests) {
            String version = pathVersions.cached(cacheRule, cacheRequest.path());
            if (version == null) {
                unknown.add(cacheRequest.path());
            } else {
                versions.put(cacheRequest.path(), version);
            }
        }
        List<Read<ResponseCacheEntry>> reads = read(cacheRule, candidates, List.copyOf(unknown), versions);
        List<CacheMatch> matches = new ArrayList<>(cacheRequests.size());
        for (int i = 0; i < cacheRequests.size(); i++) {
            matches.add(match(
                    candidates.get(i),
                    reads.get(i),
                    versions.get(cacheRequests.get(i).path())));
        }
        return matches;
    }

    /** Reads the candidates, and adds the versions of the paths whose version is unknown. */
    private List<Read<ResponseCacheEntry>> read(
            CacheRule cacheRule, List<CacheMatch> candidates, List<String> unknown, Map<String, String> versions) {
        List<String> keys = new ArrayList<>(candidates.size() + unknown.size());
        candidates.forEach(candidate -> keys.add(candidate.key()));
        List<String> versionKeys =
                unknown.stream().map(ResponseKeys::ofPathVersion).toList();
        // Replicas may not have heard of a change yet.
        boolean apart = cacheRule.policy().readFrom() != ReadFrom.Primary;
        int limit = readLimits.reserve(keys);
        if (!apart) {
            keys.addAll(versionKeys);
        }
        List<Read<ResponseCacheEntry>> reads;
        try {
            reads = cacheRule.steps().findAll(keys, limit, false);
        } finally {
            readLimits.release(limit, candidates.size());
        }
        List<Read<ResponseCacheEntry>> versionReads = apart && !versionKeys.isEmpty()
                ? cacheRule.steps().findAll(versionKeys, MAX_VALUE_BYTES, true)
                : reads.subList(candidates.size(), reads.size());
        for (int i = 0; i < versionReads.size(); i++) {
            if (versionReads.get(i).complete()) {
                String path = unknown.get(i);
                versions.put(
                        path,
                        pathVersions.remember(
                                cacheRule, path, versionReads.get(i).found()));
            }
        }
        return reads;
    }

    static CacheMatch match(CacheMatch candidate, Read<ResponseCacheEntry> read, String pathVersion) {
        boolean elsewhere = read.found() != null && !(read.found().value() instanceof CachedResponse);
        return pathVersion == null || !read.complete() || elsewhere
                ? null
                : new CacheMatch(candidate.key(), candidate.vary(), read.found(), pathVersion, 0);
    }
}
