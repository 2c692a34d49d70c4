package io.redtier.sidecar.cache;

import io.redtier.httprules.cache.CacheControlParser;
import io.redtier.httprules.cache.Credentials;
import io.redtier.runtime.document.HttpCaching.CacheMode;
import io.vertx.core.MultiMap;
import java.util.List;

/**
 * Decides whether a response is shared between an identified sender and others. RFC 9111, section 3.5, covers only
 * {@code Authorization}, and expects apps to mark every other personal response as private, which they often forget. Pure
 * functions.
 */
final class SharedResponseRules {
    private SharedResponseRules() {}

    /**
     * Returns whether the app has declared a response the same for all users. {@code s-maxage=0} says the opposite. Next to
     * {@code CDN-Cache-Control}, apps usually leave {@code public} in {@code Cache-Control}.
     *
     * @param directives see {@link CacheControlParser#ofResponse}
     */
    static boolean isPublic(MultiMap headers, CacheControlParser directives) {
        return isPublic(directives)
                || (directives.targeted() && isPublic(CacheControlParser.of(headers.getAll("Cache-Control"))));
    }

    private static boolean isPublic(CacheControlParser directives) {
        return (directives.has("public") || directives.millis("s-maxage", 0) > 0)
                && !directives.has("private")
                && !directives.malformed();
    }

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

    /** Returns why a stored response may not answer a request, or an empty string if it may. */
    static String refusal(Credentials credentials, CachedResponse stored, CacheMode mode) {
        return refusal(credentials, stored.cacheControl(), isMarked(stored), stored.vary(), mode);
    }

    /**
     * Returns why the response to a request may not be stored. In the default mode, a lifetime alone is not enough, because
     * apps also let browsers keep personal pages.
     *
     * @param marked see {@link #isMarked}
     * @param vary   the request headers by which the response was chosen, in lower case
     * @return a token for {@code Cache-Status}: the identifying header, or {@code unmarked}; empty if it may be stored
     */
    static String storeRefusal(
            Credentials credentials,
            ResponseCacheControl cacheControl,
            boolean marked,
            List<String> vary,
            CacheMode mode) {
        return refusal(
                credentials, cacheControl, mode == CacheMode.Anonymous ? cacheControl.shared() : marked, vary, mode);
    }

    private static String refusal(
            Credentials credentials,
            ResponseCacheControl cacheControl,
            boolean marked,
            List<String> vary,
            CacheMode mode) {
        if (!cacheControl.shared()) {
            String credential = credentials.authorized() ? "authorization" : firstOutside(vary, credentials.secrets());
            if (!credential.isEmpty()) {
                return credential;
            }
        }
        if (mode == CacheMode.All || marked) {
            return "";
        }
        if (mode == CacheMode.OriginHeaders && cacheControl.fresh() != 0) {
            return "unmarked";
        }
        String identity = firstOutside(vary, credentials.identities());
        return identity.isEmpty() ? firstOutside(vary, credentials.unknown()) : identity;
    }

    /** Returns the first name that is not part of the key, or an empty string. */
    private static String firstOutside(List<String> vary, List<String> names) {
        for (String name : names) {
            if (!vary.contains(name)) {
                return name;
            }
        }
        return "";
    }
}
