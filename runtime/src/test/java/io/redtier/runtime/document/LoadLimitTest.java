package io.redtier.runtime.document;

import static io.redtier.runtime.testing.Documents.cacheDocument;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.contract.InstanceReport;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadLimitTest {

    private static PolicyDocument document(String fields) {
        return cacheDocument("127.0.0.1:1", "\"ttl\": \"1h\"" + fields);
    }

    @Test
    void aDocumentWithoutTheFieldHasNoLimitAndKeepsItsForm() {
        PolicyDocument document = document("");
        assertThat(document.caches().get("products").loadLimit()).isNull();
        assertThat(new String(PolicyDocuments.write(document), StandardCharsets.UTF_8))
                .doesNotContain("loadLimit");
    }

    @Test
    void theLimitHasDefaultsAndSurvivesARoundTrip() {
        CacheEntry cache = PolicyDocuments.read(
                        PolicyDocuments.write(document(", \"loadLimit\": {\"maxConcurrent\": 7}")))
                .caches()
                .get("products");
        assertThat(cache.toBuilder().build().loadLimit()).isEqualTo(new LoadLimit(7, 1000, Duration.ofSeconds(5)));
    }

    @Test
    void aLimitWithoutANumberIsRejected() {
        assertThatThrownBy(() -> document(", \"loadLimit\": {\"maxQueued\": -1}"))
                .hasMessageContainingAll(
                        "loadLimit.maxConcurrent", "is missing", "loadLimit.maxQueued", "out of range");
    }

    @Test
    void aReportOfVersionOneHasNoSharedOrRejectedLoads() {
        String old = """
                {"instance":"a","generation":1,"revision":"r",
                 "caches":{"products":{"hits":1,"misses":2,"loads":2,"stampedesAverted":0,"withheld":0}}}""";
        InstanceReport report = InstanceReport.read(old).orElseThrow();
        assertThat(report.caches().get("products"))
                .isEqualTo(new InstanceReport.CacheCounts(1, 2, 2, 0, 0, Map.of(), Map.of(), 0, 0, 0, 0, 0, false));
        assertThat(report.write()).doesNotContain("loadsInFlight", "sharedLoads", "rejectedLoads");
    }
}
