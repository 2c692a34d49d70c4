package io.redtier.kubectl.explain;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.redtier.httprules.cache.CachePreview;
import io.redtier.httprules.request.Requests;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.HttpCaching.CacheMode;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import io.redtier.runtime.document.values.Durations;
import io.redtier.runtime.limit.LimitPreview;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Set;

/**
 * What the sidecars of a workload do with a request, by their own rules. Immutable.
 *
 * @param workload such as Deployment shop/catalog
 * @param host the request's host name if the workload is a rate limit service; otherwise null
 * @param limits that count it
 * @param cache null if none is for its path
 * @param tokens the policies that read its token
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RequestRules(String workload, String host, List<Limit> limits, Cache cache, List<Token> tokens) {

    /** Whether the token of the request is valid for a policy. */
    public record Token(String policy, String result) {}

    /**
     * A limit that counts the request.
     *
     * @param rate such as "100 per 1m, TokenBucket"
     * @param subject whose count it is
     */
    public record Limit(String name, String policy, String rate, String subject, String redisKey) {}

    /** What a cache does with it. */
    public record Cache(String name, String policy, String effect) {}

    /** @throws IllegalArgumentException if sidecars answer such a request 400 */
    public static RequestRules of(
            PolicyDocument document, HttpMethod method, String target, MultiMap headers, String client) {
        RequestAttributes request = Requests.attributes(method, target, headers, client);
        Workload workload = document.workload();
        return new RequestRules(
                workload.kind() + " " + workload.namespace() + "/" + workload.name(),
                null,
                LimitPreview.of(document, request).stream()
                        .filter(preview ->
                                document.gateway() == null || document.gateway().appliesAtGateway(preview.policy()))
                        .map(RequestRules::limit)
                        .toList(),
                CachePreview.of(document, method, target, headers)
                        .map(RequestRules::cache)
                        .orElse(null),
                LimitPreview.tokens(document, request).entrySet().stream()
                        .map(token -> new Token(token.getKey(), token.getValue()))
                        .toList());
    }

    /** Returns these rules with only the limits of the policies whose routes match the request. */
    RequestRules atGateway(String requestHost, Set<String> policies) {
        return new RequestRules(
                workload,
                requestHost,
                limits.stream()
                        .filter(limit -> policies.contains(limit.policy()))
                        .toList(),
                null,
                tokens.stream()
                        .filter(token -> policies.contains(token.policy()))
                        .toList());
    }

    private static Limit limit(LimitPreview preview) {
        LimitEntry policy = preview.policy();
        String rate = policy.rate().allowsNothing()
                ? policy.demandsToken()
                        ? "rejects the request with status 401, for lack of a valid token or claim"
                        : "rejects all requests"
                : policy.rate().limit() + " " + policy.periodText() + ", " + policy.algorithm()
                        + (policy.responseCost() == null
                                ? ""
                                : ", cost from " + policy.responseCost().header())
                        + (policy.when().statuses().isEmpty()
                                ? ""
                                : ", refunded unless the status is in "
                                        + policy.when().statuses());
        return new Limit(
                GatewayEntry.plainLimit(preview.limit()),
                policy.policy(),
                rate + (policy.mode() == LimitEntry.Mode.Shadow ? ", rejects nothing (Shadow)" : ""),
                preview.subject(),
                preview.redisKey());
    }

    private static Cache cache(CachePreview preview) {
        return new Cache(preview.cache(), preview.policy().policy(), effect(preview));
    }

    private static String effect(CachePreview preview) {
        CacheEntry policy = preview.policy();
        return switch (preview.action()) {
            case INVALIDATE -> "invalidates the cached responses of this path after the app responds";
            case BYPASS ->
                "forwards the request to the app; the cache serves only plain "
                        + String.join(" and ", policy.http().methods()) + " requests";
            case LOOKUP ->
                policy.suspended()
                        ? "suspended, so the request goes to the app"
                        : "caches the response for " + Durations.format(policy.ttl()) + whom(preview)
                                + ignored(preview);
        };
    }

    private static String ignored(CachePreview preview) {
        return preview.ignoredParameters().isEmpty()
                ? ""
                : "; the key leaves out " + String.join(", ", preview.ignoredParameters());
    }

    private static String whom(CachePreview preview) {
        CacheMode mode = preview.policy().http().cacheModeOrDefault();
        if (mode == CacheMode.OriginHeaders) {
            return " if the app marks the response as cacheable";
        }
        return preview.identifying().isEmpty() || mode == CacheMode.All && !preview.authorized()
                ? " unless the app forbids it"
                : " only if the app marks the response with public or s-maxage, because of the header "
                        + String.join(", ", preview.identifying()) + unknown(preview);
    }

    private static String unknown(CachePreview preview) {
        return preview.credentials().namesUser() ? "" : "; list headers that identify nobody in http.neutralHeaders";
    }
}
