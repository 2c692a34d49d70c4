package io.redtier.httprules.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.http.impl.HttpUtils;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestsTest {

    @ParameterizedTest
    @CsvSource({
        "/api/x,/api/x",
        "/api//x,/api/x",
        "/x/../api/./x,/api/x",
        "/%61pi/x,/api/x",
        "/api/%2e%2e/admin,/admin",
        "/a+b,/a+b",
        "/a%20b,/a b",
        "/%C3%A4,/ä",
        "'',/",
    })
    void severalWaysToWriteAPathAreOne(String raw, String path) {
        assertThat(Requests.path(raw)).isEqualTo(path);
    }

    @ParameterizedTest
    @CsvSource({
        "/admin;x=1/users,/admin/users",
        "/admin;x=1;y=2,/admin",
        "/admin%3Bx/users,/admin/users",
        "/x;/../admin,/admin",
        "/a%3d,/a=",
    })
    void parametersOfAPathAreNoWayAroundALimit(String raw, String path) {
        assertThat(Requests.countedPath(raw)).isEqualTo(path);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/public/..;/admin",
                "/public/%2e.;x/admin",
                "/public/.%3b/admin",
                "/x%2f..%2fadmin",
                "/x%2F%2e./admin",
                "/x/..%2Fadmin",
                "/x%2f.."
            })
    void refusesWhatLeadsSomeAppsElsewhere(String raw) {
        assertThatThrownBy(() -> Requests.countedPath(raw)).isInstanceOf(IllegalArgumentException.class);
    }

    private static final String[][] SPELLINGS = {
        {"a", "%61"},
        {"a", "a;x=1"},
        {"ab", "%61b%3By;z"},
        {"..", "%2e."},
        {".", "%2E"},
        {"", ""},
        {"%C3%A4", "%c3%a4;"},
    };

    @Property
    void howASegmentIsWrittenMakesNoDifferenceToLimits(
            @ForAll @Size(max = 6) List<@IntRange(max = 6) Integer> segments) {
        StringBuilder plain = new StringBuilder();
        StringBuilder other = new StringBuilder();
        for (int segment : segments) {
            plain.append('/').append(SPELLINGS[segment][0]);
            other.append('/').append(SPELLINGS[segment][1]);
        }
        assertThat(Requests.countedPath(other.toString())).isEqualTo(Requests.countedPath(plain.toString()));
    }

    /** Sidecars up to 1.3.0 normalize with Vert.x, and all versions must count and invalidate the same paths. */
    @Property
    void pathsAreNormalizedAsVertxDoes(@ForAll @Size(max = 10) List<@IntRange(max = 11) Integer> parts) {
        List<String> texts = List.of("/", "/", "/", ".", "..", "a", "%2e", "%2F", "%41", "%7e", "%25", "%C3%A4");
        String raw = String.join("", parts.stream().map(texts::get).toList());

        assertThat(NormalPaths.of(raw)).isEqualTo(HttpUtils.normalizePath(raw));
    }

    /** What has nothing to be decoded is not taken apart, which must make no difference. */
    @Property
    void normalPathsNeedNoDecoding(@ForAll @StringLength(max = 8) @Chars({'/', '.', 'a', '+', '~', 'ä'}) String rest) {
        String raw = '/' + rest;
        assertThat(Requests.path(raw))
                .isEqualTo(URLDecoder.decode(HttpUtils.normalizePath(raw).replace("+", "%2B"), StandardCharsets.UTF_8));
    }

    @Test
    void refusesInvalidPercentEncoding() {
        assertThatThrownBy(() -> Requests.path("/%zz")).isInstanceOf(IllegalArgumentException.class);
    }
}
