package io.redtier.httprules.cache;

import io.redtier.httprules.request.RequestTarget;
import io.redtier.httprules.request.Requests;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.HttpCaching;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.limit.PathPattern;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the response cache would do with a request, without a lookup. Immutable.
 *
 * @param cache  the name of the first cache whose paths match the request
 * @param policy the entry of that cache in the policy document
 * @param ignoredParameters the names of the request's query parameters that are left out of the key
 */
public record CachePreview(
        String cache, CacheEntry policy, CacheAction action, Credentials credentials, List<String> ignoredParameters) {

    /**
     * Returns the preview, or nothing if no cache matches the path.
     *
     * @param target path and query, as in the request line
     * @throws IllegalArgumentException if the path cannot be decoded
     */
    public static Optional<CachePreview> of(
            PolicyDocument document, HttpMethod method, String target, MultiMap headers) {
        String path = Requests.path(new RequestTarget(target).rawPath());
        List<String> segments = PathPattern.split(path);
        for (Map.Entry<String, CacheEntry> cache : document.caches().entrySet()) {
            HttpCaching http = cache.getValue().http();
            if (http != null && http.paths().stream().map(PathPattern::of).anyMatch(one -> one.matches(segments))) {
                return Optional.of(new CachePreview(
                        cache.getKey(),
                        cache.getValue(),
                        CacheAction.of(http, method, HttpVersion.HTTP_1_1, target, path, headers),
                        new CredentialHeaders(http, document.limits().values()).find(headers),
                        KeyQuery.of(http, document.limits().values()).ignoredIn(new RequestTarget(target).rawQuery())));
            }
        }
        return Optional.empty();
    }

    /** Returns the names of the headers that may identify the sender, in lower case. */
    public List<String> identifying() {
        List<String> authorization = credentials.authorized() ? List.of("authorization") : List.of();
        return Stream.of(authorization, credentials.secrets(), credentials.identities(), credentials.unknown())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns whether one of these headers is {@code Authorization}, or is declared as a token or a secret. */
    public boolean authorized() {
        return credentials.authorized() || !credentials.secrets().isEmpty();
    }
}
