package io.redtier.runtime.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.declared.DeclaredPolicies;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import io.redtier.runtime.testing.Documents;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OnlyCopyTest {
    private static PolicyDocument document(String settings) {
        return Documents.cacheDocument("127.0.0.1:6379", "\"ttl\": \"1h\", \"onlyCopy\": true" + settings);
    }

    private static void assertProtected(CacheEntry cache) {
        assertThat(cache.onRedisFailure()).isEqualTo(new OnRedisFailure(OnRedisFailure.Mode.Fail, null, false));
        assertThat(cache.ttlJitterPercent()).isZero();
        assertThat(cache.onlyCopy()).isTrue();
    }

    @Test
    void aReaderThatIgnoresTheFieldFindsModeFail() {
        String written = new String(PolicyDocuments.write(document("")), UTF_8);

        assertThat(written).contains("\"mode\":\"Fail\"", "\"ttlJitterPercent\":0");
        assertProtected(PolicyDocuments.read(written.getBytes(UTF_8)).caches().get("products"));
    }

    @Test
    void aPropertyDeclaresIt() {
        assertProtected(DeclaredPolicies.of(
                        Map.of("redtier.caches.sessions.ttl", "24h", "redtier.caches.sessions.only-copy", "true"))
                .orElseThrow()
                .document()
                .caches()
                .get("sessions"));
    }

    @Test
    void theBuilderOverridesTheSettingsOfAnOrdinaryCache() {
        CacheEntry ordinary = CacheEntry.builder("shop/shop", "shop:", Duration.ofHours(1))
                .ttlJitterPercent(10)
                .build();

        assertProtected(ordinary.toBuilder().onlyCopy(true).build().toBuilder().build());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "onRedisFailure": {"mode": "Bypass"}                            | onRedisFailure.mode
            "onRedisFailure": {"mode": "ServeStale"}, "nearCache": {}       | onRedisFailure.mode
            "onRedisFailure": {"purgeOnOverflow": true}                     | onRedisFailure.purgeOnOverflow
            "ttlJitterPercent": 10                                          | ttlJitterPercent
            "strategy": "RefreshAhead", "refreshAhead": {"threshold": "1m"} | strategy
            "stampedeProtection": {"mode": "Probabilistic"}                 | stampedeProtection.mode
            "staleIfError": {"freshFor": "1m"}                              | staleIfError
            "http": {"paths": ["/"]}                                        | http
            """)
    void aContradictionIsRejected(String settings, String field) {
        assertThatThrownBy(() -> document(", " + settings))
                .isInstanceOf(InvalidDocumentException.class)
                .hasMessageContainingAll("caches.products." + field + ": ", "conflicts with onlyCopy; remove ");
    }
}
