package io.redtier.runtime.limit;

import static io.redtier.runtime.testing.Documents.limit;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.HeaderMatch;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.document.LimitEntry.When;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class LimitIndexTest {
    private static PreparedLimit prepared(String name, When when) {
        LimitEntry plain = limit(name, LimitEntry.Algorithm.FixedWindow, new Rate(1, Duration.ofMinutes(1), null));
        return new PreparedLimit(name, plain.toBuilder().when(when).build());
    }

    private static When paths(String... paths) {
        return new When(List.of(paths), List.of());
    }

    private static When tenant(String name) {
        return new When(
                List.of(),
                List.of(),
                List.of(new HeaderMatch("X-Tenant", name)),
                List.of(),
                List.of(),
                List.of(),
                null,
                List.of(),
                List.of(),
                false);
    }

    @Test
    void aLimitWithoutConditionsIsAboutAllRequests() {
        PreparedLimit some = prepared("some", paths("/**"));
        PreparedLimit all = prepared("all", When.ALWAYS);
        assertThat(new LimitIndex(List.of(some, prepared("tenant", tenant("t1"))))
                        .matchesWhatever(RequestAttributes.builder().build()))
                .isFalse();
        assertThat(new LimitIndex(List.of(some, all))
                        .matchesWhatever(RequestAttributes.builder().build()))
                .isTrue();
    }

    @Test
    void ofThousandsOfLimitsAFewAreLookedAt() {
        List<PreparedLimit> limits = new ArrayList<>();
        IntStream.range(0, 5000).forEach(i -> limits.add(prepared("path-" + i, paths("/api/" + i + "/**"))));
        IntStream.range(0, 5000).forEach(i -> limits.add(prepared("tenant-" + i, tenant("t" + i))));
        RequestAttributes request = RequestAttributes.builder()
                .path("/API/7/x")
                .header("x-tenant", "t42")
                .build();
        assertThat(new LimitIndex(limits).candidates(request, RequestPath.of(request)))
                .extracting(PreparedLimit::name)
                .containsExactly("path-7", "tenant-42");
    }

    @Provide
    Arbitrary<String> path() {
        return Arbitraries.of("a", "B", "{id}", "*", "**", "a*", "c")
                .list()
                .ofMinSize(1)
                .ofMaxSize(4)
                .map(parts -> "/" + String.join("/", parts));
    }

    @Provide
    Arbitrary<When> when() {
        return Combinators.combine(
                        path().list().ofMaxSize(2),
                        Arbitraries.of("one", "two").injectNull(0.5).list().ofMaxSize(1))
                .as((paths, tenants) -> new When(
                        paths,
                        List.of(),
                        tenants.stream()
                                .map(value -> new HeaderMatch("X-Tenant", value))
                                .toList(),
                        List.of(),
                        List.of(),
                        List.of(),
                        null,
                        List.of(),
                        List.of(),
                        false));
    }

    @Property(seed = "1", tries = 300)
    void whatMatchesIsFoundInTheOrderOfTheLimits(
            @ForAll("path") String path, @ForAll("conditions") List<When> conditions, @ForAll boolean repeated) {
        RequestAttributes.Builder builder = RequestAttributes.builder()
                .path(path.replace("{id}", "a").replace("*", "b"))
                .header("X-Tenant", repeated ? RequestAttributes.REPEATED : "one");
        RequestAttributes request = builder.build();
        List<PreparedLimit> limits = new ArrayList<>();
        conditions.forEach(when -> limits.add(prepared("l" + limits.size(), when)));
        RequestPath asked = RequestPath.of(request);
        assertThat(new LimitIndex(limits)
                        .candidates(request, asked).stream().filter(limit -> limit.matches(request, asked)))
                .containsExactlyElementsOf(limits.stream()
                        .filter(limit ->
                                AnonymousSubject.of(limit.policy(), request).isPresent())
                        .toList());
    }

    @Provide
    Arbitrary<List<When>> conditions() {
        return when().list().ofMinSize(9).ofMaxSize(20);
    }
}
