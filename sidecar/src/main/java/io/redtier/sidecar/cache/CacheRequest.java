package io.redtier.sidecar.cache;

import io.redtier.httprules.cache.CacheAction;
import io.redtier.httprules.cache.Credentials;
import io.redtier.httprules.cache.RequestCacheControl;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;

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
    static CacheRequest of(HttpServerRequest request, String path, CacheRule cacheRule) {
        String authority =
                request.authority() == null ? "" : request.authority().toString();
        Target target = new Target(authority, request.path(), request.query());
        MultiMap headers = request.headers();
        return new CacheRequest(
                cacheRule,
                path,
                ResponseKeys.base(
                        cacheRule.keyPrefix(),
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

    /** Authority, path and query as they were sent; the query may be null. */
    public record Target(String authority, String path, String query) {}

    /** Returns the key of the requests that wait for one response. What is private to known senders may be public for all others. */
    String loadKey(CacheMatch cacheMatch) {
        return cacheMatch.key() + (credentials.isNone() ? "" : " " + credentials);
    }

    /** Identifies the URL among those of all caches. */
    String url() {
        return cacheRule.name() + ' ' + baseKey;
    }

    /** Whether other queries have the same path. */
    boolean hasQuery() {
        return target.query != null;
    }

    /** The base key of its path without the query. */
    String baseKeyWithoutQuery() {
        return ResponseKeys.base(cacheRule.keyPrefix(), target.authority, target.path, null, headers);
    }

    CacheAction action(HttpServerRequest request) {
        return CacheAction.of(
                cacheRule.policy().http(), request.method(), request.version(), request.uri(), path, headers);
    }
}
