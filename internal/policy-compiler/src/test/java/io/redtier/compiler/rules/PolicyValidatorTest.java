package io.redtier.compiler.rules;

import static io.redtier.compiler.rules.Expectations.assertAccepted;
import static io.redtier.compiler.rules.Expectations.assertRejected;
import static io.redtier.compiler.rules.Expectations.verdict;
import static io.redtier.compiler.rules.Given.cache;
import static io.redtier.compiler.rules.Given.cachePolicy;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.PolicyConditions.Accepted;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which policies are accepted, and what the others are told. */
class PolicyValidatorTest {

    private static final String LOCK = """
            clusterRef: {name: shop}
            targetRefs: [{kind: Deployment, name: catalog}]
            keyPrefix: "pay:"
            locks: {payment: {lease: 10s}}
            """;

    @Test
    void theYoungerOfTwoWithOneEntryNameYieldsAsAWhole() {
        Resolution resolution = Given.catalog()
                .safeCluster()
                .with(cache("shop/a-young", 2, "young:", "products"))
                .with(cache("shop/z-old", 1, "old:", "products"))
                .resolve();

        assertRejected(
                resolution,
                "shop/a-young",
                Accepted.CONFLICTED,
                "spec.caches.products: the older CachePolicy shop/z-old already uses this name for"
                        + " Deployment shop/catalog; rename");
        assertThat(resolution.document().orElseThrow().caches().get("products").policy())
                .isEqualTo("shop/z-old");
    }

    @Test
    void ofTwoOfTheSameAgeTheFirstByNameWins() {
        Resolution resolution = Given.catalog()
                .safeCluster()
                .with(cache("shop/b", 1, "b:", "products"))
                .with(cache("shop/a", 1, "a:", "products"))
                .resolve();

        assertRejected(
                resolution, "shop/b", Accepted.CONFLICTED, "the older CachePolicy shop/a already uses this name");
    }

    @Test
    void prefixesOfOneClusterMustNotOverlapAcrossWorkloads() {
        for (String prefix : List.of("catalog:", "catalog:products:", "cat")) {
            Resolution resolution = Given.catalog()
                    .safeCluster()
                    .with(cache("shop/mine", 2, prefix, "products"))
                    .stranger(cache("shop/theirs", 1, "catalog:", "other"))
                    .resolve();

            assertRejected(
                    resolution,
                    "shop/mine",
                    Accepted.CONFLICTED,
                    "spec.keyPrefix: \"" + prefix + "\" overlaps \"catalog:\" of the older CachePolicy shop/theirs on"
                            + " RedisCluster shop/shop");
            assertThat(resolution.document()).isEmpty();
        }
    }

    @Test
    void aPrefixIsFreeOnAnotherClusterOrForTheOlderOne() {
        Policy mine = cache("shop/mine", 2, "catalog:", "products");

        assertAccepted(
                Given.catalog()
                        .safeCluster()
                        .cluster("shop/other", "noeviction", "")
                        .with(mine)
                        .stranger(cachePolicy("shop/theirs", 1, """
                                clusterRef: {name: other}
                                targetRefs: [{kind: Deployment, name: x}]
                                keyPrefix: "catalog:"
                                caches: {c: {ttl: 1h}}
                                """))
                        .resolve(),
                "shop/mine");
        assertAccepted(
                Given.catalog()
                        .safeCluster()
                        .with(mine)
                        .stranger(cache("shop/younger", 3, "catalog:", "c"))
                        .resolve(),
                "shop/mine");
    }

    @Test
    void whoHasKeysInForceKeepsThemHoweverOldTheOneIsThatWantsThem() {
        Policy theirs = cache("shop/theirs", 2, "theirs:", "c");
        for (String prefix : List.of("theirs:", "theirs:more:", "the")) {
            Resolution taker = Given.catalog()
                    .safeCluster()
                    .with(cache("shop/older", 1, prefix, "products"))
                    .holder(theirs)
                    .resolve();

            assertRejected(
                    taker,
                    "shop/older",
                    Accepted.CONFLICTED,
                    "spec.keyPrefix: \"" + prefix
                            + "\" overlaps \"theirs:\" of CachePolicy shop/theirs, which is already using it on"
                            + " RedisCluster shop/shop");
            assertThat(taker.document()).isEmpty();
        }
        Policy mine = cache("shop/mine", 2, "mine:", "products");
        assertAccepted(
                Given.catalog()
                        .safeCluster()
                        .published(Given.catalog().safeCluster().with(mine).resolve())
                        .with(mine)
                        .stranger(cache("shop/older", 1, "mine:", "c"))
                        .resolve(),
                "shop/mine");
    }

