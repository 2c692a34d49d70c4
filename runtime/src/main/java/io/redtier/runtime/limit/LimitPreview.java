package io.redtier.runtime.limit;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.identity.TokenPreview;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A limit that would count a request, for those who ask; nothing is counted. Immutable.
 *
 * @param limit    its name in the document
 * @param policy   its entry there
 * @param subject  who is counted
 * @param redisKey the key of the counter
 */
public record LimitPreview(String limit, LimitEntry policy, String subject, String redisKey) {
    /** Returns, by policy, whether the request's token is valid. Includes only policies that would read the token. */
    public static Map<String, String> tokens(PolicyDocument document, RequestAttributes request) {
        RequestPath path = RequestPath.of(request);
        Map<String, String> tokens = new TreeMap<>();
        for (LimitEntry limit : document.limits().values()) {
            if (limit.jwt() != null && new PreparedLimit("", limit).matches(request, path)) {
                tokens.computeIfAbsent(limit.policy(), policy -> TokenPreview.of(limit, request)
                        .description());
            }
        }
        return tokens;
    }

    /** All limits of a document that would count a request, by name. */
    public static List<LimitPreview> of(PolicyDocument document, RequestAttributes request) {
        List<PreparedLimit> limits = document.limits().entrySet().stream()
                .map(limit -> new PreparedLimit(limit.getKey(), limit.getValue()))
                .toList();
        return RequestMatcher.calls(
                        limits, request, RequestPath.of(request), limit -> TokenPreview.of(limit.policy(), request)
                                .identity())
                .stream()
                .map(call -> new LimitPreview(
                        call.limit().name(),
                        call.policy(),
                        call.subject(),
                        call.limit().key(call.subject())))
                .toList();
    }
}
