package io.redtier.sidecar.cache;

import io.redtier.httprules.cache.Credentials;
import io.redtier.runtime.document.CacheEntry;
import io.vertx.core.MultiMap;

/** What the cache does with a response of the app, both for a waiting client and in the background. Pure. */
sealed interface FillDecision {
    /** The response replaces the stored response, once its body has arrived. */
    record Store(ResponseCacheControl cacheControl) implements FillDecision {}

    /** A 304 has confirmed the stored body, which is stored again with these headers. */
    record Freshen(MultiMap headers, ResponseCacheControl cacheControl) implements FillDecision {}

    /**
     * The response cannot be stored, and makes the stored response outdated.
     *
     * @param detail the reason, for {@code Cache-Status}
     */
    record Delete(String detail) implements FillDecision {}

    /**
     * The response cannot be stored, and says nothing about the stored response.
     *
     * @param detail the reason, for {@code Cache-Status}
     */
    record Keep(String detail) implements FillDecision {}

    /**
     * The start of a response.
     *
     * @param length the declared length of the body, or -1
     */
    record Head(int status, MultiMap headers, long length) {}

    /**
     * Decides what happens to a response.
     *
     * @param stored      the response whose validators the app has received, or null
     * @param credentials those of the request
     * @param now         ms since 1970
     */
    static FillDecision of(CachedResponse stored, Head head, Credentials credentials, CacheEntry policy, long now) {
        boolean notModified = head.status() == 304;
        if (head.status() >= 500 || (notModified && stored == null)) {
            return new Keep("status");
        }
        MultiMap headers = notModified ? Revalidation.freshened(stored, head.headers()) : head.headers();
        ResponseCachingPolicy.Decision decision = ResponseCachingPolicy.decide(
                notModified ? stored.status() : head.status(), headers, credentials, policy, now);
        if (decision.cacheControl() == null) {
            // One user's page says nothing about the visitors' page, unless the app has stopped calling it public.
            boolean personal = stored != null
                    && !stored.cacheControl().shared()
                    && credentials.hasIdentityOrUnknown(decision.refusal());
            return personal ? new Keep(decision.refusal()) : new Delete(decision.refusal());
        }
        if (notModified) {
            return new Freshen(headers, decision.cacheControl());
        }
        if (policy.overBudget() != null) {
            return new Delete("over-budget");
        }
        return head.length() > CacheRule.maxBodyBytes(policy)
                ? new Delete("too-large")
                : new Store(decision.cacheControl());
    }
}
