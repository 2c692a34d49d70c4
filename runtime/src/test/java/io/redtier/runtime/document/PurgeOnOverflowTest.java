package io.redtier.runtime.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.Documents;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PurgeOnOverflowTest {
    private static boolean purges(CacheEntry cache) {
        return cache.onRedisFailure().purgeOnOverflow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "onRedisFailure": {}                                                   | true
            "onRedisFailure": {"mode": "ServeStale"}, "nearCache": {}              | true
            "onRedisFailure": {"purgeOnOverflow": false}                           | false
            "onRedisFailure": {"mode": "Fail"}                                     | false
            "onlyCopy": true                                                       | false
            "strategy": "WriteBehind"                                              | false
            "strategy": "WriteBehind", "onRedisFailure": {"purgeOnOverflow": true} | true
            """)
    void theEffectiveValueIsWritten(String settings, boolean expected) {
        byte[] written =
                PolicyDocuments.write(Documents.cacheDocument("127.0.0.1:6379", "\"ttl\": \"1h\", " + settings));

        assertThat(new String(written, UTF_8)).contains("\"purgeOnOverflow\":" + expected);
        assertThat(purges(PolicyDocuments.read(written).caches().get("products")))
                .isEqualTo(expected);
    }

    @Test
    void aFalseThatAnEarlierVersionHasOmittedHolds() throws IOException {
        try (InputStream json = PurgeOnOverflowTest.class.getResourceAsStream("caches-written-by-1.4.0.json")) {
            PolicyDocument document = PolicyDocuments.read(json.readAllBytes());

            assertThat(purges(document.caches().get("kept"))).isFalse();
            assertThat(purges(document.caches().get("purged"))).isTrue();
        }
    }

    @Test
    void theBuilderHasTheSameDefault() {
        CacheEntryBuilder builder = CacheEntry.builder("shop/shop", "shop:", Duration.ofHours(1));

        assertThat(purges(builder.build())).isTrue();
        assertThat(purges(builder.strategy(CacheEntry.Strategy.WriteBehind).build()))
                .isFalse();
    }
}
