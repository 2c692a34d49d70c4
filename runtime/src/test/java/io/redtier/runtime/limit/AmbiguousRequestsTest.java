package io.redtier.runtime.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.identity.Identity;
import io.redtier.runtime.testing.Documents;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that routers read in different ways. */
class AmbiguousRequestsTest {
    /** Enough limits that the index does not scan them all. */
    private static final String OTHERS = IntStream.range(0, 10)
            .mapToObj(i -> "'other" + i + "': {'algorithm': 'FixedWindow', 'rate': {'limit': 1, 'window': '1m'},"
                    + " 'when': {'paths': ['/other'], 'methods': ['PATCH']}}")
            .collect(Collectors.joining(","));

    /** Returns the subjects that a limit by path template counts. */
    private static List<String> subjects(String when, RequestAttributes.Builder builder) {
        List<PreparedLimit> limits = Documents.limits(
                        "{" + OTHERS + ", 'l': {'algorithm': 'FixedWindow', 'key': [{'from':"
                                + " 'PathTemplate'}], 'rate': {'limit': 1, 'window': '1m'}, 'when': " + when + "}}")
                .entrySet()
                .stream()
                .map(limit -> new PreparedLimit(limit.getKey(), limit.getValue()))
                .toList();
        RequestAttributes request = builder.build();
        RequestPath path = RequestPath.of(request);
        return RequestMatcher.calls(
                        new LimitIndex(limits).candidates(request, path), request, path, limit -> Identity.ANONYMOUS)
                .stream()
                .filter(call -> call.limit().name().equals("l"))
                .map(LimitCall::subject)
                .toList();
    }

    private static RequestAttributes.Builder raw(String path) {
        return RequestAttributes.builder().method("GET").path("/normalized").rawPath(path);
    }

    @ParameterizedTest
    @CsvSource({
        "/projects/*/export, /projects/team%2Fshop/export, true",
        "/projects/*/export, /Projects/a%2fb%2Fc/%45xport/, true",
        "/projects/*/export, /projects/../export, true",
        "/projects/*/export, /projects/%2e/export, true",
        "/projects/*/export, /projects/;x/export, true",
        "/projects/*/export, /projects//export, true",
        "/projects/*/export, /projects\\1\\export, true",
        "/projects/*/export, /projects%5C1%2Fexport, true",
        "/projects/*/export, /projects/1/export;a/b, true",
        "/projects/*/export, /x/../projects;v=1/a%2Fb/./export, true",
        "/projects/*/export, /x/../projects/%2e%2e/export, true",
        "/projects/*/export, /projects/%zz%2F/export, true",
        "/projects/team%2Fshop/*, /projects/team%2fshop/export, true",
        "/admin/**, /admin/../public, true",
        "/projects/*/export, /projects/team%2Fshop/import, false",
        "/projects/*/export, /projects/team/shop//export, false",
        "/projects/*, /projects//, false",
        "/admin/**, /public/admin%2Fusers, false",
        "/admin/**, /.well-known/admin, false",
    })
    void aLimitAppliesIfAnyReadingOfThePathMatches(String pattern, String path, boolean applies) {
        assertThat(subjects("{'paths': ['" + pattern + "']}", raw(path))).hasSize(applies ? 1 : 0);
    }

    @Test
    void eachReadingCountsForItsOwnTemplate() {
        String when = "{'paths': ['/cheap', '/files/**', '/**/cheap']}";

        assertThat(subjects(when, raw("/files/../cheap").path("/cheap"))).containsExactly("/cheap", "/files/**");
        assertThat(subjects(when, raw("//cheap").path("/cheap"))).containsExactly("/cheap", "/**/cheap");
        assertThat(subjects(when, raw("/cheap").path("/cheap"))).containsExactly("/cheap");
    }

    @Test
    void anAmbiguousPathWithTooManySegmentsMeetsEveryPattern() {
        assertThat(subjects("{'paths': ['/admin']}", raw("/a%2F".repeat(200)))).hasSize(1);
        assertThat(subjects("{'paths': ['/admin']}", raw("/a%2F".repeat(100)))).isEmpty();
        assertThat(subjects("{'paths': ['/admin']}", raw("/a".repeat(1000)))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", "/api/v1/products/42/", "/files/a.b.json", "/users/j%C3%BCrgen%20k", "/100%"})
    void ordinaryPathsHaveOneReading(String path) {
        assertThat(PathReadings.isAmbiguous(path)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "GET, HEAD, , true",
        "HEAD, GET, , false",
        "POST, HEAD, , false",
        "DELETE, POST, delete, true",
        "DELETE, POST, ',', true",
        "POST, POST, DELETE, true",
        "DELETE, POST, PUT, false",
        "DELETE, GET, DELETE, false",
    })
    void aLimitAppliesToEachMethodWhoseHandlerMayRun(String limited, String method, String override, boolean applies) {
        assertThat(subjects(
                        "{'methods': ['" + limited + "']}",
                        raw("/").method(method).header("X-HTTP-Method-Override", override)))
                .hasSize(applies ? 1 : 0);
    }
}