    @Test
    void keysStayThoseOfAPolicyThatHasChangedToWhatIsNotAccepted() {
        Resolution taker = Given.catalog()
                .safeCluster()
                .with(cache("shop/older", 1, "theirs:", "products"))
                .holder(cache("shop/theirs", 2, "theirs:", "c"))
                .stranger(cache("shop/theirs", 2, "", "c"))
                .resolve();

        assertRejected(
                taker, "shop/older", Accepted.CONFLICTED, "of CachePolicy shop/theirs, which is already using it");
    }

    @Test
    void aPolicyThatTheClusterDoesNotAdmitReservesNoPrefix() {
        Resolution resolution = Given.catalog()
                .safeCluster()
                .with(cache("shop/mine", 2, "catalog:", "products"))
                .stranger(cache("intruder/squatter", 1, "catalog:", "c"))
                .resolve();

        assertAccepted(resolution, "shop/mine");
    }

    @Test
    void aRedisClusterOfModeClusterIsAcceptedAndNamesAnyNode() {
        Resolution resolution = Given.catalog()
                .cluster("Cluster", "shop/shop", "noeviction", "")
                .with(cachePolicy("shop/pay", 1, LOCK))
                .resolve();

        assertAccepted(resolution, "shop/pay");
    }

    @Test
    void anotherNamespacesClusterIsOpenOnlyToThoseItAdmits() {
        record Case(String access, Map<String, String> labels, boolean open) {}
        Map<String, String> gold = Map.of("tier", "gold");
        for (Case one : List.of(
                new Case("", gold, false),
                new Case("from: Same", gold, false),
                new Case("from: All", Map.of(), true),
                new Case("from: Selector, selector: {matchLabels: {tier: gold}}", gold, true),
                new Case("from: Selector, selector: {matchLabels: {tier: gold}}", Map.of("tier", "lead"), false),
                new Case(
                        "from: Selector, selector: {matchExpressions: [{key: tier, operator: In, values: [gold]}]}",
                        gold,
                        true),
                new Case(
                        "from: Selector, selector: {matchExpressions: [{key: tier, operator: NotIn, values: [gold]}]}",
                        gold,
                        false),
                new Case(
                        "from: Selector, selector: {matchExpressions: [{key: tier, operator: Exists}]}",
                        Map.of(),
                        false),
                new Case(
                        "from: Selector, selector: {matchExpressions: [{key: tier, operator: DoesNotExist}]}",
                        Map.of(),
                        true))) {
            Resolution resolution = Given.catalog()
                    .cluster("redis/shared", "noeviction", one.access())
                    .namespace("shop", one.labels())
                    .with(cachePolicy("shop/catalog", 1, """
                            clusterRef: {name: shared, namespace: redis}
                            targetRefs: [{kind: Deployment, name: catalog}]
                            keyPrefix: "catalog:"
                            caches: {products: {ttl: 1h}}
                            """))
                    .resolve();
            if (one.open()) {
                assertAccepted(resolution, "shop/catalog");
            } else {
                assertRejected(
                        resolution,
                        "shop/catalog",
                        Accepted.NOT_ALLOWED,
                        "spec.clusterRef: no RedisCluster redis/shared allows policies from namespace shop");
            }
        }
    }

    @Test
    void nobodyLearnsWhatOtherNamespacesHave() {
        Policy guest = cachePolicy("shop/catalog", 2, """
                clusterRef: {name: shared, namespace: redis}
                targetRefs: [{kind: Deployment, name: catalog}]
                keyPrefix: "theirs:"
                caches: {products: {ttl: 1h}}
                """);
        Given closed = Given.catalog().cluster("redis/shared", "noeviction", "").with(guest);
        assertThat(message(Given.catalog().with(guest).resolve()))
                .as("no RedisCluster")
                .isEqualTo(message(closed.resolve()));

        Policy theirs = cachePolicy("redis/secret-plans", 1, """
                clusterRef: {name: shared}
                targetRefs: [{kind: Deployment, name: plans}]
                keyPrefix: "theirs:plans:"
                caches: {plans: {ttl: 1h}}
                """);
        for (Given conflict :
                List.of(shared(guest).stranger(theirs), shared(guest).holder(theirs))) {
            Resolution resolution = conflict.resolve();
            assertRejected(
                    resolution, "shop/catalog", Accepted.CONFLICTED, "overlaps a prefix of another namespace on");
            assertThat(message(resolution)).doesNotContain("plans");
        }
    }

    private static Given shared(Policy guest) {
        return Given.catalog()
                .cluster("redis/shared", "noeviction", "from: All")
                .with(guest);
    }

    private static String message(Resolution resolution) {
        return verdict(resolution, "shop/catalog").message();
    }

