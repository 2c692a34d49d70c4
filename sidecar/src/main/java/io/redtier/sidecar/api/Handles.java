package io.redtier.sidecar.api;

import io.redtier.runtime.AsyncLock;
import io.redtier.runtime.AsyncRateLimiter;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.cache.handle.PolicySteps;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.proxy.ProxyCache;
import io.redtier.runtime.queue.StreamQueue;
import io.redtier.runtime.redis.KeyLength;
import io.redtier.runtime.writebehind.WriteBehindCache;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Gives the library's handles for the names in the workload's policies, and for no others. For one event loop. */
final class Handles {

    private final Redtier redtier;
    private final Map<String, AsyncLock> locks = new HashMap<>();
    private final Map<String, StreamQueue<RawJson>> queues = new HashMap<>();
    private final Map<String, PolicySteps<RawJson>> steps = new HashMap<>();
    private long generation;

    Handles(Redtier redtier) {
        this.redtier = redtier;
    }

    /** @throws ApiException if the sidecar has no policies yet */
    PolicyDocument document() {
        PolicyDocument current = redtier.document()
                .orElseThrow(() -> ApiException.temporary(
                        "no-policy",
                        "No policy",
                        "the sidecar has not received the workload's policies yet; try again, and check that a policy"
                                + " targets this workload"));
        if (current.generation() != generation) {
            generation = current.generation();
            locks.keySet().retainAll(current.locks().keySet());
            queues.keySet().retainAll(current.queues().keySet());
            steps.keySet().retainAll(current.caches().keySet());
        }
        return current;
    }

    AsyncLock lock(String name) {
        entry("lock", name, document().locks());
        return locks.computeIfAbsent(name, redtier::asyncLock);
    }

    StreamQueue<RawJson> queue(String name) {
        entry("queue", name, document().queues());
        return queues.computeIfAbsent(name, known -> (StreamQueue<RawJson>) redtier.queue(known, RawJson.class));
    }

    AsyncRateLimiter limiter(String name) {
        entry("limit", name, document().limits());
        return redtier.asyncLimiter();
    }

    ProxyCache<RawJson> cache(String name) {
        cachePolicy(name);
        return redtier.internals().asyncCache(name, RawJson.class);
    }

    /** Returns a cache that decompresses values of up to this size. */
    ProxyCache<RawJson> cache(String name, int unpackedBytes) {
        cachePolicy(name);
        return redtier.internals().asyncCache(name, RawJson.class, UnpackLimit.of(unpackedBytes));
    }

    PolicySteps<RawJson> steps(String name) {
        return steps.computeIfAbsent(
                name, known -> (PolicySteps<RawJson>) redtier.internals().cacheSteps(known, RawJson.class));
    }

    WriteBehindCache<RawJson> blockingCache(String name) {
        cachePolicy(name);
        return redtier.internals().blockingCache(name, RawJson.class);
    }

    /** Returns the policy of a cache, and checks that it holds JSON values. */
    CacheEntry valueCache(String name) {
        CacheEntry policy = cachePolicy(name);
        if (policy.http() != null) {
            throw ApiException.badRequest("cache \"" + name
                    + "\" holds HTTP responses, which are not JSON; use a cache without http for values");
        }
        return policy;
    }

    /** Returns the policy of the cache whose key a call names, and checks that key. */
    CacheEntry valuesOf(Call call) {
        CacheEntry policy = valueCache(call.name());
        if (call.key().length() > KeyLength.MAX) {
            throw ApiException.badRequest(
                    "the key has " + call.key().length() + " characters; use 1 to " + KeyLength.MAX);
        }
        return policy;
    }

    boolean isReachable(CacheEntry policy) {
        return redtier.health().clusters().getOrDefault(policy.cluster(), false);
    }

    CompletionStage<Boolean> invalidateTags(List<String> tags) {
        return redtier.invalidateTagsAsync(tags);
    }

    private CacheEntry cachePolicy(String name) {
        Map<String, CacheEntry> caches = document().caches();
        if (!caches.containsKey(name)) {
            redtier.internals().reportUndeclaredCache(name);
        }
        return entry("cache", name, caches);
    }

    private static <E> E entry(String kind, String name, Map<String, E> entries) {
        E entry = entries.get(name);
        if (entry == null) {
            throw new UnknownPolicyException(kind, name, entries.keySet());
        }
        return entry;
    }
}
