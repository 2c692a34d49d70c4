package io.redtier.compiler.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PurgeRequestTest {

    private static final Set<String> CACHES = Set.of("products", "prices");

    @Test
    void aTimeIsForAllAndANameForOne() {
        assertThat(new PurgeRequest("1791024000").of(CACHES)).contains(CACHES);
        assertThat(new PurgeRequest("2026-03-01T12:00:00+01:00").of(CACHES)).contains(CACHES);
        assertThat(new PurgeRequest("prices/1791024000").of(CACHES)).contains(Set.of("prices"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pricse/1791024000", "prices", "prices/", "/1791024000", "true", "all", " 1"})
    void whatIsMisspeltEmptiesNothing(String value) {
        assertThat(new PurgeRequest(value).of(CACHES)).isEmpty();
    }
}
