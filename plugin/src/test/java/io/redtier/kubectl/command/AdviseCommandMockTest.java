package io.redtier.kubectl.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.policy.CachePolicy;
import io.redtier.kubectl.command.Program.Result;
import io.redtier.kubectl.kube.ExitCode;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AdviseCommandMockTest extends CommandFixture {
    private static final String POLICY = """
            apiVersion: redtier.io/v1alpha1
            kind: CachePolicy
            metadata: {name: catalog, namespace: default, annotations: {redtier.io/record: 10m/1}}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: catalog}]
              keyPrefix: "catalog:"
              caches: {products: {ttl: 1m}}
            status:
              recording:
                request: 10m/1
                startTime: "2020-01-01T00:00:00Z"
                endTime: "2020-01-01T00:10:00Z"
            """;
    private static final String REPORT = """
            completionTime: "2020-01-01T00:10:02Z"
            instances: 2
            notes: ["Too old: \\e[2Jcatalog-1."]
            caches:
              - {name: products, ttl: 1m, reads: 9000, hitRatePercent: 80.5, samplePercent: 12.5,
                 comparedReloads: 400, changedReloads: 3, maxStaleness: 1m,
                 predictions: [{ttl: 1m, hitRatePercent: 80.1, loadsPerMinute: 180, memoryBytes: 2048},
                               {ttl: 8m, unknown: needs a recording of 24m}]}
            changes: [{field: spec.caches.no.ttl, value: 30s, reason: as many hits}]
            """.indent(4);

    private static void create(String policy) {
        client().resource(read(policy, CachePolicy.class)).create();
        report(policy, CachePolicy.class);
    }

    private static Map<String, String> annotations() {
        return client().resource(read(POLICY, CachePolicy.class))
                .get()
                .getMetadata()
                .getAnnotations();
    }

    @AfterEach
    void deletePolicy() {
        client().resource(read(POLICY, CachePolicy.class)).delete();
    }

    @Test
    void printsTheLastReportAndStartsAnotherOnlyWithADuration() {
        create(POLICY + REPORT);

        assertThat(kubectl.run("advise", "catalog").out())
                .containsPattern("1m \\(current\\) +80.1% +180 +2")
                .containsPattern("8m +- +- +- +needs a recording of 24m")
                .contains("3 of 400 reloads", "for up to 1m", "timestamp", "catalog-1")
                .doesNotContain("\u001b")
                .endsWith("# as many hits\nspec:\n  caches:\n    \"no\":\n      ttl: 30s\n");
        assertThat(kubectl.run("advise", "cpol/catalog", "-o", "json").out()).contains("\"loadsPerMinute\" : 180");
        assertThat(annotations()).containsEntry("redtier.io/record", "10m/1");

        Result unanswered = kubectl.run("advise", "catalog", "--for=90s", "--timeout=1ms");
        assertThat(unanswered.exitCode()).isEqualTo(ExitCode.TIMED_OUT);
        assertThat(annotations().get("redtier.io/record")).matches("1m30s/\\d+");
    }

    @Test
    void neverReplacesARunningRecordingUnlessItIsCancelled() {
        create(POLICY);

        assertThat(kubectl.run("advise", "catalog", "--for=5m").err()).contains("10m is in progress", "--cancel");
        assertThat(kubectl.run("advise", "catalog", "--for=1s").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(kubectl.run("advise", "catalog", "--for=10m", "--timeout=1ms")
                        .err())
                .contains("waiting for the report");
        assertThat(kubectl.run("advise", "catalg").err()).contains("did you mean 'catalog'");
        assertThat(annotations()).containsEntry("redtier.io/record", "10m/1");

        assertThat(kubectl.run("advise", "catalog", "--cancel").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(annotations()).doesNotContainKey("redtier.io/record");
    }

    @Test
    void saysAtTheStartHowLongTheRecordingMustBe() {
        create((POLICY + REPORT).replace("{ttl: 1m}}", "{ttl: 1h}, fits: {ttl: 200s}, daily: {ttl: 9h}}"));

        assertThat(kubectl.run("advise", "catalog", "--for=10m", "--timeout=1ms")
                        .err())
                .contains("too short for the cache products", "--for 3h", "needs 27h, but no recording can exceed 24h")
                .doesNotContain("fits");
    }

    @Test
    void aReportWithoutAPredictionDoesNotConfirmThePolicy() {
        String unchanged = POLICY + REPORT.replaceAll(".*changes:.*", "");
        create(unchanged);
        assertThat(kubectl.run("advise", "catalog").out()).endsWith("No change is recommended.\n");

        report(unchanged.replace("hitRatePercent: 80.1", "unknown: too few events"), CachePolicy.class);
        assertThat(kubectl.run("advise", "catalog").out())
                .contains("not sufficient for any advice")
                .doesNotContain("No change");
    }

    @Test
    void doesNotRecordAPolicyWithoutCaches() {
        create((POLICY + REPORT).replace("caches: {products: {ttl: 1m}}", "queues: {mails: {workers: 1}}"));

        assertThat(kubectl.run("advise", "catalog", "--for=1d").err()).contains("has no caches");
        assertThat(annotations()).containsEntry("redtier.io/record", "10m/1");
    }

    @Test
    void aRecommendationKeepsTheDotsOfACacheName() {
        create(POLICY + REPORT.replace("caches.no.", "caches.com.shop.User."));

        assertThat(kubectl.run("advise", "catalog").out()).endsWith("    com.shop.User:\n      ttl: 30s\n");
    }
}
