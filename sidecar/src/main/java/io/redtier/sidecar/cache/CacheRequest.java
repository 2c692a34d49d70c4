package io.redtier.sidecar.cache;

import io.redtier.httprules.cache.CacheAction;
import io.redtier.httprules.cache.Credentials;
import io.redtier.httprules.cache.RequestCacheControl;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A request with its cache key, its {@code Cache-Control} and its credentials. Immutable, but for the headers, which nobody
 * changes.
 *
 * @param path    as the app sees it
 * @param baseKey without the values of headers, see {@link ResponseKeys#base}
 * @param target  by which the key without the query is computed
 * @param mayOmitBody whether it is a HEAD or has a condition
 */
public record CacheRequest(
        CacheRule cacheRule,
        String path,
        String baseKey,
        Target target,
        MultiMap headers,
        RequestCacheControl requestCacheControl,
        Credentials credentials,
        boolean mayOmitBody) {
    /** The refusal of a redirect under a key that lacks parameters. It says nothing about the stored response. */
    static final String REDIRECT = "redirect";

    private static final int MAX_COUNTED_HEADERS = 8;

    static CacheRequest of(HttpServerRequest request, String path, CacheRule cacheRule) {
        String authority =
                request.authority() == null ? "" : request.authority().toString();
        Target target = new Target(authority, request.path(), request.query());
        MultiMap headers = request.headers();
        return new CacheRequest(
                cacheRule,
                path,
                baseKey(cacheRule, target, headers),
                target,
                headers,
                directives(cacheRule, headers),
                cacheRule.credentialHeaders().find(headers),
                request.method().equals(HttpMethod.HEAD) || Validators.isConditional(headers));
    }

    private static String baseKey(CacheRule cacheRule, Target target, MultiMap headers) {
        String retained = cacheRule.keyQuery().retained(target.query);
        String shared = baseKey(cacheRule, target, retained, headers);
        return !Objects.equals(retained, target.query)
                        && cacheRule.redirecting().contains(shared)
                ? baseKey(cacheRule, target, target.query, headers)
                : shared;
    }

    private static String baseKey(CacheRule cacheRule, Target target, String query, MultiMap headers) {
        String keyed = cacheRule.keyQuery().hasSecret(query) ? ResponseKeys.concealed(query) : query;
        return ResponseKeys.base(cacheRule.keyPrefix(), target.authority, target.path, keyed, headers);
    }

    private static RequestCacheControl directives(CacheRule cacheRule, MultiMap headers) {
        RequestCacheControl sent = RequestCacheControl.of(headers);
        return sent.isStrict() && cacheRule.policy().http().ignoreReloads()
                ? new RequestCacheControl(false, sent.noStore(), sent.onlyIfCached(), Long.MAX_VALUE, 0)
                : sent;
    }

    /** Decides what happens to the app's response to this request; see {@link FillDecision#of}. */
    FillDecision decide(CachedResponse stored, FillDecision.Head head, long now) {
        return noticeRedirect(head.status() == 304 && stored != null ? stored.status() : head.status())
                ? new FillDecision.Keep(REDIRECT)
                : FillDecision.of(stored, head, credentials, cacheRule.policy(), now);
    }

    /** Returns whether a status is a redirect while the key lacks parameters, and then has later requests keep their parameters. */
    private boolean noticeRedirect(int status) {
        if (status / 100 != 3 || status == 304 || baseKey.equals(baseKey(cacheRule, target, target.query, headers))) {
            return false;
        }
        cacheRule.redirecting().add(baseKey);
        return true;
    }

    /** Returns whether a {@link StoredHead} may answer it. A near cache needs whole responses, and so does decompression. */
    boolean readsHeadFirst() {
        return mayOmitBody
                && !requestCacheControl.reload()
                && !cacheRule.policy().hasNearCache()
                && cacheRule.policy().storage().compressAbove() == null;
    }

    /** Returns the same request without its {@code Cache-Control} and {@code Pragma} directives. */
    CacheRequest withoutDirectives() {
        return new CacheRequest(
                cacheRule, path, baseKey, target, headers, RequestCacheControl.NONE, credentials, mayOmitBody);
    }

    /** Returns why a stored response may not answer this request, see {@link SharedResponseRules}; empty if it may. */
    String refusal(CachedResponse stored) {
        if (noticeRedirect(stored.status())) {
            return REDIRECT;
        }
        return SharedResponseRules.refusal(
                credentials, stored, cacheRule.policy().http().cacheModeOrDefault());
    }

    /** Returns whether the response to this request could be stored if it had the directives of a stored response. */
    boolean mayReplace(CachedResponse stored) {
        return SharedResponseRules.storeRefusal(
                        credentials,
                        stored.cacheControl(),
                        SharedResponseRules.isMarked(stored),
                        stored.vary(),
                        cacheRule.policy().http().cacheModeOrDefault())
                .isEmpty();
    }

    /** Returns whether a refusal names a header that is no credential, so that the app or the policy could allow sharing. */
    boolean isWithheld(String refusal) {
        return credentials.hasIdentityOrUnknown(refusal);
    }

    /** Counts a withheld response. Names several unknown headers together, because the owner must declare all of them. */
    void countIfWithheld(String refusal) {
        if (isWithheld(refusal)) {
            List<String> unknown = credentials.unknown();
            cacheRule
                    .steps()
                    .withheld(
                            unknown.contains(refusal)
                                    ? unknown.subList(0, Math.min(MAX_COUNTED_HEADERS, unknown.size()))
                                    : List.of(refusal));
        }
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

    /** Returns the base keys that a write deletes. The key with the whole query is that of a redirect. */
    List<String> baseKeysOfWrite() {
        return Stream.of(
                        baseKey(cacheRule, target, null, headers),
                        baseKey(cacheRule, target, cacheRule.keyQuery().retained(target.query), headers),
                        baseKey(cacheRule, target, target.query, headers))
                .distinct()
                .toList();
    }

    CacheAction action(HttpServerRequest request) {
        return CacheAction.of(
                cacheRule.policy().http(), request.method(), request.version(), request.uri(), path, headers);
    }
}
