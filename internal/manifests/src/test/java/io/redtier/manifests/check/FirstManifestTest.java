package io.redtier.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.Finding.Severity;
import io.redtier.manifests.read.SourceFile;
import io.redtier.runtime.document.PolicyDocuments;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manifests of a new user are accepted, or need only one correction. */
class FirstManifestTest {

    private static final String SPEC =
            "{mode: Sentinel, replicas: 2, version: \"8.8\", memory: {maxMemory: 256Mi}, persistence: {mode: AppendOnly, size: 1Gi}}";
    private static final String REDIS = """
            apiVersion: redtier.io/v1
            kind: RedisCluster
            metadata: {name: shop}
            spec: %s
            ---
            """;
    private static final String CACHES = """
            apiVersion: redtier.io/v1
            kind: CachePolicy
            metadata: {name: shop}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: web}]
              keyPrefix: "shop:"
              caches: {pages: {ttl: 5m, http: {paths: ["/products/**"]}}, sessions: {ttl: 1d, onlyCopy: true}}
              locks: {checkout: {}}
              queues: {mails: {}, reports: {}}
            ---
            """;
    private static final String LIMITS = """
            apiVersion: redtier.io/v1
            kind: RateLimitPolicy
            metadata: {name: shop}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: web}]
              limits: {per-user: {rate: {limit: 100, window: 1m}, key: [{from: Header, name: X-User-Id}]}}
            """;

    @Test
    void aShopIsAcceptedAndItsDocumentHasNeitherDaysNorAnOmittedAlgorithm() {
        Report report = check(REDIS.formatted(SPEC) + CACHES + LIMITS);

        assertThat(report.findings()).noneMatch(finding -> finding.isError() || finding.severity() == Severity.warning);
        assertThat(PolicyDocuments.write(report.documents().getFirst()))
                .asString(StandardCharsets.UTF_8)
                .contains("\"ttl\":\"24h\"", "\"algorithm\":\"SlidingWindowCounter\"", "checkout", "reports");
    }

    @Test
    void aMemoryLimitSufficesAsTheSize() {
        assertThat(errors(REDIS.formatted("{mode: Standalone, version: \"8.8\", resources: {limits: {memory: 1Gi}}}")))
                .isEmpty();
    }

