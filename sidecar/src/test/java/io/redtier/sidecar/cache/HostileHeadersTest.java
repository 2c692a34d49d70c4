package io.redtier.sidecar.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.httprules.cache.CacheAction;
import io.redtier.httprules.cache.CacheControlParser;
import io.redtier.httprules.cache.RequestCacheControl;
import io.redtier.httprules.request.Requests;
import io.redtier.runtime.limit.PathPattern;
import io.redtier.testredis.Slow;
import io.vertx.core.MultiMap;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Any header is parsed without failure, in linear time. */
class HostileHeadersTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final int TWO_MIB = 2 << 20;

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.oneOf(
                Arbitraries.strings().withCharRange('\u0000', '\u00ff').ofMaxLength(200),
                Arbitraries.strings().withChars(",=\"\\ ;*W/0123456789maxage-").ofMaxLength(100),
                Arbitraries.strings().withChars("/.%2f5c;{}*#?ab").ofMaxLength(100));
    }

    @Property
    void directives(@ForAll("texts") String text) {
        CacheControlParser directives = CacheControlParser.of(List.of(text, text));
        directives.values().keySet().forEach(name -> assertThat(directives.millis(name, -1))
                .isBetween(0L, 1L << 42));
    }

    @Property
    void requestsAndResponses(@ForAll("texts") String one, @ForAll("texts") String other) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap();
        for (String name : List.of(
                "Cache-Control",
                "CDN-Cache-Control",
                "Vary",
                "Expires",
                "Date",
                "Age",
                "If-None-Match",
                "If-Modified-Since",
                "Forwarded",
                "Connection",
                "X-Forwarded-Host",
                "Content-Type")) {
            headers.add(name, one).add(name, other);
        }
        RequestCacheControl requestCacheControl = RequestCacheControl.of(headers);
        assertThat(requestCacheControl.minFresh()).isNotNegative();
        ResponseCacheControl cacheControl = cacheControl(headers);
        assertThat(cacheControl.fresh()).isGreaterThanOrEqualTo(ResponseCacheControl.UNSAID);
        Validators.isKnown(headers, one, other, NOW);
        CachedResponse cachedResponse = Revalidation.response(200, headers, new byte[0], NOW, cacheControl, "");
        assertThat(cachedResponse.vary()).doesNotContain("");
        assertThat(key(one, other, headers)).hasSizeBetween(1, 1024);
    }

    @Property
    void differentRequestsHaveDifferentCacheKeys(@ForAll("texts") String one, @ForAll("texts") String other) {
        MultiMap none = MultiMap.caseInsensitiveMultiMap();
        if (!one.equals(other)) {
            assertThat(ResponseKeys.base("R0:", "host", "/" + one, null, none))
                    .isNotEqualTo(ResponseKeys.base("R0:", "host", "/" + other, null, none));
        }
        // No header holds a line break.
        String first = one.replace("\n", "").strip();
        String second = other.replace("\n", "").strip();
        if (!first.equals(second)) {
            assertThat(ResponseKeys.of("b", List.of("a", "b"), headers(first, second)))
                    .isNotEqualTo(ResponseKeys.of("b", List.of("a", "b"), headers(second, first)));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "X-Forwarded-Proto",
                "X-Forwarded-Scheme",
                "X-Forwarded-Protocol",
                "X-Forwarded-Ssl",
                "X-Forwarded-Server",
                "X-Forwarded-Path",
                "X-Url-Scheme",
                "X-Host",
                "Front-End-Https"
            })
    void headersOfProxiesArePartOfTheCacheKey(String header) {
        MultiMap none = MultiMap.caseInsensitiveMultiMap();
        MultiMap said = MultiMap.caseInsensitiveMultiMap().add(header, "evil");
        assertThat(ResponseKeys.base("R0:", "host", "/", null, said))
                .isNotEqualTo(ResponseKeys.base("R0:", "host", "/", null, none));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host=evil",
                "for=1.1.1.1;host=evil",
                "xhost=evil",
                "host = evil",
                "for=\"a;host=evil\"",
                "for=1.1.1.1"
            })
    void forwardedIsPartOfTheCacheKeyHoweverAnAppReadsIt(String value) {
        MultiMap none = MultiMap.caseInsensitiveMultiMap();
        MultiMap said = MultiMap.caseInsensitiveMultiMap().add("Forwarded", value);
        assertThat(ResponseKeys.base("R0:", "host", "/", null, said))
                .isNotEqualTo(ResponseKeys.base("R0:", "host", "/", null, none));
    }

    @Test
    void theClientAddressIsNoPartOfTheCacheKey() {
        MultiMap one = MultiMap.caseInsensitiveMultiMap().add("Forwarded", "for=1.1.1.1;proto=https, for=\"[::1]:80\"");
        MultiMap other = MultiMap.caseInsensitiveMultiMap().add("Forwarded", "for=2.2.2.2;proto=https, for=10.0.0.1");
        assertThat(ResponseKeys.base("R0:", "host", "/", null, one))
                .isEqualTo(ResponseKeys.base("R0:", "host", "/", null, other));
    }

    private static MultiMap headers(String a, String b) {
        return MultiMap.caseInsensitiveMultiMap().add("a", a).add("b", b);
    }

    @Property
    void paths(@ForAll("texts") String text) {
        try {
            String path = Requests.path("/" + text);
            CacheAction.isAmbiguous("/" + text, path);
            PathPattern.of("/**/a*b*/{x}/**").matches(path);
            PathPattern.of("/" + text).matches(path);
        } catch (IllegalArgumentException e) {
            assertThat(e.getMessage()).isNotEmpty();
        }
    }

    /** Far more than the server lets in, and enough for quadratic work to exceed the timeout. */
    @ParameterizedTest
    @ValueSource(strings = {",", "\"", "\\", "=", "a,", "a=\"", "9", "*", "W/\"a\",", "host=", "/", "a/", "..", "%41"})
    @Timeout(60)
    @Slow
    void twoMebibytes(String part) {
        String text = part.repeat(TWO_MIB / part.length());
        MultiMap headers = MultiMap.caseInsensitiveMultiMap()
                .add("Cache-Control", text)
                .add("CDN-Cache-Control", text)
                .add("Forwarded", text)
                .add("If-None-Match", text)
                .add("If-Modified-Since", text)
                .add("Expires", text);
        RequestCacheControl.of(headers);
        cacheControl(headers);
        Validators.isKnown(headers, "\"tag\"", null, NOW);
        assertThat(key("/" + text, text, headers)).hasSizeLessThan(1024);
        // As long as the server lets in.
        String line = "/" + text.substring(0, 30_000);
        String path = Requests.path(line);
        CacheAction.isAmbiguous(line, path);
        PathPattern.of("/a/**/b*").matches(path);
    }

    private static String key(String path, String query, MultiMap headers) {
        return ResponseKeys.of(
                ResponseKeys.base("R0:", "Host", path, query, headers), List.of("cache-control", "vary"), headers);
    }

    private static ResponseCacheControl cacheControl(MultiMap headers) {
        return ResponseCachingPolicy.cacheControl(headers, CacheControlParser.ofResponse(headers), NOW);
    }
}
