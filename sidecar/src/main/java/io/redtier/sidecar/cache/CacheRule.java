package io.redtier.sidecar.cache;

import io.redtier.httprules.cache.CredentialHeaders;
import io.redtier.httprules.cache.KeyQuery;
import io.redtier.runtime.cache.handle.PolicySteps;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.limit.PathPattern;
import io.redtier.runtime.proxy.CacheSteps;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/**
 * A cache of the policy document for the responses of some paths. Immutable.
 *
 * @param name   in the document
 * @param policy its entry there
 * @param paths  whose responses it caches
 * @param vary   names of the request headers that are part of each cache key, in lower case and sorted
 * @param credentialHeaders finds the credentials of requests
 * @param keyPrefix the start of the keys of responses, see {@link CredentialHeaders#fingerprint}
 * @param keyQuery selects the part of a query that belongs to the key
 * @param redirecting the URLs to which {@code keyQuery} does not apply
 * @param steps  the cache itself
 */
public record CacheRule(
        String name,
        CacheEntry policy,
        List<PathPattern> paths,
        List<String> vary,
        CredentialHeaders credentialHeaders,
        String keyPrefix,
        KeyQuery keyQuery,
        RedirectingUrls redirecting,
        CacheSteps<ResponseCacheEntry> steps) {
    /** @param limits those of the workload, which name its tokens and secrets */
    public static CacheRule of(
            String name, CacheEntry policy, Collection<LimitEntry> limits, CacheSteps<ResponseCacheEntry> steps) {
        TreeSet<String> vary = new TreeSet<>();
        policy.http().vary().forEach(header -> vary.add(header.toLowerCase(Locale.ROOT)));
        CredentialHeaders credentials = new CredentialHeaders(policy.http(), limits);
        return new CacheRule(
                name,
                policy,
                policy.http().paths().stream().map(PathPattern::of).toList(),
                List.copyOf(vary),
                credentials,
                ResponseKeys.prefix(credentials.fingerprint()),
                KeyQuery.of(policy.http(), limits),
                new RedirectingUrls(),
                steps);
    }

    /** Returns the cache with the methods that decide when the app is asked. */
    PolicySteps<ResponseCacheEntry> origin() {
        return (PolicySteps<ResponseCacheEntry>) steps;
    }

    boolean matches(List<String> segments) {
        for (PathPattern pattern : paths) {
            if (pattern.matches(segments)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the size of the largest body that is stored, which leaves room for the headers. */
    static int maxBodyBytes(CacheEntry policy) {
        return (int) Math.min(Integer.MAX_VALUE / 2, policy.storage().maxValueSize() / 16 * 15);
    }

    /** Returns whether clients get responses without their tag headers. */
    boolean hidesTags() {
        return hidesTags(policy);
    }

    static boolean hidesTags(CacheEntry policy) {
        return policy.hasTags() && !policy.tags().forwardHeaders();
    }

    boolean servesStale() {
        return policy.onRedisFailure().mode() == OnRedisFailure.Mode.ServeStale;
    }

    boolean failsWithoutRedis() {
        return policy.onRedisFailure().mode() == OnRedisFailure.Mode.Fail;
    }
}
