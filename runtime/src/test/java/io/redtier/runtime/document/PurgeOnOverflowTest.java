package io.redtier.runtime.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.Documents;
import org.junit.jupiter.api.Test;

class PurgeOnOverflowTest {
    private static byte[] written(String onRedisFailure) {
        String fields = "\"ttl\": \"1h\", \"onRedisFailure\": " + onRedisFailure;
        return PolicyDocuments.write(Documents.cacheDocument("127.0.0.1:6379", fields));
    }

    @Test
    void aDocumentOfAnEarlierVersionStaysWithoutTheField() {
        assertThat(new String(written("{}"), UTF_8)).doesNotContain("purgeOnOverflow");
    }

    @Test
    void theFieldIsWritten() {
        PolicyDocument document = PolicyDocuments.read(written("{\"purgeOnOverflow\": true}"));

        assertThat(document.caches().get("products").onRedisFailure().purgeOnOverflow())
                .isTrue();
    }
}
