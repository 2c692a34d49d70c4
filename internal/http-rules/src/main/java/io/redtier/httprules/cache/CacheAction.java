package io.redtier.httprules.cache;

import io.redtier.runtime.document.HttpCaching;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What the response cache does with a request. */
public enum CacheAction {
    /** Looks up the response. */
    LOOKUP,
    /** Invalidates the responses that the request changes. */
    INVALIDATE,
    /** Forwards the request to the app. */
    BYPASS;

    private static final Set<HttpMethod> SAFE =
            Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS, HttpMethod.TRACE);
    /** With these an app may answer something else than what the request line asks for. */
    private static final List<CharSequence> OVERRIDES =
            names("X-Original-URL", "X-Rewrite-URL", "X-HTTP-Method-Override", "X-HTTP-Method", "X-Method-Override");
    /** Requests for a part, or for a certain version, bypass the cache. */
    private static final List<CharSequence> PARTIAL = names("Range", "If-Match", "If-Unmodified-Since", "If-Range");

    /** Options of {@code Connection} with which a request is looked up, in lower case. */
    private static final Set<String> CONNECTION = Set.of("close", "keep-alive", "te", "upgrade", "http2-settings");

    private static List<CharSequence> names(String... names) {
        return Stream.of(names).map(HttpHeaders::createOptimized).toList();
    }

    /**
     * Returns the action for a request whose path matches the cache.
     *
     * @param target path and query, as in the request line
     * @param path   normalized, as the app sees it
     */
    public static CacheAction of(
            HttpCaching cache, HttpMethod method, HttpVersion version, String target, String path, MultiMap headers) {
        if (isUnsafe(method)) {
            return INVALIDATE;
        }
        int query = target.indexOf('?');
        return !cache.methods().contains(method.name())
                        || hasBody(headers, version)
                        // The absolute form names another authority than the key does.
                        || !target.startsWith("/")
                        || namesHeaders(headers)
                        || hasUnderscores(headers)
                        || RequestCacheControl.of(headers).noStore()
                        || asksForWebSocket(headers)
                        || hasAny(headers, PARTIAL)
                        || hasAny(headers, OVERRIDES)
                        || isAmbiguous(query < 0 ? target : target.substring(0, query), path)
                ? BYPASS
                : LOOKUP;
    }

    /** Returns whether a request with this method may change data. */
    public static boolean isUnsafe(HttpMethod method) {
        return !SAFE.contains(method);
    }

    /** One of HTTP/2 needs neither length nor chunks, but is of a type. */
    private static boolean hasBody(MultiMap headers, HttpVersion version) {
        String length = headers.get(HttpHeaders.CONTENT_LENGTH);
        return headers.contains(HttpHeaders.TRANSFER_ENCODING)
                || (length == null
                        ? version == HttpVersion.HTTP_2 && headers.contains(HttpHeaders.CONTENT_TYPE)
                        : !length.equals("0"));
    }

    /** The sidecar removes every other {@code Upgrade}, so the app answers as it would without the header. */
    private static boolean asksForWebSocket(MultiMap headers) {
        return headers.contains(HttpHeaders.UPGRADE)
                && headers.getAll(HttpHeaders.UPGRADE).stream()
                        .anyMatch(value -> value.toLowerCase(Locale.ROOT).contains("websocket"));
    }

    private static boolean hasAny(MultiMap headers, List<CharSequence> names) {
        for (CharSequence name : names) {
            if (headers.contains(name)) {
                return true;
            }
        }
        return false;
    }

    /** Whether {@code Connection} names headers that an app might leave out, of those that the key holds. */
    private static boolean namesHeaders(MultiMap headers) {
        return headers.contains(HttpHeaders.CONNECTION)
                && headers.getAll(HttpHeaders.CONNECTION).stream()
                        .flatMap(value -> Stream.of(value.split(",")))
                        .map(option -> option.strip().toLowerCase(Locale.ROOT))
                        .anyMatch(option -> !option.isEmpty() && !CONNECTION.contains(option));
    }

    /** Some apps take {@code X_Forwarded_Host} for the header with dashes, which is part of the key. */
    private static boolean hasUnderscores(MultiMap headers) {
        for (Map.Entry<String, String> header : headers) {
            if (header.getKey().indexOf('_') >= 0) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasControls(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) == 127) {
                return true;
            }
        }
        return false;
    }

    /** Whether the app may read the path differently than the cache, and return a private response. */
    public static boolean isAmbiguous(String sent, String path) {
        String raw = sent.toLowerCase(Locale.ROOT);
        return raw.contains("%2f")
                || raw.contains("%5c")
                || raw.contains("\\")
                || raw.contains(";")
                || raw.contains("%3b")
                || path.contains("/../")
                || path.endsWith("/..")
                || hasControls(path);
    }
}
