package io.redtier.sidecar.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.redtier.httprules.cache.CacheControlParser;
import io.redtier.httprules.cache.RequestCacheControl;
import io.redtier.runtime.document.CacheEntry;
import io.vertx.core.MultiMap;
import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The policy has a ttl of 600 s, and a negativeTtl of 30 s. */
class FreshnessTest {
    private static final long NOW = 1_793_000_000_000L;
    private static final CacheEntry POLICY = ResponseCachingPolicyTest.policy(CacheEntry.OnRedisFailure.Mode.Bypass);
    private static final RequestCacheControl PLAIN = RequestCacheControl.of(headers());
    private static final ObjectMapper CBOR = new CBORMapper();

    /** What the sidecar of 1.3.0 stored for a response with {@code max-age=3600} and {@code Age: 40}. */
    private static final byte[] STORED_BY_1_3_0 = HexFormat.of()
            .parseHex("bf6673746174757318c86768656164657273826d63616368652d636f6e74726f6c6c6d61782d6167653d33363030"
                    + "64626f6479447061676564626f726e1b000001a2e0d363e5646c696665bf6566726573681a0036ee806f776869"
                    + "6c65526576616c6964617465006769664572726f720066737472696374f466736861726564f4ff647661727980"
                    + "646d61726b782c696e697469616c2d34666235303837322d303330302d346465332d626535302d313261386339"
                    + "343561326137ff");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s-maxage=1, stale-while-revalidate=60                                       | true  | false
            s-maxage=1, stale-if-error=60                                               | false | true
            s-maxage=1, stale-while-revalidate=20, stale-if-error=20                    | false | false
            s-maxage=1                                                                  | false | false
            s-maxage=0, max-age=60, stale-while-revalidate=60, stale-if-error=60        | false | false
            s-maxage=1, stale-while-revalidate=60, stale-if-error=60, must-revalidate   | false | false
            s-maxage=1, stale-while-revalidate=60, stale-if-error=60, proxy-revalidate  | false | false
            s-maxage=1, stale-while-revalidate=60, stale-if-error=60, no-cache          | false | false
            """)
    void sharedMaxAgeAllowsOnlyExplicitStaleDirectives(String control, boolean whileRevalidating, boolean onError) {
        for (String header : new String[] {"Cache-Control", "CDN-Cache-Control"}) {
            CachedResponse stored = response(200, headers(header, control));
            long later = NOW + 30_000;
            assertThat(Freshness.mayServeWhileRevalidating(stored, POLICY, PLAIN, later))
                    .as(header)
                    .isEqualTo(whileRevalidating);
            assertThat(Freshness.mayServeOnError(stored, POLICY, PLAIN, later))
                    .as(header)
                    .isEqualTo(onError);
            assertThat(Freshness.mayServeWithoutRedis(stored, PLAIN)).as(header).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"s-maxage=60", "max-age=60", "public"})
    void ttlEndsTheStaleDirectives(String lifetime) {
        CachedResponse stored = response(
                200, headers("Cache-Control", lifetime + ", stale-while-revalidate=86400, stale-if-error=86400"));
        assertThat(Freshness.mayServeWhileRevalidating(stored, POLICY, PLAIN, NOW + 599_000))
                .isTrue();
        assertThat(Freshness.mayServeWhileRevalidating(stored, POLICY, PLAIN, NOW + 600_000))
                .isFalse();
        assertThat(Freshness.mayServeOnError(stored, POLICY, PLAIN, NOW + 600_000))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | max-age=86400 | 7200 | 600
            200 | public        | 7200 | 600
            200 | max-age=7300  | 7200 | 100
            200 | max-age=100   | 0    | 100
            404 | max-age=86400 | 7200 | 30
            404 | max-age=7220  | 7200 | 20
            """)
    void ttlCountsTheTimeInTheCacheAndMaxAgeCountsTheAge(int status, String control, long age, long freshSeconds)
            throws IOException {
        CachedResponse stored = read(write(response(status, headers("Cache-Control", control, "Age", "" + age))));
        long end = NOW + freshSeconds * 1000;
        assertThat(Freshness.remaining(stored, POLICY, NOW)).isEqualTo(freshSeconds * 1000);
        assertThat(Freshness.isFresh(stored, POLICY, PLAIN, end - 1)).isTrue();
        assertThat(Freshness.isFresh(stored, POLICY, PLAIN, end)).isFalse();
        assertThat(Freshness.age(stored, end)).isEqualTo((age + freshSeconds) * 1000);
    }

    @Test
    void aStoreTimeInTheFutureDoesNotExtendTheTtl() {
        CachedResponse stored = response(200, headers("Cache-Control", "max-age=86400", "Age", "7200"));
        assertThat(Freshness.remaining(stored, POLICY, NOW - 100_000)).isEqualTo(500_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | max-age=86400 | 79200000
            200 | public        | 9223372036854775807
            200 | max-age=60    | 0
            404 | max-age=86400 | 30000
            404 | max-age=7220  | 20000
            """)
    void recordingsGetTheLifetimeThatIsLeftOnArrival(int status, String control, long millis) {
        CachedResponse stored = response(status, headers("Cache-Control", control, "Age", "7200"));
        assertThat(stored.maxTtlMillis(POLICY)).isEqualTo(millis);
    }

    @ParameterizedTest
    @CsvSource({"7500, 7500", ", 0"})
    void revalidationRestartsTheTtlWithTheAgeOfThe304(String age, long seconds) {
        CachedResponse stored = response(200, headers("Cache-Control", "max-age=86400", "Age", "7200"));
        MultiMap freshened = Revalidation.freshened(stored, age == null ? headers() : headers("Age", age));
        long later = NOW + 300_000;
        CachedResponse renewed = Revalidation.response(200, freshened, stored.body(), later, stored.cacheControl(), "");
        assertThat(Freshness.remaining(renewed, POLICY, later)).isEqualTo(600_000);
        assertThat(Freshness.age(renewed, later)).isEqualTo(seconds * 1000);
    }

    @Test
    void aResponseOfVersion130KeepsItsLifetime() throws IOException {
        CachedResponse stored = read(STORED_BY_1_3_0);
        long arrival = stored.born() + 40_000;
        assertThat(Freshness.isFresh(stored, POLICY, PLAIN, arrival)).isTrue();
        assertThat(Freshness.remaining(stored, POLICY, arrival)).isEqualTo(560_000);
        assertThat(Freshness.age(stored, arrival)).isEqualTo(40_000);
    }

    @Test
    void theStoredFormatDiffersFromVersion130OnlyByTheAgeHeader() throws IOException {
        CachedResponse older = read(STORED_BY_1_3_0);
        CachedResponse newer = Revalidation.response(
                200,
                headers("cache-control", "max-age=3600", "age", "40"),
                older.body(),
                older.born() + 40_000,
                older.cacheControl(),
                older.pathVersion());
        JsonNode expected = CBOR.readTree(STORED_BY_1_3_0);
        ((ArrayNode) expected.get("headers")).insert(0, "Age").insert(1, "40");
        assertThat(CBOR.readTree(write(newer))).isEqualTo(expected);
    }

    private static CachedResponse response(int status, MultiMap headers) {
        ResponseCacheControl cacheControl =
                ResponseCachingPolicy.cacheControl(headers, CacheControlParser.ofResponse(headers), NOW);
        return Revalidation.response(status, headers, new byte[0], NOW, cacheControl, "");
    }

    private static byte[] write(CachedResponse response) throws IOException {
        return CBOR.writerFor(ResponseCacheEntry.class).writeValueAsBytes(response);
    }

    private static CachedResponse read(byte[] stored) throws IOException {
        return (CachedResponse) CBOR.readValue(stored, ResponseCacheEntry.class);
    }

    private static MultiMap headers(String... pairs) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap();
        for (int i = 0; i < pairs.length; i += 2) {
            headers.add(pairs[i], pairs[i + 1]);
        }
        return headers;
    }
}
