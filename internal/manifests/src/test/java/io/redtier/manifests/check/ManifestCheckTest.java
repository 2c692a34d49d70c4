package io.redtier.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.Finding.Severity;
import io.redtier.manifests.read.SourceFile;
import io.redtier.manifests.read.SourceFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator's tests compare the verdicts with the operator and with a real API server. */
class ManifestCheckTest {

    private static final String CACHES = """
            apiVersion: redtier.io/v1
            kind: CachePolicy
            metadata:
              name: catalog
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: catalog}]
              keyPrefix: "catalog:"
              caches:
                products:
                  ttl: 1h
              locks:
                payment: {lease: 10s}
            ---
            """;
    private static final String REDIS = """
            apiVersion: redtier.io/v1alpha1
            kind: RedisCluster
            metadata: {name: shop}
            spec: {mode: Standalone, version: "8.8", memory: {maxMemory: 64Mi, policy: noeviction, evictCachedValues: false}}
            ---
            """;
    private static final String WORKLOAD = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: catalog}
            spec:
              template:
                metadata: {labels: {redtier.io/inject: "true"}}
                spec: {containers: [{name: app, ports: [{name: http, containerPort: 8080}]}]}
            ---
            """;
    private static final String LIMITS = """
            apiVersion: redtier.io/v1
            kind: RateLimitPolicy
            metadata: {name: limits}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: catalog}]
              limits:
                per-user:
                  algorithm: FixedWindow
                  rate: {limit: 1, window: 1m}
                  key: [{from: ClientIp}]
            """;

    private static Report check(String yaml, boolean complete) {
        return ManifestCheck.of(
                List.of(new SourceFile("f", yaml.getBytes(StandardCharsets.UTF_8))),
                new CheckOptions("shop", complete));
    }

    private static List<String> found(String yaml, Severity severity) {
        return check(yaml, false).findings().stream()
                .filter(finding -> finding.severity() == severity)
                .map(Finding::text)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"../../crds/examples", "../../dev/demo/manifests"})
    void theExamplesHaveNoErrors(Path directory) throws IOException {
        Report report = ManifestCheck.of(new SourceFiles().add(directory, false).list(), CheckOptions.DEFAULT);

        assertThat(report.findings()).filteredOn(Finding::isError).isEmpty();
        assertThat(report.findings()).map(Finding::reason).doesNotContain("Recommendation");
        assertThat(report.findings()).map(Finding::text).noneMatch(text -> text.contains("autoRecovery"));
        assertThat(report.documents()).hasSizeGreaterThan(1);
    }

    @Test
    void aPrefixOnlyPolicyIsValidAndClaimsItsPrefix() {
        String prefixOnly =
                CACHES.substring(0, CACHES.indexOf("  caches:")).replace("  name: catalog", "  name: own") + "---\n";

        assertThat(check(prefixOnly + REDIS + WORKLOAD, true).findings()).isEmpty();
        assertThat(found(prefixOnly + CACHES + REDIS, Severity.error))
                .singleElement()
                .asString()
                .contains("overlaps", "shop/own");
    }

    @Test
    void recommendsEvictingCachedValuesWithoutAWarning() {
        String unset = REDIS.replace(", evictCachedValues: false", "");
        assertThat(check(WORKLOAD + CACHES + unset, true).findings())
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .contains(": note: ", "spec.caches.products", "spec.memory.evictCachedValues");

        String onlyCopy = CACHES.replace("ttl: 1h", "{ttl: 1h, onRedisFailure: {mode: Fail}}");
        String withoutLock = CACHES.replaceAll("  locks:\n.*\n", "");
        for (String files : List.of(
                CACHES,
                CACHES + REDIS,
                CACHES + REDIS.replace("false", "true"),
                onlyCopy + unset,
                withoutLock + unset.replace("noeviction", "allkeys-lru"))) {
            assertThat(check(files, false).findings())
                    .as(files)
                    .allMatch(finding -> finding.severity() == Severity.unchecked);
        }
    }

    @Test
    void eachBadExampleHasAnError() throws IOException {
        for (SourceFile file : new SourceFiles()
                .add(Path.of("../../crds/src/test/resources/bad"), false)
                .list()) {
            // Two documents are a change, which only a cluster can check.
            if (!Files.readString(Path.of(file.name())).contains("\n---")) {
                assertThat(ManifestCheck.of(List.of(file), CheckOptions.DEFAULT).hasErrors())
                        .as(file.name())
                        .isTrue();
            }
        }
    }

    @Test
    void aDocumentHasTheDefaultsOfTheSchema() {
        Report report = check(CACHES + REDIS + WORKLOAD, true);

        assertThat(report.findings()).isEmpty();
        assertThat(report.documents().get(0).caches().get("products").ttlJitterPercent())
                .isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ttl: 1h           | TTL: 1h             | 11 | unknown field "spec.caches.products.TTL"; did you mean ttl?
            ttl: 1h           | ttl: 3600           | 11 | quote the value, or add its unit
            ttl: 1h           | ttl: off            | 11 | also reads yes, no, on and off as Booleans
            ttl: 1h           | ttl: "{{ .ttl }}"   | 11 | this is an unrendered template
            lease: 10s        | lease: 1ms          | 13 | spec.locks[payment].lease
            kind: CachePolicy | kind: Cachepolicy   | 2  | did you mean CachePolicy?
            kind: CachePolicy | Kind: CachePolicy   | 1  | kind: is missing
            redtier.io/v1     | redtier.io/v2       | 1  | use redtier.io/v1
            redtier.io/v1     | redteir.io/v1       | 1  | use redtier.io/v1
            `  name: catalog` | `  name: Catalog`   | 4  | lowercase RFC 1123 subdomain
            `  name: catalog` | `  nmae: catalog`   | 4  | did you mean name?
            `  name: catalog` | `  labels: {a: 1}`  | 4  | metadata.labels.a: must be a string
            """)
    void anErrorHasItsLineAndItsRemedy(String right, String wrong, int line, String message) {
        assertThat(found(CACHES.replace(right, wrong), Severity.error))
                .anySatisfy(error ->
                        assertThat(error).startsWith("f:" + line + ": ").contains(message));
    }

    @Test
    void anUnknownFieldWithoutAValueIsAWarningBecauseKubectlDropsIt() {
        String yaml = CACHES.replace("lease: 10s", "lease: 10s, maxWait:5s");

        assertThat(found(yaml, Severity.error)).isEmpty();
        assertThat(found(yaml, Severity.warning))
                .singleElement()
                .asString()
                .startsWith("f:13: ")
                .endsWith("add a space after the colon");
    }

    @Test
    void skipsTheKindsOfOtherProjects() {
        Report report = check(LIMITS.replace("redtier.io", "kuadrant.io") + "---\nreplicas: 1\n", false);

        assertThat(report.findings()).isEmpty();
        assertThat(report.skipped()).isEqualTo(1);
    }

    @Test
    void usesTheRedisClusterOfTheFiles() {
        assertThat(found(CACHES + REDIS.replace("noeviction", "allkeys-lru"), Severity.error))
                .singleElement()
                .asString()
                .startsWith(
                        "f:13: error: CachePolicy shop/catalog: spec.locks.payment: RedisCluster shop/shop has memory");
    }

    @Test
    void theLaterOfTwoConflictingPoliciesIsRejected() {
        String other = CACHES.replace("  name: catalog", "  name: another").replace("name: catalog}", "name: api}");

        assertThat(found(CACHES + other, Severity.error))
                .singleElement()
                .asString()
                .startsWith("f:22: error: CachePolicy shop/another: spec.keyPrefix: \"catalog:\" overlaps");
        assertThat(found(CACHES + CACHES, Severity.warning))
                .singleElement()
                .asString()
                .contains("replaces the one at f:1");
    }

    @Test
    void aMissingObjectIsAssumedUnlessTheFilesAreComplete() {
        assertThat(check(CACHES, false).findings())
                .map(finding -> finding.severity() + " " + finding.line())
                .containsExactly("unchecked 6", "unchecked 7");
        assertThat(check(CACHES + WORKLOAD, true).findings())
                .map(Finding::reason)
                .containsExactly("ClusterNotFound");
        assertThat(check(CACHES + REDIS, true).findings()).map(Finding::reason).containsExactly("TargetNotFound");
    }

    @Test
    void theLabelsOfANamespaceCountIfTheFilesHaveIt() {
        String files = CACHES.replace("{name: shop}", "{name: shop, namespace: redis}")
                + WORKLOAD
                + REDIS.replace("{name: shop}", "{name: shop, namespace: redis}")
                        .replace(
                                "mode:",
                                "access: {allowedNamespaces: {from: Selector, selector: {matchLabels: {a: b}}}}, mode:");
        String namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {a: %s}}}";

        assertThat(check(files, false).findings()).map(Finding::severity).containsExactly(Severity.unchecked);
        assertThat(check(files + namespace.formatted("b"), false).findings()).isEmpty();
        assertThat(check(files + namespace.formatted("c"), false).findings())
                .map(Finding::reason)
                .containsExactly("NotAllowed");
    }

    @Test
    void anExternalRedisIsCheckedByWhatItDeclares() {
        String files = CACHES.replace("{name: shop}", "{kind: ExternalRedis, name: shop}") + """
                apiVersion: redtier.io/v1
                kind: ExternalRedis
                metadata: {name: shop}
                spec: {mode: Standalone, endpoints: [{host: redis.example.com}]%s}
                """;

        assertThat(found(files.formatted(""), Severity.error)).isEmpty();
        assertThat(found(files.formatted(", declared: {evictionPolicy: allkeys-lru}"), Severity.error))
                .singleElement()
                .asString()
                .contains("may evict a held lock");
    }

    @Test
    void warnsAsTheOperatorDoes() {
        assertThat(found(LIMITS.replace("ClientIp", "Header, name: X-Api-Key"), Severity.warning))
                .singleElement()
                .asString()
                .startsWith("f:11: warning: RateLimitPolicy shop/limits: credentials appear unhashed");
        assertThat(found(LIMITS.replace("ClientIp", "Principal"), Severity.warning))
                .isEmpty();
        assertThat(found(WORKLOAD + LIMITS.replace("ClientIp", "Principal"), Severity.warning))
                .singleElement()
                .asString()
                .contains("does not authenticate users");
    }

    @Test
    void missingRoutesAndSecretsAreAssumed() {
        String limits = LIMITS.replace(
                                "{kind: Deployment, name: catalog}",
                                "{group: gateway.networking.k8s.io, kind: HTTPRoute, name: api, sectionName: a}")
                        .replace("ClientIp", "Claim, name: sub")
                + """
                  gateway: {pods: [{namespace: traefik}]}
                  jwt: {issuers: [{issuer: "https://example.com", audiences: [a], jwksSecretRef: {name: keys}}]}
                ---
                """
                + REDIS;

        assertThat(check(limits, false).findings())
                .map(Finding::severity)
                .containsExactly(Severity.unchecked, Severity.unchecked);
        assertThat(found(limits + "{apiVersion: v1, kind: Secret, metadata: {name: keys}}", Severity.error))
                .singleElement()
                .asString()
                .contains("opt-in label");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            slave-serve-stale-data: "yes"           | 1 | are deprecated
            notify-keyspace-events: "a\\nb"         | 1 | remove line breaks
            min-slaves-to-write: "1"                | 1 | would reject all writes
            bind: a, port: "1", daemonize: "no"     | 1 | remove ["bind", "port", "daemonize"] from config
            """)
    void namesEachHarmfulDirectiveOnce(String config, int count, String message) {
        assertThat(check(REDIS.replace("mode:", "config: {" + config + "}, mode:"), true)
                        .findings())
                .map(Finding::message)
                .hasSize(count)
                .anyMatch(text -> text.contains(message));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            platform | [{prefix: "{namespace}:"}]                 | shop:a:   |
            platform | [{prefix: "{namespace}:"}]                 | shop-2:   | start it with "shop:"
            platform | [{prefix: "a:b:"}]                         | a:        | start it with "a:b:"
            platform | [{prefix: "a:", namespaces: [shop]}]       | a:        |
            platform | [{prefix: "a:", namespaces: [warehouse]}]  | a:        | for namespace shop; ask the owner
            platform | []                                         | a:        | spec.access.allowedKeyPrefixes
            shop     | []                                         | a:        |
            platform | [{prefix: "{namespace}-a:"}]               | shop-a:   | prefix must end with
            """)
    void checksTheAllowedKeyPrefixes(String owner, String rule, String prefix, String error) {
        String yaml = (REDIS + CACHES + WORKLOAD)
                .replace("{name: shop}", "{name: shop, namespace: " + owner + "}")
                .replace("mode:", "access: {allowedNamespaces: {from: All}, allowedKeyPrefixes: " + rule + "}, mode:")
                .replace("catalog:", prefix);

        assertThat(found(yaml, Severity.error)).hasSize(error == null ? 0 : 1).allMatch(text -> text.contains(error));
    }

    @Test
    void aDuplicateInTheSameFileHidesNoError() {
        assertThat(found(REDIS.replace("noeviction", "allkeys-lru") + CACHES + REDIS, Severity.error))
                .singleElement()
                .asString()
                .contains("allkeys-lru");
    }

    @Test
    void explainsPatchesVariablesAndMisspelledMetadata() {
        assertThat(found(CACHES.replace("  clusterRef: {name: shop}\n", ""), Severity.error))
                .anyMatch(text -> text.contains("kubectl kustomize"));
        assertThat(found(CACHES.replace("1h", "${TTL}"), Severity.error)).anyMatch(text -> text.contains("envsubst"));
        assertThat(found(CACHES.replace("metadata", "metdata"), Severity.error))
                .anyMatch(text -> text.contains("did you mean metadata?"));
    }
}
