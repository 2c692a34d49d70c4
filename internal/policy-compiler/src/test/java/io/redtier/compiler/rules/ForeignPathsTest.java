package io.redtier.compiler.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.limit.PathPattern;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForeignPathsTest {
    /** With a path that was meant. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "/api/.* /api/** /api/v1/users",
                "/.* /** /api",
                "/api/.+ /api/** /api/v1",
                "/api/.*? /api/** /api/v1",
                "/api(/.*)? /api/** /api",
                "/api(/|$)(.*) /api/** /api/x",
                "/api/(.*)$ /api/** /api/x",
                "/users/:id /users/* /users/42",
                "/users/:id(\\d+)/orders/:order /users/*/orders/* /users/42/orders/1",
                "/users/:id? /users/* /users/42",
                "/users/<int:id> /users/* /users/42",
                "/users/[0-9]+ /users/* /users/42",
                "/users/\\d+/x /users/*/x /users/42/x",
                "/users/{id:[^/]+}/x /users/*/x /users/42/x",
                "/users/{id}.json /users/*.json /users/42.json",
                "/files/(.+)\\.php /files/*.php /files/a.php",
                "/search?q=* /search /search",
                "/app#/start /app /app",
                "/api$ /api /api",
                "/a/../b/./c /b/c /b/c",
                "/caf%C3%A9 /café /café"
            })
    void saysWhatToWriteInstead(String foreign, String own, String path) {
        assertThat(ForeignPaths.instead(foreign)).contains('"' + own + '"');
        assertThat(ForeignPaths.instead(own)).isEmpty();
        assertThat(PathPattern.of(foreign).matches(path)).isFalse();
        assertThat(PathPattern.of(own).matches(path)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/(api|admin)/.*", "/(?:api|admin)/(.*)"})
    void writesAlternativesOneByOne(String foreign) {
        assertThat(ForeignPaths.instead(foreign)).contains("\"/api/**\", \"/admin/**\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/**",
                "/**/.*",
                "/users/{id}",
                "/users/{id:\\d+}",
                "/users/{id?}",
                "/v1/books:batchGet",
                "/v1/*:cancel",
                "/.well-known/*",
                "/api/v1.*",
                "/files/*.json",
                "/odata/$metadata",
                "/odata/Products(1)",
                "/_next/pages/[slug]-*.js",
                "/100%"
            })
    void leavesAloneWhatRequestsHave(String pattern) {
        assertThat(ForeignPaths.instead(pattern)).isEmpty();
    }

    /** Of what a path may have without being encoded. */
    @Property(seed = "1", tries = 500)
    void neverWarnsOfAPathAsItIs(@ForAll("paths") String path) {
        assertThat(PathPattern.of(path).matches(path)).isTrue();
        assertThat(ForeignPaths.instead(path)).isEmpty();
    }

    @Provide
    Arbitrary<String> paths() {
        Arbitrary<String> segments = Arbitraries.strings()
                .withChars("azAZ09-._~!$&'(),;=:@+")
                .ofMinLength(1)
                .ofMaxLength(8)
                .filter(segment -> !segment.startsWith(":") && !segment.endsWith("$"))
                .filter(segment -> !List.of(".", "..", ".+").contains(segment) && !segment.contains("(.+)"));
        return segments.list().ofMaxSize(4).map(all -> "/" + String.join("/", all));
    }
}
