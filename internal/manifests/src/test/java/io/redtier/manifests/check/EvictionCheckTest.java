package io.redtier.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.SourceFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvictionCheckTest {

    private static final CheckOptions OPTIONS = new CheckOptions("shop", false);

    private static final String MANIFESTS = """
            apiVersion: redtier.io/v1
            kind: RedisCluster
            metadata: {name: shop}
            spec:
              mode: Standalone
              version: "8.8"
              memory: {maxMemory: 64Mi, %s}
              persistence: {mode: %s, size: 1Gi}
            ---
            apiVersion: redtier.io/v1
            kind: RateLimitPolicy
            metadata: {name: limits}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: catalog}]
              limits:
                burst: {algorithm: FixedWindow, rate: {limit: 1, window: 1m}, key: [{from: ClientIp}]}
                monthly: {algorithm: CalendarWindow, calendar: {period: Month}, rate: {limit: 9}, key: [{from: ClientIp}]}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AppendOnly | reservePercent: 10                           |
            AppendOnly | evictCachedValues: true                      |
            Snapshot   | evictCachedValues: true, policy: noeviction  |
            Snapshot   | evictCachedValues: true                      | evictCachedValues requires policy: noeviction
            AppendOnly | evictCachedValues: true, policy: allkeys-lru | evictCachedValues requires policy: noeviction
            AppendOnly | policy: volatile-lru                         | may evict the usage of a quota
            Snapshot   | reservePercent: 10                           | may evict the usage of a quota
            """)
    void quotasAndEvictCachedValuesRequireANamedOrDerivedNoeviction(String persistence, String memory, String error) {
        List<String> errors = ManifestCheck.of(files(memory, persistence), OPTIONS).findings().stream()
                .filter(Finding::isError)
                .map(Finding::text)
                .toList();

        assertThat(errors).hasSize(error == null ? 0 : 1).allMatch(text -> text.contains(error));
    }

    @Test
    void allLimitsStayInTheDocumentIfAQuotaCanBeEvicted() {
        Report report = ManifestCheck.forDocuments(files("policy: allkeys-lru", "AppendOnly"), OPTIONS);

        assertThat(report.findings()).noneMatch(Finding::isError).anyMatch(finding -> finding.text()
                .contains("may evict the usage of a quota"));
        assertThat(report.documents().get(0).limits()).containsOnlyKeys("burst", "monthly");
    }

    private static List<SourceFile> files(String memory, String persistence) {
        return List.of(
                new SourceFile("f", MANIFESTS.formatted(memory, persistence).getBytes(StandardCharsets.UTF_8)));
    }
}
