package io.redtier.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.Finding.Severity;
import io.redtier.manifests.read.SourceFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecoveryWarningsTest {

    private static final String REDIS = """
            apiVersion: redtier.io/v1
            kind: RedisCluster
            metadata: {name: %s}
            spec:
              mode: Sentinel
              version: "8.8"
              replicas: 2
              memory: {maxMemory: 64Mi, policy: noeviction}
              persistence: {mode: AppendOnly, size: 1Gi}
              %s
            ---
            """;

    private static final String POLICIES = """
            apiVersion: redtier.io/v1
            kind: CachePolicy
            metadata: {name: catalog}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: catalog}]
              keyPrefix: "catalog:"
              caches:
                products: {ttl: 1h}
                sessions: {ttl: 1h, onRedisFailure: {mode: Fail}}
                views: {ttl: 1h, strategy: WriteBehind}
              locks:
                payment: {lease: 10s}
                elsewhere: {lease: 10s, clusterRef: {name: ledger}}
              queues:
                mails: {}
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

    @Test
    void onlyEntriesThatCannotBeReloadedGetAWarning() {
        assertThat(warnings("autoRecovery: {enabled: true}"))
                .allMatch(text -> text.contains("disable its spec.autoRecovery"))
                .map(text -> text.replaceAll(".*spec\\.(\\S+): RedisCluster shop/shop .*", "$1"))
                .containsExactlyInAnyOrder(
                        "caches.sessions", "caches.views", "locks.payment", "queues.mails", "limits.monthly");
    }

    @Test
    void thereIsNoWarningWithoutAutomaticRecovery() {
        assertThat(warnings("")).isEmpty();
        assertThat(warnings("autoRecovery: {enabled: false}")).isEmpty();
    }

    private static List<String> warnings(String field) {
        String yaml = REDIS.formatted("shop", field) + REDIS.formatted("ledger", "") + POLICIES;
        Report report = ManifestCheck.of(
                List.of(new SourceFile("f", yaml.getBytes(StandardCharsets.UTF_8))), new CheckOptions("shop", false));
        assertThat(report.findings()).filteredOn(Finding::isError).isEmpty();
        return report.findings().stream()
                .filter(finding -> finding.severity() == Severity.warning)
                .map(Finding::text)
                .toList();
    }
}
