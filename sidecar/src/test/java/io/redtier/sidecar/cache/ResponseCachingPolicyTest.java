package io.redtier.sidecar.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.httprules.cache.CacheAction;
import io.redtier.httprules.cache.CacheControlParser;
import io.redtier.httprules.cache.Credentials;
import io.redtier.httprules.cache.RequestCacheControl;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.HttpCaching;
import io.redtier.sidecar.cache.ResponseCachingPolicy.Decision;
import io.vertx.core.MultiMap;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class ResponseCachingPolicyTest {
    private static final long NOW = 1_793_000_000_000L;

    public static CacheEntry policy(CacheEntry.OnRedisFailure.Mode mode) {
        return CacheEntry.builder("shop/shop", "hello:", Duration.ofMinutes(10))
                .policy("shop/hello")
                .negativeTtl(Duration.ofSeconds(30))
                .stampedeProtection(new CacheEntry.StampedeProtection(
                        CacheEntry.StampedeProtection.Mode.Lock, Duration.ofSeconds(10), Duration.ofSeconds(2), 1))
                .storage(new CacheEntry.Storage(CacheEntry.Storage.Format.Json, 1 << 20, null))
                .onRedisFailure(new CacheEntry.OnRedisFailure(mode, null))
                .invalidation(CacheEntry.Invalidation.Delete)
                .build()
                .withHttp(new HttpCaching(
                        List.of("GET"), List.of("/**"), List.of(), null, List.of(), List.of(), List.of(), false));
    }

    private static final CacheEntry POLICY = policy(CacheEntry.OnRedisFailure.Mode.Bypass);

    private static MultiMap headers(String... pairs) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap();
        for (int i = 0; i < pairs.length; i += 2) {
            headers.add(pairs[i], pairs[i + 1]);
        }
        return headers;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | max-age=60                         | false | 60000
            200 | max-age=60, s-maxage=5             | false | 5000
            200 | s-maxage="7"                       | false | 7000
            200 | max-age=60, max-age=5              | false | 60000
            200 | max-age=99999999999999999999       | false | 2147483648000
            200 | MAX-AGE = 60                       | false | 60000
            200 | foo="a, no-store", max-age=1       | false | 1000
            200 | public                             | true  | unsaid
            200 | must-revalidate                    | true  | authorization
            200 | max-age=60                         | true  | authorization
            200 | max-age=soon                       | false | not-fresh
            200 | no-store, max-age=60               | false | no-store
            200 | private="x", max-age=60            | false | private
            200 | no-store; must-revalidate          | false | no-store
            200 | max-age=60; Private                | false | private
            200 | public, max-age=60 private         | true  | private
            200 | "no-store"                         | false | no-store
            200 | a="b, private                      | false | private
            200 | no-cache; max-age=0                | false | malformed-cache-control
            200 | public; max-age=60                 | false | malformed-cache-control
            200 | max-age: 60                        | false | malformed-cache-control
            200 | , max-age=60,, a="b\\"; c", d=       | false | 60000
            302 | max-age=60                         | false | 60000
            302 | public                             | false | not-fresh
            404 | max-age=60                         | false | 60000
            206 | max-age=60                         | false | status
            500 | max-age=60                         | false | status
            """)
    void followsCacheControl(int status, String control, boolean authorized, String expected) {
        Decision decision = ResponseCachingPolicy.decide(
                status,
                headers("Cache-Control", control),
                new Credentials(authorized, List.of(), List.of(), List.of()),
                POLICY,
                NOW);
        ResponseCacheControl cacheControl = decision.cacheControl();
        assertThat(
                        cacheControl == null
                                ? decision.refusal()
                                : cacheControl.fresh() == ResponseCacheControl.UNSAID
                                        ? "unsaid"
                                        : "" + cacheControl.fresh())
                .isEqualTo(expected);
    }

    @Test
    void aProhibitionCountsAfterAnyNumberOfDirectives() {
        String many = IntStream.range(0, 100).mapToObj(i -> "x" + i).collect(Collectors.joining(","));
        assertThat(refusal(headers("Cache-Control", many + ",private"))).isEqualTo("private");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Pragma            | no-cache            | Server        | app                           | not-fresh
            Pragma            | No-Cache, other     | Cache-Control | no-transform                  | not-fresh
            Pragma            | no-cache            | Expires       | Thu, 18 Aug 2050 02:01:18 GMT | not-fresh
            Pragma            | no-cache            | Cache-Control | max-age=60                    | ''
            Pragma            | no-cache            | Cache-Control | public                        | ''
            Pragma            | public              | Server        | app                           | ''
            CDN-Cache-Control | No-Store            | Cache-Control | max-age=60                    | no-store
            CDN-Cache-Control | max-age=60 private  | Server        | app                           | private
            CDN-Cache-Control | max-age=soon        | Cache-Control | max-age=60                    | ''
            """)
    void prohibitionsInOtherHeadersCount(String name, String value, String other, String otherValue, String expected) {
        assertThat(refusal(headers(name, value, other, otherValue))).isEqualTo(expected);
    }

    private static String refusal(MultiMap headers) {
        return ResponseCachingPolicy.decide(200, headers, Credentials.NONE, POLICY, NOW)
                .refusal();
    }

    @Test
    void expiresCountsFromTheDateOfTheResponse() {
        MultiMap headers = headers("Date", "Mon, 02 Nov 2026 10:00:00 GMT", "Expires", "Mon, 02 Nov 2026 10:01:00 GMT");
        assertThat(cacheControl(headers).fresh()).isEqualTo(60_000);
    }

    @Test
    void ofSeveralLinesTheFirstCounts() {
        MultiMap headers = headers(
                "Date",
                "Mon, 02 Nov 2026 10:00:00 GMT",
                "Expires",
                "Mon, 02 Nov 2026 10:01:00 GMT",
                "Expires",
                "Mon, 02 Nov 2026 10:02:00 GMT");
        assertThat(cacheControl(headers).fresh()).isEqualTo(60_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            7200       | 7200
            7200, 0    | 7200
            0, 7200    | 0
            old, 7200  | 0
            7200.5     | 0
            -7200      | 0
            , 7200     | 0
            99999999999| 2147483648
            """)
    void ofAListOfAgesTheFirstCounts(String age, long seconds) {
        MultiMap headers = headers("Age", age, "Age", "5");
        CachedResponse response = Revalidation.response(200, headers, new byte[0], NOW, cacheControl(headers), "");
        assertThat(Freshness.age(response, NOW)).isEqualTo(seconds * 1000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            max-age=60                            | 60 | not-fresh
            max-age=60                            | 59 |
            max-age=60, stale-while-revalidate=60 | 60 |
            """)
    void aResponseThatIsStaleOnArrivalIsNotStored(String control, String age, String refusal) {
        MultiMap headers = headers("Cache-Control", control, "Age", age);
        assertThat(ResponseCachingPolicy.decide(200, headers, Credentials.NONE, POLICY, NOW)
                        .refusal())
                .isEqualTo(refusal == null ? "" : refusal);
    }

    @Test
    void thePolicysTtlIsTheMaximum() {
        CachedResponse said = response(200, "max-age=3600");
        CachedResponse unsaid = response(200, "public");
        CachedResponse absent = response(404, "max-age=3600");
        assertThat(Freshness.lifetime(said, POLICY)).isEqualTo(600_000);
        assertThat(Freshness.lifetime(unsaid, POLICY)).isEqualTo(600_000);
        assertThat(Freshness.lifetime(absent, POLICY)).isEqualTo(30_000);
        assertThat(Freshness.storageTime(response(200, "max-age=5"), POLICY)).isEqualTo(Duration.ofSeconds(5));
        assertThat(Freshness.storageTime(response(200, "max-age=5, stale-if-error=60"), POLICY))
                .as("of use when it is stale")
                .isEqualTo(Duration.ofMinutes(10));
    }

    @Test
    void staleResponsesAreServedOnlyIfClientAndAppAllowIt() {
        CachedResponse stale = response(200, "max-age=1, stale-while-revalidate=60, stale-if-error=60");
        RequestCacheControl none = RequestCacheControl.of(headers());
        long later = NOW + 30_000;
        assertThat(Freshness.isFresh(stale, POLICY, none, later)).isFalse();
        assertThat(Freshness.isFresh(stale, POLICY, none, NOW - 120_000))
                .as("stored by a pod whose clock is ahead")
                .isFalse();
        assertThat(Freshness.mayServeWhileRevalidating(stale, POLICY, none, later))
                .isTrue();
        assertThat(Freshness.mayServeOnError(stale, POLICY, none, later)).isTrue();
        assertThat(Freshness.mayServeOnError(stale, POLICY, none, NOW + 90_000)).isFalse();
        CacheEntry strict = policy(CacheEntry.OnRedisFailure.Mode.Fail);
        assertThat(Freshness.mayServeOnError(stale, strict, none, later)).isFalse();
        RequestCacheControl fresh = RequestCacheControl.of(headers("Cache-Control", "max-age=10"));
        assertThat(Freshness.mayServeWhileRevalidating(stale, POLICY, fresh, later))
                .isFalse();
        CachedResponse must = response(200, "max-age=1, must-revalidate, stale-if-error=60");
        assertThat(Freshness.mayServeOnError(must, POLICY, none, later)).isFalse();
        assertThat(Freshness.mayServeWithoutRedis(must, none)).isFalse();
    }

    private static CachedResponse response(int status, String control) {
        MultiMap headers = headers("Cache-Control", control);
        return Revalidation.response(status, headers, new byte[0], NOW, cacheControl(headers), "");
    }

    @Test
    void hopByHopHeadersAreNotStored() {
        MultiMap headers = headers(
                "Connection",
                "X-Hop, close",
                "X-Hop",
                "1",
                "Transfer-Encoding",
                "chunked",
                "Age",
                "5",
                "X-End",
                "2",
                "Content-Length",
                "3",
                "Vary",
                "Accept, accept-language");
        CachedResponse stored = Revalidation.response(200, headers, new byte[3], NOW, cacheControl(headers), "");
        assertThat(stored.headers()).containsExactly("Age", "5", "X-End", "2", "Vary", "Accept, accept-language");
        assertThat(stored.vary()).containsExactly("accept", "accept-language");
        assertThat(Freshness.age(stored, NOW)).isEqualTo(5_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /a%2Fb        | true
            /a/%2e%2e/b   | false
            /a\\b          | true
            /a;x=1        | true
            /a/%252e      | false
            /a b          | false
            """)
    void ambiguousPathsAreDetected(String sent, boolean ambiguous) {
        assertThat(CacheAction.isAmbiguous(sent, io.redtier.httprules.request.Requests.path(sent)))
                .isEqualTo(ambiguous);
    }

    private static ResponseCacheControl cacheControl(MultiMap headers) {
        return ResponseCachingPolicy.cacheControl(headers, CacheControlParser.ofResponse(headers), NOW);
    }
}
