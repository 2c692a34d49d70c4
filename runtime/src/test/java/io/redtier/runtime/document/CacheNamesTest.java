package io.redtier.runtime.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.KeySchema;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CacheNamesTest {

    @ParameterizedTest
    @ValueSource(strings = {"a", "products", "userProfiles", "USER_CACHE", "com.example.User.roles"})
    void aValidNameIsUnchanged(String name) {
        assertThat(KeySchema.cacheName(name)).isEqualTo(name);
    }

    @Test
    void theMappingIsAStoredFormat() {
        assertThat(KeySchema.cacheName("user:settings")).isEqualTo("user-settings-8d744ba4");
        assertThat(KeySchema.cacheName("")).isEqualTo("cache-e3b0c442");
        assertThat(KeySchema.cacheName("a".repeat(64))).isEqualTo("a".repeat(54) + "-ffe054fe");
    }

    @Test
    void similarNamesGetDifferentValidNames() {
        assertThat(Stream.of(
                                "a-b",
                                "a:b",
                                "A:b",
                                "a b",
                                "a::b",
                                "_a-b",
                                "{a}*b",
                                "ä",
                                "Ä",
                                "a".repeat(64),
                                "a".repeat(65))
                        .map(KeySchema::cacheName))
                .doesNotHaveDuplicates()
                .allMatch(KeySchema::isCacheName);
    }
}
