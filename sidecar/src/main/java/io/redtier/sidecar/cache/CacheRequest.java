package io.redtier.sidecar.cache;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A request with its cache key, its {@code Cache-Control} and its credentials. Immutable, but for the headers, which nobody
 * changes.
 *
 * @param path    as the app sees it
 * @param baseKey without the values of headers, see {@link ResponseKeys#base}
 * @param target  by which the key without the query is computed
 */
public record CacheRequest(
        CacheRule cacheRule,
        String path,
        String baseKey,
        Target target,
        MultiMap headers,
        RequestCacheControl requestCacheControl,
        Credentials credentials) {
    private static final Set<HttpMethod> SAFE =
            Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS, HttpMethod.TRACE);
    /** With these an app may answer something else than what the request line asks for. */
    private static final List<CharSequence> OVERRIDES =
            names("X-Original-URL", "X-Rewrite-URL", "X-HTTP-Method-Override", "X-HTTP-Method", "X-Method-Override");
    /** Requests for a part, or for a certain version, bypass the cache. */
    private static final List<CharSequence> PARTIAL = names("Range", "If-Match", "If-Unmodified-Since", "If-Range");

    /** Options of {@code Connection} with which a request is looked up, in lower case. */
    private static final Set<String> CONNECTION = Set.of("close", "keep-alive", "te", "upgrade", "http2-settings");

    /** What the cache does with a request. */
    enum Kind {
        /** Looks up its response. */
        LOOKUP,
        /** Invalidates the responses that it changes. */
        INVALIDATE,
        BYPASS
    }

    private static List<CharSequence> names(String... names) {
        return Stream.of(names).map(HttpHeaders::createOptimized).toList();
    }

    static CacheRequest of(HttpServerRequest request, String path, CacheRule cacheRule) {
        String authority =
                request.authority() == null ? "" : request.authority().toString();
        return of(new Target(authority, request.path(), request.query()), request.headers(), path, cacheRule);
    }

    static CacheRequest of(Target target, MultiMap headers, String path, CacheRule cacheRule) {
        return new CacheRequest(
                cacheRule,
                path,
                ResponseKeys.base(
                        cacheRule.credentialHeaders().keyPrefix(),
                        target.authority,
                        target.path,
                        cacheRule.secretParameters().occurIn(target.query)
                                ? ResponseKeys.concealed(target.query)
                                : target.query,
                        headers),
                target,
                headers,
                RequestCacheControl.of(headers),
                cacheRule.credentialHeaders().find(headers));
    }

    /** Why a stored response may not answer it, see {@link SharedResponseRules}; empty if it may. */
    String refusal(CachedResponse stored) {
        return SharedResponseRules.refusal(
                credentials, stored, cacheRule.policy().http().cacheModeOrDefault());
    }

    /** Whether a response is not cached for its sender since the app does not say that it is for others, too. */
    boolean isWithheld(String refusal) {
        return credentials.others().contains(refusal) && !credentials.secrets().contains(refusal);
    }

    /** Whether it may change something. */
    static boolean isUnsafe(HttpServerRequest request) {
        return isUnsafe(request.method());
    }

    static boolean isUnsafe(HttpMethod method) {
        return !SAFE.contains(method);
    }

    /** Authority, path and query as they were sent; the query may be null. */
    public record Target(String authority, String path, String query) {}

    /** Whether other queries have the same path. */
    boolean hasQuery() {
        return target.query != null;
    }

    /** The base key of its path without the query. */
    String baseKeyWithoutQuery() {
        return ResponseKeys.base(
                cacheRule.credentialHeaders().keyPrefix(), target.authority, target.path, null, headers);
    }

    Kind kind(HttpServerRequest request) {
        return kind(request.method(), request.uri(), request.version());
    }

    Kind kind(HttpMethod method, String uri, HttpVersion version) {
        if (isUnsafe(method)) {
            return Kind.INVALIDATE;
        }
        boolean known = cacheRule.policy().http().methods().contains(method.name());
        return !known
                        || hasBody(version)
                        // The absolute form names another authority than the key does.
                        || !uri.startsWith("/")
                        || namesHeaders(headers)
                        || hasUnderscores(headers)
                        || requestCacheControl.noStore()
                        || headers.contains(HttpHeaders.UPGRADE)
                        || hasAny(headers, PARTIAL)
                        || hasAny(headers, OVERRIDES)
                        || isAmbiguous(target.path, path)
                ? Kind.BYPASS
                : Kind.LOOKUP;
    }

    /** One of HTTP/2 needs neither length nor chunks, but is of a type. */
    private boolean hasBody(HttpVersion version) {
        String length = headers.get(HttpHeaders.CONTENT_LENGTH);
        return headers.contains(HttpHeaders.TRANSFER_ENCODING)
                || (length == null
                        ? version == HttpVersion.HTTP_2 && headers.contains(HttpHeaders.CONTENT_TYPE)
                        : !length.equals("0"));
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

    /** Whether the app may take the path for another one than the cache does, which may be somebody's own. */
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
