package io.redtier.compiler.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.rules.Policy.ClusterUse;
import io.redtier.compiler.rules.Policy.ClusterUse.Purpose;
import io.redtier.crds.policy.LimitAlgorithm;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyReaderTest {

    @Test
    void readsTheEntriesOfACachePolicyWithTheirOrigin() {
        Policy policy = Given.cachePolicy("shop/catalog", 1, """
                clusterRef: {name: shop}
                targetRefs: [{group: apps, kind: Deployment, name: catalog}, {kind: StatefulSet, name: store}]
                keyPrefix: "catalog:"
                caches:
                  products: {ttl: 30m, ttlJitterPercent: 5, storage: {maxValueSize: 2Mi}, onRedisFailure: {mode: Fail}}
                locks:
                  payment: {lease: 20s, clusterRef: {name: safe, namespace: redis}}
                """);

        assertThat(policy.validation().errors()).isEmpty();
        assertThat(policy.targets().workloads())
                .containsExactly(
                        new Workload("shop", "Deployment", "catalog"), new Workload("shop", "StatefulSet", "store"));
        assertThat(policy.uses())
                .containsExactly(
                        new ClusterUse("spec.clusterRef", new ClusterId("shop", "shop"), Purpose.DEFAULT),
                        new ClusterUse("spec.caches.products", new ClusterId("shop", "shop"), Purpose.CACHE),
                        new ClusterUse("spec.locks.payment", new ClusterId("redis", "safe"), Purpose.LOCK));
        CacheEntry products = policy.part().caches().get("products");
        assertThat(products.cluster()).isEqualTo("shop/shop");
        assertThat(products.policy()).isEqualTo("shop/catalog");
        assertThat(products.keyPrefix()).isEqualTo("catalog:");
        assertThat(products.ttl()).isEqualTo(Duration.ofMinutes(30));
        assertThat(products.storage().maxValueSize()).isEqualTo(2L << 20);
        assertThat(products.onRedisFailure().mode()).isEqualTo(CacheEntry.OnRedisFailure.Mode.Fail);
        assertThat(policy.part().locks().get("payment").cluster()).isEqualTo("redis/safe");
        assertThat(policy.part().locks().get("payment").lease()).isEqualTo(Duration.ofSeconds(20));
    }

    @Test
    void everyWayOfCachingReachesTheDocument() {
        Policy policy = Given.cachePolicy("shop/catalog", 1, """
                clusterRef: {name: shop}
                targetRefs: [{kind: Deployment, name: catalog}]
                keyPrefix: "catalog:"
                caches:
                  through: {ttl: 1h, strategy: WriteThrough}
                  ahead: {ttl: 1h, strategy: RefreshAhead, refreshAhead: {threshold: 5m}}
                  early: {ttl: 1h, stampedeProtection: {mode: Probabilistic, beta: 1.5}}
                  near: {ttl: 1h, nearCache: {enabled: true, maxEntries: 500, ttl: 20s}, onRedisFailure: {mode: ServeStale, staleFor: 5m, purgeOnOverflow: true}}
                  fields: {ttl: 1h, storage: {format: Hash, compressAbove: 4Ki}, invalidation: Update}
                """);

        assertThat(policy.validation().errors()).isEmpty();
        var caches = policy.part().caches();
        assertThat(caches.get("through").strategy()).isEqualTo(CacheEntry.Strategy.WriteThrough);
        assertThat(caches.get("through").invalidation()).isEqualTo(CacheEntry.Invalidation.Update);
        assertThat(caches.get("ahead").refreshAhead().threshold()).isEqualTo(Duration.ofMinutes(5));
        assertThat(caches.get("early").stampedeProtection().beta()).isEqualTo(1.5);
        assertThat(caches.get("near").nearCache())
                .isEqualTo(new CacheEntry.NearCache(true, 500, Duration.ofSeconds(20)));
        assertThat(caches.get("near").onRedisFailure().purgeOnOverflow()).isTrue();
        assertThat(caches.get("near").onRedisFailure().staleFor()).isEqualTo(Duration.ofMinutes(5));
        assertThat(caches.get("fields").storage().format()).isEqualTo(CacheEntry.Storage.Format.Hash);
        assertThat(caches.get("fields").storage().compressAbove()).isEqualTo(4096);
    }

    @Test
    void aLimitTakesWhatItsPolicySaysForAll() {
        Policy policy = Given.limitPolicy("shop/catalog-limits", 1, """
                clusterRef: {name: shop}
                targetRefs: [{kind: Deployment, name: catalog}]
                mode: Shadow
                defaults: {onRedisFailure: Deny}
                limits:
                  per-user: {algorithm: TokenBucket, rate: {limit: 100, window: 1m, burst: 20}, key: [{from: Header, name: X-User-Id}]}
                """);

        assertThat(policy.validation().errors()).isEmpty();
        LimitEntry limit = policy.part().limits().get("per-user");
        assertThat(limit.keyPrefix()).isEqualTo("rl:shop:catalog-limits:per-user:");
        assertThat(limit.mode()).isEqualTo(LimitEntry.Mode.Shadow);
        assertThat(limit.onRedisFailure()).isEqualTo(LimitEntry.OnRedisFailure.Deny);
        assertThat(limit.rate().burst()).isEqualTo(20);
    }

    @Test
    void theLimitsOfASuspendedPolicyRejectNothing() {
        String spec = """
                clusterRef: {name: shop}
                targetRefs: [{kind: Deployment, name: catalog}]
                mode: Enforce
                suspend: %s
                limits:
                  closed: {algorithm: FixedWindow, rate: {limit: 0, window: 1m}, key: [{from: ClientIp}]}
                """;

        Policy suspended = Given.limitPolicy("shop/catalog-limits", 1, spec.formatted(true));
        assertThat(suspended.validation().errors()).isEmpty();
        assertThat(suspended.options().suspended()).isTrue();
        assertThat(suspended.part().limits().get("closed").mode()).isEqualTo(LimitEntry.Mode.Shadow);

        Policy back = Given.limitPolicy("shop/catalog-limits", 1, spec.formatted(false));
        assertThat(back.options().suspended()).isFalse();
        assertThat(back.part().limits().get("closed").mode()).isEqualTo(LimitEntry.Mode.Enforce);
    }

    @Test
    void theCachesOfASuspendedPolicyKeepNothingWhateverTheVersionOfTheLibrary() {
        String spec = """
                clusterRef: {name: shop}
                targetRefs: [{kind: Deployment, name: catalog}]
                keyPrefix: "catalog:"
                suspend: %s
                caches:
                  pages: {ttl: 1h, http: {paths: ["/products/*"]}}
                  products: {ttl: 1h, negativeTtl: 1m, strategy: RefreshAhead, refreshAhead: {threshold: 5m}, warmUp: {limit: 9},
                    nearCache: {ttl: 1h}, onRedisFailure: {mode: ServeStale}}
                  prices: {ttl: 1h, strategy: WriteThrough, readFrom: PreferReplica, onRedisFailure: {mode: Fail}}
                  counts: {ttl: 1h, strategy: WriteBehind, writeBehind: {batchSize: 50}}
                locks: {payment: {lease: 10s}}
                """;

        Policy policy = Given.cachePolicy("shop/catalog", 1, spec.formatted(true));
        assertThat(policy.validation().errors()).isEmpty();
        assertThat(policy.part().locks()).containsOnlyKeys("payment");
        PolicyDocument document = PolicyDocument.of(
                Given.CATALOG,
                Map.of("shop/shop", new ClusterEntry(ClusterEntry.Mode.Standalone, List.of("a:1"), null, false, "")),
                policy.part().caches(),
                Map.of(),
                Map.of());
        assertThat(PolicyDocuments.read(PolicyDocuments.write(document))).isEqualTo(document);
        var active = Given.cachePolicy("shop/catalog", 1, spec.formatted(false))
                .part()
                .caches();
        assertThat(document.caches()).hasSize(4).allSatisfy((name, cache) -> {
            assertThat(cache.suspended()).isTrue();
            assertThat(cache.ttl()).isEqualTo(active.get(name).ttl());
            assertThat(List.of(cache.hasNearCache(), cache.hasWarmUp(), cache.http() != null))
                    .containsOnly(false);
            assertThat(cache.onRedisFailure().mode()).isEqualTo(CacheEntry.OnRedisFailure.Mode.Bypass);
        });
        assertThat(document.caches().get("counts").writeBehind().batchSize())
                .as("what is still to be written")
                .isEqualTo(50);

        assertThat(Given.cachePolicy("shop/catalog", 1, spec.formatted(false))
                        .part()
                        .caches()
                        .values())
                .noneMatch(CacheEntry::suspended);
    }

    @Test
    void everyAlgorithmOfTheApiReachesTheDocument() {
        for (LimitAlgorithm algorithm : LimitAlgorithm.values()) {
            Policy policy = Given.limitPolicy("shop/catalog-limits", 1, """
                    clusterRef: {name: shop}
                    targetRefs: [{kind: Deployment, name: catalog}]
                    defaults: {onRedisFailure: LocalShare}
                    limits:
                      l: {algorithm: %s, %s, key: [{from: ClientIp}]}
                    """.formatted(
                            algorithm,
                            switch (algorithm) {
                                case CalendarWindow -> "rate: {limit: 10}, calendar: {period: Day}";
                                case Concurrency -> "rate: {limit: 10}";
                                case LeakyBucket -> "rate: {limit: 10, window: 1s, queueSize: 100}";
                                default -> "rate: {limit: 10, window: 1s}";
                            }));

            assertThat(policy.validation().errors()).isEmpty();
            LimitEntry limit = policy.part().limits().get("l");
            assertThat(limit.algorithm().name()).isEqualTo(algorithm.name());
            assertThat(limit.onRedisFailure()).isEqualTo(LimitEntry.OnRedisFailure.LocalShare);
            assertThat(limit.rate().queueSize()).isEqualTo(algorithm == LimitAlgorithm.LeakyBucket ? 100L : null);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
                    keyPrefix: "a b:"    | spec.keyPrefix: "a b:" is empty or contains whitespace
                    keyPrefix: ""        | spec.keyPrefix: "" is empty
                    keyPrefix: "rl:x:"   | spec.keyPrefix: "rl:x:" overlaps "rl:", which is reserved for Redtier
                    keyPrefix: "r"       | spec.keyPrefix: "r" overlaps "rl:"
                    caches: {c: {ttl: soon}} | spec.caches.c.ttl: "soon" is not a valid duration
                    caches: {c: {ttl: 0s}}   | spec.caches.c.ttl: "0s" is too short; use "1ms" or more
                    caches: {c: {ttl: 99999h99999h}} | spec.caches.c.ttl: "99999h99999h"
                    caches: {c: {ttl: 1h, storage: {maxValueSize: 0}}} | spec.caches.c.storage.maxValueSize: "0" is too small
                    targetRefs: []           | spec.targetRefs: is empty; add at least one workload
                    targetRefs: [{kind: Job, name: j}] | spec.targetRefs[0]: apps/Job is not a supported target; use group apps
                    targetRefs: [{group: x.io, kind: X, name: j}] | spec.targetRefs[0]: x.io/X is not a supported target; use group apps
                    """)
    void saysWhatIsWrongWhereAndWhatToWrite(String change, String message) {
        String field = change.substring(0, change.indexOf(':'));
        StringBuilder spec = new StringBuilder();
        for (String line : new String[] {
            "clusterRef: {name: shop}",
            "targetRefs: [{kind: Deployment, name: catalog}]",
            "keyPrefix: \"catalog:\"",
            "caches: {products: {ttl: 1h}}"
        }) {
            spec.append(line.startsWith(field + ":") ? change : line).append('\n');
        }

        Policy policy = Given.cachePolicy("shop/catalog", 1, spec.toString());

        assertThat(policy.validation().errors()).singleElement().asString().startsWith(message);
        assertThat(policy.part().isEmpty()).isTrue();
    }

    @Test
    void aWorkloadOfAnotherKindHasASelectorOfItsPods() {
        Policy policy = Given.cachePolicy("shop/catalog", 1, """
                clusterRef: {name: shop}
                targetRefs:
                - {kind: Deployment, name: catalog}
                - {group: argoproj.io, kind: Rollout, name: books, selector: {matchLabels: {app: books}}}
                keyPrefix: "catalog:"
                caches: {products: {ttl: 1h}}
                """);

        assertThat(policy.validation().errors()).isEmpty();
        Workload books = new Workload("shop", "Rollout", "books");
        assertThat(policy.targets().workloads()).containsExactly(Given.CATALOG, books);
        assertThat(policy.targets().selectors()).containsOnlyKeys(books);
        assertThat(policy.targets().selectors().get(books).getMatchLabels()).isEqualTo(Map.of("app", "books"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
                    matchLabels: {"a b": c}       | matchLabels: "a b" is not a valid label key; use at most 63 letters
                    matchLabels: {a/b/c: d}       | matchLabels: "a/b/c" is not a valid label key
                    matchLabels: {A.io/b: d}      | matchLabels: "A.io/b" is not a valid label key
                    matchLabels: {app: "a b"}     | matchLabels.app: "a b" is not a valid label value; use at most 63
                    matchExpressions: [{key: app, operator: Is, values: [x]}] | matchExpressions[0].operator: "Is" is not a valid operator; use In, NotIn, Exists or DoesNotExist
                    matchExpressions: [{key: app}]                     | matchExpressions[0].operator: a missing value is not a valid operator
                    matchExpressions: [{operator: Exists}]             | matchExpressions[0].key: a missing value is not a valid label key
                    matchExpressions: [{key: app, operator: In}]       | matchExpressions[0].values: is empty; add at least one
                    matchExpressions: [{key: app, operator: Exists, values: [x]}] | matchExpressions[0].values: not allowed with operator
                    matchExpressions: [{key: app, operator: In, values: ["-"]}]   | matchExpressions[0].values: "-" is not a valid label value
                    """)
    void aSelectorThatTheApiServerDoesNotTakeIsRefusedAndItsWorkloadStaysATarget(String selector, String message) {
        Policy policy = rollout(selector);

        assertThat(policy.validation().errors())
                .singleElement()
                .asString()
                .startsWith("spec.targetRefs[0].selector." + message);
        assertThat(policy.targets().workloads()).containsExactly(new Workload("shop", "Rollout", "books"));
        assertThat(policy.targets().selectors()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "matchLabels: {app.kubernetes.io/name: books_1.x, b: ''}",
                "matchExpressions: [{key: app, operator: NotIn, values: [a, b]}, {key: x, operator: DoesNotExist}]"
            })
    void aSelectorThatTheApiServerTakesIsTaken(String selector) {
        assertThat(rollout(selector).validation().errors()).isEmpty();
        assertThat(rollout(selector).targets().selectors()).hasSize(1);
    }

    private static Policy rollout(String selector) {
        return Given.cachePolicy("shop/catalog", 1, """
                clusterRef: {name: shop}
                targetRefs: [{group: argoproj.io, kind: Rollout, name: books, selector: {%s}}]
                keyPrefix: "catalog:"
                caches: {products: {ttl: 1h}}
                """.formatted(selector));
    }

    @Test
    void aWorkloadWhoseNameLeavesNoRoomForTheSecretsNameIsRefused() {
        String name = "a".repeat(230);
        Policy policy = Given.cachePolicy(
                "shop/catalog",
                1,
                "{clusterRef: {name: shop}, targetRefs: [{kind: Deployment, name: %s}], keyPrefix: 'c:', caches: {c: {ttl: 1h}}}"
                        .formatted(name));

        assertThat(policy.validation().errors()).singleElement().asString().contains("at most 226");
    }
}
