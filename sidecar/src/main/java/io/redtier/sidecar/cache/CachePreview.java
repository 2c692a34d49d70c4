package io.redtier.sidecar.cache;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.sidecar.cache.CacheRequest.Target;
import io.redtier.sidecar.http.Requests;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the response cache would do with a request, for those who ask; nothing is looked up. Immutable.
 *
 * @param cache       whose rule is for its path
 * @param policy      its entry in the document
 * @param effect      {@link Effect}
 * @param identifying names of its headers that tell whose it is, in lower case
 * @param authorized  whether one of these headers is {@code Authorization}, or is declared as a token or a secret
 */
public record CachePreview(
        String cache, CacheEntry policy, Effect effect, List<String> identifying, boolean authorized) {
    /** What the cache does. */
    public enum Effect {
        /** Answers it, if it has the response. */
        ANSWERS,
        /** Forgets the responses that it changes. */
        FORGETS,
        /** Leaves it to the app. */
        NOTHING
    }

    /**
     * Empty if no cache is for its path.
     *
     * @param target path and query, as in the request line
     * @throws IllegalArgumentException if the path can't be decoded
     */
    public static Optional<CachePreview> of(
            PolicyDocument document, HttpMethod method, String target, MultiMap headers) {
        CacheRules rules = new CacheRules();
        rules.update(document);
        rules.connect((String name) -> null);
        int question = target.indexOf('?');
        String sent = question < 0 ? target : target.substring(0, question);
        String path = Requests.path(sent);
        return Optional.ofNullable(rules.of(path)).map(rule -> {
            String query = question < 0 ? null : target.substring(question + 1);
            CacheRequest request = CacheRequest.of(new Target("", sent, query), headers, path, rule);
            Effect effect =
                    switch (request.kind(method, target, HttpVersion.HTTP_1_1)) {
                        case LOOKUP -> Effect.ANSWERS;
                        case INVALIDATE -> Effect.FORGETS;
                        case BYPASS -> Effect.NOTHING;
                    };
            Credentials credentials = request.credentials();
            return new CachePreview(
                    rule.name(),
                    rule.policy(),
                    effect,
                    Stream.of(
                                    credentials.authorized() ? List.of("authorization") : List.<String>of(),
                                    credentials.secrets(),
                                    credentials.others())
                            .flatMap(List::stream)
                            .distinct()
                            .toList(),
                    credentials.authorized() || !credentials.secrets().isEmpty());
        });
    }
}
