package io.redtier.httprules.cache;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.List;

/**
 * The {@code Cache-Control} of a request (RFC 9111, section 5.2.1). Immutable.
 *
 * @param reload       whether nothing stored may be used without asking the app
 * @param noStore      whether nothing may be stored of it
 * @param onlyIfCached whether it must not reach the app
 * @param maxAge       oldest response that it takes, ms
 * @param minFresh     for how long the response must be fresh, ms
 */
public record RequestCacheControl(boolean reload, boolean noStore, boolean onlyIfCached, long maxAge, long minFresh) {
    private static final CharSequence PRAGMA = HttpHeaders.createOptimized("Pragma");

    /** The directives of a request without the header. */
    public static final RequestCacheControl NONE = new RequestCacheControl(false, false, false, Long.MAX_VALUE, 0);

    public static RequestCacheControl of(MultiMap headers) {
        if (!headers.contains(HttpHeaders.CACHE_CONTROL) && !headers.contains(PRAGMA)) {
            return NONE;
        }
        List<String> values = headers.getAll("Cache-Control");
        CacheControlParser directives = CacheControlParser.of(values);
        boolean pragma = values.isEmpty() && headers.contains("Pragma", "no-cache", true);
        return new RequestCacheControl(
                directives.has("no-cache") || pragma,
                directives.has("no-store"),
                directives.has("only-if-cached"),
                directives.millis("max-age", Long.MAX_VALUE),
                directives.millis("min-fresh", 0));
    }

    /** Whether it accepts no stale response. */
    public boolean isStrict() {
        return reload || maxAge != Long.MAX_VALUE || minFresh > 0;
    }
}
