package io.redtier.sidecar.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.httprules.cache.CacheControlParser;
import io.redtier.httprules.cache.TargetedDirectives;
import io.vertx.core.MultiMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TargetedDirectivesTest {
    private static final long NOW = 1_793_000_000_000L;

    private static MultiMap said(String... lines) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap()
                .add("Cache-Control", "max-age=5, public")
                .add("Expires", "0");
        for (String line : lines) {
            headers.add("CDN-Cache-Control", line);
        }
        return headers;
    }

    @Test
    void countsInPlaceOfCacheControlAndExpires() {
        assertThat(TargetedDirectives.of(said("max-age=60;a=b, no-cache=\"x\"", "private, s-maxage=7, public=?0"))
                        .orElseThrow()
                        .values())
                .isEqualTo(Map.of("max-age", "60", "no-cache", "x", "private", "", "s-maxage", "7"));
        assertThat(cacheControl(said("max-age=60"))).isEqualTo(new ResponseCacheControl(60_000, 0, 0, false, false));
        assertThat(cacheControl(said("must-revalidate")).fresh())
                .as("Expires does not count either")
                .isEqualTo(ResponseCacheControl.UNSAID);
        assertThat(cacheControl(said("max-age=-1")).fresh()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "max-age=60, &&&&&",
                "max-age=\"60\"",
                "max-age=60.5",
                "max-age",
                "max-age =60",
                "MaX-aGe=60",
                "max-age=60,",
                "no-store=?0"
            })
    void invalidFieldsAreIgnored(String line) {
        assertThat(TargetedDirectives.of(said(line))).isEmpty();
        assertThat(cacheControl(said(line)).fresh()).isEqualTo(5_000);
    }

    private static ResponseCacheControl cacheControl(MultiMap headers) {
        return ResponseCachingPolicy.cacheControl(headers, CacheControlParser.ofResponse(headers), NOW);
    }
}