    @Test
    void whatIsMissingIsNamed() {
        assertRejected(
                Given.catalog()
                        .with(cache("shop/catalog", 1, "catalog:", "products"))
                        .resolve(),
                "shop/catalog",
                Accepted.CLUSTER_NOT_FOUND,
                "spec.clusterRef: RedisCluster shop/shop does not exist");
        assertRejected(
                Given.catalog()
                        .noWorkload()
                        .safeCluster()
                        .with(cache("shop/catalog", 1, "catalog:", "products"))
                        .resolve(),
                "shop/catalog",
                Accepted.TARGET_NOT_FOUND,
                "spec.targetRefs: Deployment shop/catalog does not exist");
    }

    @Test
    void whatALargeLogTakesOfTheMemoryIsSaid() {
        Resolution resolution = Given.catalog()
                .safeCluster()
                .with(Given.limitPolicy("shop/limits", 1, """
                        clusterRef: {name: shop}
                        targetRefs: [{kind: Deployment, name: catalog}]
                        limits:
                          small: {algorithm: SlidingWindowLog, rate: {limit: 10000, window: 1m}, key: [{from: ClientIp}]}
                          large: {algorithm: SlidingWindowLog, rate: {limit: 50000, window: 1m}, key: [{from: ClientIp}]}
                        """))
                .resolve();

        assertThat(verdict(resolution, "shop/limits").warnings())
                .singleElement()
                .asString()
                .startsWith("spec.limits.large.rate.limit: SlidingWindowLog stores every request, using up to 1.4 MB");
    }

    @Test
    void warnsOfALargeLogInAPlanOrAnOverride() {
        Resolution resolution = Given.catalog()
                .safeCluster()
                .with(Given.limitPolicy("shop/limits", 1, """
                        clusterRef: {name: shop}
                        targetRefs: [{kind: Deployment, name: catalog}]
                        limits:
                          planned:
                            algorithm: SlidingWindowLog
                            rate: {limit: 10, window: 1m}
                            key: [{from: Header, name: X-User}]
                            plans: {rates: [{name: free, limit: 20000}, {name: pro, limit: 50000}]}
                            overrides: [{subjects: [ann], plan: pro}]
                          named:
                            algorithm: SlidingWindowLog
                            rate: {limit: 10, window: 1m}
                            key: [{from: Header, name: X-User}]
                            overrides: [{subjects: [bob], limit: 100000}]
                        """))
                .resolve();

        assertThat(verdict(resolution, "shop/limits").warnings())
                .satisfiesExactlyInAnyOrder(
                        warning -> assertThat(warning)
                                .startsWith("spec.limits.planned.plans.rates: ")
                                .contains("1.4 MB"),
                        warning -> assertThat(warning)
                                .startsWith("spec.limits.named.overrides: ")
                                .contains("2.7 MB"));
    }

    @Test
    void warnsIfRedisCouldEvictOrLoseAQuota() {
        Policy quota = Given.limitPolicy("shop/limits", 1, """
                clusterRef: {name: shop}
                targetRefs: [{kind: Deployment, name: catalog}]
                limits:
                  monthly: {algorithm: CalendarWindow, calendar: {period: Month}, rate: {limit: 10}, key: [{from: ClientIp}]}
                """);
        Resolution unsafe = Given.catalog()
                .cluster("shop/shop", "allkeys-lru", "")
                .with(quota)
                .resolve();
        assertThat(verdict(unsafe, "shop/limits").warnings())
                .satisfiesExactly(
                        warning -> assertThat(warning)
                                .startsWith("spec.limits.monthly: ")
                                .contains("may evict the usage", "noeviction"),
                        warning -> assertThat(warning).contains("may lose the usage", "AppendOnly"));
        assertThat(verdict(
                                Given.catalog()
                                        .durableCluster("shop/shop")
                                        .with(quota)
                                        .resolve(),
                                "shop/limits")
                        .warnings())
                .isEmpty();
    }

    @Test
    void statusesAndChecksByNameNeedAWorkload() {
        String spec = """
                clusterRef: {name: shop}
                targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: shop}OTHERS]
                gateway: {pods: [{namespace: traefik}]}
                limits:
                  a: {algorithm: FixedWindow, rate: {limit: 5, window: 1m}, key: [{from: ClientIp}], when: {statuses: [401]}}
                  b: {algorithm: FixedWindow, rate: {limit: 5, window: 1m}, key: [{from: ClientIp}], when: {byNameOnly: true}}
                """;

        assertThat(Given.limitPolicy("shop/a", 1, spec.replace("OTHERS", ""))
                        .validation()
                        .errors())
                .extracting(error -> error.substring(0, error.indexOf(':')))
                .containsExactlyInAnyOrder("spec.limits.a.when.statuses", "spec.limits.b.when.byNameOnly");
        Policy both = Given.limitPolicy("shop/a", 1, spec.replace("OTHERS", ", {kind: Deployment, name: catalog}"));
        assertThat(both.part().limits().get("a").when().statuses()).containsExactly(401);
    }
}
