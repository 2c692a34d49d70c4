package io.redtier.runtime.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.testing.Documents;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IgnoredRequestPartsTest {
    private static byte[] written(String more) {
        String fields = "\"ttl\": \"1h\", \"http\": {\"paths\": [\"/*\"]" + more + "}";
        return PolicyDocuments.write(Documents.cacheDocument("127.0.0.1:6379", fields));
    }

    @Test
    void aDocumentOfAnEarlierVersionStaysWithoutTheFields() {
        assertThat(new String(written(""), UTF_8)).doesNotContain("ignore");
    }

    @Test
    void theFieldsAreWritten() {
        CacheEntry cache = PolicyDocuments.read(
                        written(", \"ignoreQueryParameters\": [\"utm_*\", \"fbclid\"], \"ignoreReloads\": true"))
                .caches()
                .get("products");

        assertThat(cache.http().ignoreQueryParameters()).containsExactly("utm_*", "fbclid");
        assertThat(cache.http().ignoreReloads()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*_id", "utm_.*x", "?fbclid", "fbclid=", "utm_source,fbclid", "utm_ *"})
    void rejectsWhatIsNeitherANameNorAPrefix(String name) {
        assertThatThrownBy(() -> written(", \"ignoreQueryParameters\": [\"" + name + "\"]"))
                .hasMessageContaining("http.ignoreQueryParameters[0]")
                .hasMessageContaining("utm_*");
    }
}
