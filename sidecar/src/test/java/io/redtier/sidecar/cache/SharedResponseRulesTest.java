package io.redtier.sidecar.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.httprules.cache.CredentialHeaders;
import io.redtier.httprules.cache.Credentials;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.HttpCaching;
import io.redtier.runtime.document.HttpCaching.CacheMode;
import io.vertx.core.MultiMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharedResponseRulesTest {
    private static final long NOW = 1_793_000_000_000L;
    private static final String FUTURE = "Thu, 18 Aug 2050 02:01:18 GMT";

    private static CacheEntry policy(CacheMode mode) {
        return ResponseCachingPolicyTest.policy(CacheEntry.OnRedisFailure.Mode.Bypass)
                .withHttp(new HttpCaching(
                        List.of("GET"), List.of("/**"), List.of(), mode, List.of(), List.of(), List.of(), false));
    }

    /** @param lines separated by semicolons */
    private static MultiMap headers(String lines) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap();
        for (String line : lines.split(";", -1)) {
            if (!line.isBlank()) {
                headers.add(
                        line.substring(0, line.indexOf(':')).strip(),
                        line.substring(line.indexOf(':') + 1).strip());
            }
        }
        return headers;
    }

    private static Credentials credentials(MultiMap headers, List<String> vary) {
        return new CredentialHeaders(
                        CredentialHeadersTest.http("'identityHeaders': ['X-Branch'], 'vary': "
                                + vary.stream().map(name -> "'" + name + "'").toList()),
                        CredentialHeadersTest.secret("X-Token"))
                .find(headers);
    }

    /** What becomes of the answer to a request: stored, or why not. */
    private static String stored(String request, String answer, CacheMode mode) {
        ResponseCachingPolicy.Decision decision = ResponseCachingPolicy.decide(
                200, headers(answer), credentials(headers(request), List.of()), policy(mode), NOW);
        return decision.cacheControl() == null ? decision.refusal() : "stored";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            # request          | answer                                 | OriginHeaders | Anonymous     | All
            Accept: a          | X-Any: b                               | unmarked      | stored        | stored
            Accept: a          | Cache-Control: max-age=60              | stored        | stored        | stored
            Accept: a          | Cache-Control: public                  | stored        | stored        | stored
            Accept: a          | Cache-Control: must-revalidate         | unmarked      | stored        | stored
            Accept: a          | Cache-Control: no-cache; ETag: "a"     | stored        | stored        | stored
            Accept: a          | CDN-Cache-Control: max-age=60          | stored        | stored        | stored
            Cookie: a          | X-Any: b                               | unmarked      | cookie        | stored
            Cookie: a          | ETag: "a"                              | unmarked      | cookie        | stored
            Cookie: a          | Cache-Control: must-revalidate         | unmarked      | cookie        | stored
            Cookie: a          | Cache-Control: no-cache; ETag: "a"     | cookie        | cookie        | stored
            Cookie: a          | Cache-Control: public                  | stored        | stored        | stored
            Cookie: a          | Cache-Control: max-age=60              | stored        | cookie        | stored
            Cookie: a          | Cache-Control: s-maxage=60             | stored        | stored        | stored
            Cookie: a          | Cache-Control: max-age=60, private     | private       | private       | private
            Cookie: a          | Vary: Accept, cookie                   | unmarked      | stored        | stored
            Cookie: a          | Vary: Accept                           | unmarked      | cookie        | stored
            X-API-Key: a       | X-Any: b                               | unmarked      | x-api-key     | stored
            X-Forwarded-User: a| X-Any: b                               | unmarked      | x-forwarded-user | stored
            X-Amzn-Oidc-Data: a| X-Any: b                               | unmarked      | x-amzn-oidc-data | stored
            x-BRANCH: a        | X-Any: b                               | unmarked      | x-branch      | stored
            X-Branch: a        | Cache-Control: max-age=60              | stored        | x-branch      | stored
            X-Branches: a      | X-Any: b                               | unmarked      | x-branches    | stored
            X-Forwarded-For: a | X-Any: b                               | unmarked      | stored        | stored
            X-Token: a         | X-Any: b                               | x-token       | x-token       | x-token
            X-Token: a         | Cache-Control: max-age=60              | x-token       | x-token       | x-token
            X-Token: a         | Cache-Control: must-revalidate         | unmarked      | x-token       | stored
            X-Token: a         | Cache-Control: s-maxage=60             | stored        | stored        | stored
            X-Token: a         | Cache-Control: public                  | stored        | stored        | stored
            X-Token: a         | Vary: X-Token                          | unmarked      | stored        | stored
            X-Token: a; TE: b  | Vary: TE                               | x-token       | x-token       | x-token
            Authorization: a   | X-Any: b                               | authorization | authorization | authorization
            Authorization: a   | Cache-Control: max-age=60              | authorization | authorization | authorization
            Authorization: a   | Cache-Control: must-revalidate         | unmarked      | authorization | stored
            Authorization: a   | Cache-Control: public, max-age=60      | stored        | stored        | stored
            X-Any: a           | Cache-Control: max-age=60              | stored        | x-any         | stored
            X-Any: a           | Cache-Control: no-cache; ETag: "a"     | x-any         | x-any         | stored
            X-Any: a           | Cache-Control: public                  | stored        | stored        | stored
            X-Any: a           | Vary: X-Any                            | unmarked      | stored        | stored
            X-Any: a; Cookie: a| Vary: Cookie                           | unmarked      | x-any         | stored
            Cookie: a          | Cache-Control: s-maxage=0; ETag: "a"   | stored        | cookie        | stored
            Cookie: a          | CDN-Cache-Control: max-age=60          | stored        | cookie        | stored
            Cookie: a          | CDN-Cache-Control: max-age=60; Cache-Control: public| stored        | stored        | stored
            """)
    void whatIsStored(String request, String answer, String originHeaders, String anonymous, String all) {
        assertThat(stored(request, answer, CacheMode.OriginHeaders)).isEqualTo(originHeaders);
        assertThat(stored(request, answer, CacheMode.Anonymous)).isEqualTo(anonymous);
        assertThat(stored(request, answer, null)).as("the default").isEqualTo(anonymous);
        assertThat(stored(request, answer, CacheMode.All)).isEqualTo(all);
    }

    @Test
    void expiresMarksAResponseAsSharedOnlyWithOriginHeaders() {
        assertThat(stored("Cookie: a", "Expires: " + FUTURE, CacheMode.OriginHeaders))
                .isEqualTo("stored");
        assertThat(stored("Cookie: a", "Expires: " + FUTURE, CacheMode.Anonymous))
                .isEqualTo("cookie");
        assertThat(stored("Cookie: a", "Expires: 0; ETag: \"a\"", CacheMode.Anonymous))
                .isEqualTo("cookie");
    }

    @Test
    void headersOfThePolicysVaryAreNoCredentials() {
        Credentials credentials =
                credentials(headers("Cookie: a; Authorization: b"), List.of("authorization", "cookie"));
        assertThat(credentials).isEqualTo(Credentials.NONE);
        assertThat(credentials(headers("Cookie: a; Authorization: b"), List.of("authorization")))
                .isEqualTo(new Credentials(false, List.of(), List.of("cookie"), List.of()));
    }

    private static String refusal(String request, CachedResponse stored, CacheMode mode) {
        return SharedResponseRules.refusal(credentials(headers(request), List.of()), stored, mode);
    }

    private static CachedResponse stored(String answer, CacheMode mode) {
        MultiMap headers = headers(answer);
        ResponseCacheControl cacheControl = ResponseCachingPolicy.decide(
                        200, headers, Credentials.NONE, policy(mode), NOW)
                .cacheControl();
        return Revalidation.response(200, headers, new byte[0], NOW, cacheControl, "");
    }

    @Test
    void anonymousResponsesAreSharedAmongAnonymousClients() {
        CachedResponse page = stored("X-Any: b", CacheMode.Anonymous);
        assertThat(refusal("Accept: a", page, CacheMode.Anonymous)).isEmpty();
        assertThat(refusal("Cookie: a", page, CacheMode.Anonymous)).isEqualTo("cookie");
        assertThat(refusal("Authorization: a", page, CacheMode.All)).isEqualTo("authorization");
        assertThat(refusal("Cookie: a", page, CacheMode.All)).isEmpty();
        assertThat(refusal("Accept: a", page, CacheMode.OriginHeaders))
                .as("a stricter mode counts for what is stored already")
                .isEqualTo("unmarked");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Cache-Control: public", "Cache-Control: max-age=9", "CDN-Cache-Control: public"})
    void responsesMarkedAsPublicAreShared(String marked) {
        for (CacheMode mode : CacheMode.values()) {
            assertThat(refusal("Cookie: a", stored(marked, mode), mode)).isEmpty();
        }
        assertThat(refusal(
                        "Cookie: a",
                        stored("Cache-Control: must-revalidate", CacheMode.Anonymous),
                        CacheMode.Anonymous))
                .isEqualTo("cookie");
    }
}
