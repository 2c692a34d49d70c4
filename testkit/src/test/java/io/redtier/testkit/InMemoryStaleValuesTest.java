package io.redtier.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.Cache;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.document.PolicyDocuments;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Stale values follow the clock of the test kit. */
class InMemoryStaleValuesTest {
    private static final String POLICIES = """
            {"schemaVersion": 1, "generation": 1, "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
             "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["127.0.0.1:6379"]}},
             "caches": {"rates": {"cluster": "shop/shop", "keyPrefix": "c:", "ttl": "1h", "staleIfError": {"freshFor": "1m"}}}}
            """;

    @Test
    void aStaleValueEndsWithItsOwnTtl() {
        byte[] document = POLICIES.getBytes(StandardCharsets.UTF_8);
        try (InMemoryRedtier kit = InMemoryRedtier.start(PolicyDocuments.read(document))) {
            Cache<String> rates = kit.redtier().cache("rates", String.class);
            rates.withTtl(Duration.ofMinutes(3)).put("k", "old");
            assertThat(rates.get("k", this::down).source()).isEqualTo(Lookup.Source.HIT);

            kit.time().advance(Duration.ofMinutes(2));
            assertThat(rates.get("k", this::down)).isEqualTo(new Lookup<>("old", Lookup.Source.STALE));

            kit.time().advance(Duration.ofMinutes(2));
            assertThatThrownBy(() -> rates.get("k", this::down)).hasMessage("no rate for k");
        }
    }

    private String down(String key) {
        throw new IllegalStateException("no rate for " + key);
    }
}