    @Test
    void theFirstCheckNamesAllCorrectionsOfAllResources() {
        assertThat(errors(REDIS.formatted("{mode: Sentinel}") + CACHES.replace("  keyPrefix: \"shop:\"\n", "")))
                .satisfiesExactlyInAnyOrder(
                        error -> assertThat(error).contains("version: \"8.8\""),
                        error -> assertThat(error).contains("set replicas: 2"),
                        error -> assertThat(error).contains("set memory: {maxMemory: 256Mi}"),
                        error -> assertThat(error).contains("keyPrefix: \"web:\""),
                        error -> assertThat(error)
                                .contains("spec.locks.checkout", "set persistence: {mode: AppendOnly, size: 1Gi}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {mode: Sentinel, version: 8.8, memory: {maxMemory: 1Gi}}                        | spec.version       | spec.replicas
            {mode: cluster, shards: 3, version: "8.8"}                                      | spec.mode          | spec.memory.maxMemory
            {mode: Standalone, version: "8.8", memory: {maxMemory: 1Gi}, config: {port: 1}} | spec.config.port   | spec.config.port is rejected
            """)
    void aWrongTypeOrEnumValueHidesNoOtherErrorAndCausesNone(String spec, String wrong, String other) {
        assertThat(errors(REDIS.formatted(spec)))
                .map(error -> error.substring(0, error.indexOf(':')))
                .containsExactlyInAnyOrder(wrong, other);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rate: {limit: 9, window: 1m, burst: 20}     | algorithm: TokenBucket
            rate: {limit: 9, window: 1m, queueSize: 20} | algorithm: LeakyBucket
            rate: {limit: 9}                            | algorithm: Concurrency
            rate: {limit: 9}, lease: 10s                | algorithm: Concurrency
            rate: {limit: 9}, calendar: {period: Month} | algorithm: CalendarWindow
            """)
    void theFieldsOfAnotherAlgorithmNeedOneCorrection(String fields, String correction) {
        String rate = "rate: {limit: 100, window: 1m}";

        assertThat(errors(LIMITS.replace(rate, fields)))
                .singleElement()
                .asString()
                .contains(correction);
        assertThat(errors(LIMITS.replace(rate, correction + ", " + fields))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mode: Cluster, shards: 3              | 1
            mode: Cluster, shards: 3, replicas: 0 | 1
            mode: Cluster, shards: 3, replicas: 1 | 0
            mode: Standalone                      | 0
            """)
    void warnsOfClusterModeWithoutReplicas(String fields, int warnings) {
        assertThat(check(REDIS.formatted("{version: \"8.8\", memory: {maxMemory: 1Gi}, " + fields + "}"))
                        .findings())
                .hasSize(warnings)
                .allMatch(finding -> finding.severity() == Severity.warning
                        && finding.message().endsWith("set replicas: 1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [{from: Header, name: X-User-Id}] | ip            | key: [{from: ClientIp}]
            [{from: Header, name: X-User-Id}] | [ip]          | key: [{from: ClientIp}]
            [{from: Header, name: X-User-Id}] | [{type: ip}]  | key: [{from: ClientIp}]
            {limit: 100, window: 1m}          | 100/m         | rate: {limit: 100, window: 1m}
            [{kind: Deployment, name: web}]   | [{name: web}] | targetRefs: [{kind: Deployment, name: web}]
            """)
    void aGuessedStructureGetsAValueToPaste(String right, String guessed, String example) {
        assertThat(errors(LIMITS.replace(right, guessed))).anyMatch(error -> error.contains(example));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            key: [             | burst: 9, key: [               | rate.burst (burst applies only to TokenBucket; remove burst, or set algorithm: TokenBucket)? Otherwise
            key: [             | path: /login, key: [           | did you mean spec.limits.per-user.when.paths? Otherwise use one of
            window: 1m         | window: 1m, algorithm: Sliding | did you mean spec.limits.per-user.algorithm? Otherwise use one of
            keyPrefix: "shop:" | http: {}                       | did you mean spec.caches.NAME.http (with cacheMode, identityHeaders,
            mode: Sentinel     | mode: Sentinel, maxMemory: 1Gi | did you mean spec.memory.maxMemory? Otherwise use one of
            window: 1m         | widnow: 1m                     | did you mean window?
            key: [             | kye: [                         | did you mean key?
            checkout: {}       | checkout: {ttl: 5s}            | "; use one of clusterRef, fencing, lease
            key: [             | phase: Ready, key: [           | "; use one of
            """)
    void aMisplacedFieldIsFoundWhereItBelongs(String right, String guessed, String remedy) {
        assertThat(errors((REDIS.formatted(SPEC) + CACHES + LIMITS).replace(right, guessed)))
                .anyMatch(error -> error.startsWith("unknown field") && error.contains(remedy));
    }

    @Test
    void anEvictionPolicyAmongTheDirectivesIsCheckedAgainstTheLocks() {
        String redis =
                REDIS.formatted(SPEC.replace("replicas: 2", "replicas: 2, config: {maxmemory-policy: allkeys-lru}"));

        assertThat(errors(redis + CACHES))
                .anyMatch(error -> error.contains("spec.locks.checkout") && error.contains("allkeys-lru"));
    }

    @Test
    void aGuessedStructureIsFollowedByOneValidSpecOfItsKind() {
        String guessed = LIMITS.replace("limits:", "rules:");

        assertThat(ValidSpecs.after(check(CACHES + guessed + "---\n" + guessed).findings()))
                .startsWith("A valid RateLimitPolicy, to copy the fields that you need:", "  spec:")
                .containsOnlyOnce("    limits:")
                .doesNotContain("    locks:");
        assertThat(ValidSpecs.after(check(LIMITS.replace("100", "-1")).findings()))
                .isEmpty();
    }

    @Test
    void theValidSpecsAreAcceptedTogether() {
        String all = Stream.of(ResourceKind.values())
                .map(kind -> "apiVersion: redtier.io/v1\nkind: " + kind + "\nmetadata: {name: shop}\nspec:\n"
                        + ValidSpecs.of(kind).indent(2))
                .collect(Collectors.joining("---\n"));
        Report report = check(all);

        assertThat(report.findings()).noneMatch(finding -> finding.isError() || finding.severity() == Severity.warning);
        assertThat(report.documents()).hasSize(1);
    }

    private static List<String> errors(String yaml) {
        return check(yaml).findings().stream()
                .filter(Finding::isError)
                .map(Finding::message)
                .toList();
    }

    private static Report check(String yaml) {
        return ManifestCheck.of(
                List.of(new SourceFile("f", yaml.getBytes(StandardCharsets.UTF_8))), new CheckOptions("shop", false));
    }
}
