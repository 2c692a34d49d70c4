package io.redtier.sidecar.cache;

import io.redtier.httprules.cache.CacheControlParser;
import io.redtier.httprules.cache.Credentials;
import io.redtier.runtime.document.HttpCaching.CacheMode;
import io.vertx.core.MultiMap;
import java.util.List;

/**
 * Decides whether a response to a request with credentials may be shared with others: RFC 9111, section 3.5, and the like for
 * cookies, of which no RFC speaks. Pure functions.
 */
final class SharedResponseRules {
    private SharedResponseRules() {}

    /** Whether the app's headers mark a response as shared. */
    static boolean isMarked(ResponseCacheControl cacheControl, CacheControlParser directives) {
        return cacheControl.saysFresh() || directives.has("public") || directives.has("s-maxage");
    }

    static boolean isMarked(CachedResponse stored) {
        ResponseCacheControl cacheControl = stored.cacheControl();
        // What marks a response without saying how long it is fresh is looked up only where it may be there.
        return cacheControl.saysFresh()
                || (cacheControl.shared() && isMarked(cacheControl, CacheControlParser.ofResponse(stored.headerMap())));
    }

    /** Returns whether the app has marked a failure as that of one client. */
    static boolean isPrivateFailure(MultiMap headers) {
        return headers.contains("Set-Cookie")
                || CacheControlParser.ofResponse(headers).has("private");
    }

    /** Why a stored response may not answer a request, see {@link #refusal(Credentials, ResponseCacheControl, boolean, List, CacheMode)}. */
    static String refusal(Credentials credentials, CachedResponse stored, CacheMode mode) {
        return refusal(credentials, stored.cacheControl(), isMarked(stored), stored.vary(), mode);
    }

    /**
     * Why a response is not shared between the sender of this request and others.
     *
     * @param marked see {@link #isMarked}
     * @param vary   names of the headers by which it was chosen, in lower case
     * @return a token for {@code Cache-Status}: the header that tells who asks, or {@code unmarked}; empty if it is shared
     */
    static String refusal(
            Credentials credentials,
            ResponseCacheControl cacheControl,
            boolean marked,
            List<String> vary,
            CacheMode mode) {
        if (!cacheControl.shared()) {
            if (credentials.authorized()) {
                return "authorization";
            }
            for (String name : credentials.secrets()) {
                if (!vary.contains(name)) {
                    return name;
                }
            }
        }
        if (mode == CacheMode.All || marked) {
            return "";
        }
        boolean mayBeAnybodys = cacheControl.fresh() == ResponseCacheControl.UNSAID
                || mode == CacheMode.OriginHeaders && cacheControl.fresh() != 0;
        if (mayBeAnybodys) {
            return "unmarked";
        }
        for (String name : credentials.others()) {
            if (!vary.contains(name)) {
                return name;
            }
        }
        return "";
    }
}
