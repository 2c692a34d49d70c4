package io.redtier.sidecar.cache;

import io.redtier.httprules.cache.CacheControlParser;
import io.redtier.httprules.cache.Credentials;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.HttpCaching.CacheMode;
import io.vertx.core.MultiMap;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;

/** Decides whether a response is cacheable, and for how long it is fresh (RFC 9111, sections 3 and 4.2.1). Pure functions. */
public final class ResponseCachingPolicy {
    private static final Set<Integer> CACHEABLE_BY_DEFAULT = Set.of(200, 203, 204, 300, 301, 308, 404, 410);
    /** Only as long as the app says. */
    private static final Set<Integer> CACHEABLE_IF_FRESH = Set.of(302, 307);

    private ResponseCachingPolicy() {}

    /**
     * Whether a response is stored.
     *
     * @param cacheControl null: it is not
     * @param refusal      why not, as a token for {@code Cache-Status}
     */
    record Decision(ResponseCacheControl cacheControl, String refusal) {
        static Decision refuse(String refusal) {
            return new Decision(null, refusal);
        }
    }

    /**
     * @param credentials of the request
     * @param now ms since 1970
     */
    static Decision decide(int status, MultiMap headers, Credentials credentials, CacheEntry policy, long now) {
        if (!CACHEABLE_BY_DEFAULT.contains(status) && !CACHEABLE_IF_FRESH.contains(status)) {
            return Decision.refuse("status");
        }
        if (headers.contains("Set-Cookie")) {
            return Decision.refuse("set-cookie");
        }
        CacheControlParser directives = CacheControlParser.ofResponse(headers);
        for (String directive : new String[] {"no-store", "private"}) {
            if (directives.has(directive)) {
                return Decision.refuse(directive);
            }
        }
        if (directives.malformed()) {
            return Decision.refuse("malformed-cache-control");
        }
        if (headers.getAll("Vary").stream().anyMatch(value -> value.contains("*"))) {
            return Decision.refuse("vary");
        }
        if (policy.hasTags() && !TagHeaders.areValid(headers)) {
            return Decision.refuse("tags");
        }
        String type = headers.get("Content-Type");
        if (type != null && type.toLowerCase(Locale.ROOT).startsWith("text/event-stream")) {
            return Decision.refuse("stream");
        }
        ResponseCacheControl cacheControl = cacheControl(headers, directives, now);
        boolean validated = headers.contains("ETag") || headers.contains("Last-Modified");
        // Those who wait for it would get it, too.
        boolean expired = cacheControl.saysFresh() && cacheControl.fresh() <= Revalidation.age(headers);
        if ((cacheControl.fresh() == 0 || expired && cacheControl.whileRevalidate() == 0 && cacheControl.ifError() == 0)
                        && !validated
                || cacheControl.fresh() == ResponseCacheControl.UNSAID && CACHEABLE_IF_FRESH.contains(status)
                || Freshness.maxLifetime(status, policy) == 0) {
            return Decision.refuse("not-fresh");
        }
        CacheMode mode = policy.http().cacheModeOrDefault();
        ResponseCacheControl stored = mode == CacheMode.Anonymous
                ? cacheControl.withShared(SharedResponseRules.isPublic(headers, directives))
                : cacheControl;
        String refusal = SharedResponseRules.storeRefusal(
                credentials,
                stored,
                SharedResponseRules.isMarked(stored, directives),
                Revalidation.vary(headers),
                mode);
        return refusal.isEmpty() ? new Decision(stored, "") : Decision.refuse(refusal);
    }

    /**
     * Returns how a response may be used. Unlike in RFC 9111, {@code s-maxage} does not cancel {@code stale-while-revalidate}
     * and {@code stale-if-error}. {@code s-maxage=0} does, because apps use it to keep personal pages out of shared caches.
     *
     * @param directives of the same response; see {@link CacheControlParser#ofResponse}
     */
    public static ResponseCacheControl cacheControl(MultiMap headers, CacheControlParser directives, long now) {
        boolean neverStale = directives.has("must-revalidate")
                || directives.has("proxy-revalidate")
                || directives.has("no-cache")
                || directives.millis("s-maxage", ResponseCacheControl.UNSAID) == 0;
        return new ResponseCacheControl(
                directives.has("no-cache") ? 0 : freshnessLifetime(headers, directives, now),
                neverStale ? 0 : directives.millis("stale-while-revalidate", 0),
                neverStale ? 0 : directives.millis("stale-if-error", 0),
                neverStale || directives.has("s-maxage"),
                directives.has("public") || directives.has("s-maxage") || directives.has("must-revalidate"));
    }

    private static long freshnessLifetime(MultiMap headers, CacheControlParser directives, long now) {
        if (directives.has("s-maxage") || directives.has("max-age")) {
            return directives.millis("s-maxage", directives.millis("max-age", 0));
        }
        if (directives.targeted() || !headers.contains("Expires")) {
            return ResponseCacheControl.UNSAID;
        }
        OptionalLong expires = HttpDates.millis(headers.get("Expires"), now);
        // What is no date, such as 0, means that it has expired.
        return expires.isEmpty()
                ? 0
                : Math.max(
                        0,
                        expires.getAsLong()
                                - HttpDates.millis(headers.get("Date"), now).orElse(now));
    }
}
