package io.redtier.compiler.rules;

import static io.redtier.compiler.rules.Expectations.assertAccepted;
import static io.redtier.compiler.rules.Expectations.verdict;
import static io.redtier.compiler.rules.Given.cache;
import static io.redtier.compiler.rules.Given.cachePolicy;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.rules.Acceptance.Problem;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import org.junit.jupiter.api.Test;

/** A rejection names every problem of a policy. */
class AllProblemsTest {

    private static final String SHOP = """
            clusterRef: {name: shop}
            targetRefs: [{kind: Deployment, name: catalog}]
            keyPrefix: "shop:"
            caches: {pages: {ttl: 5m}, sessions: {ttl: 1d, onlyCopy: true}}
            locks: {checkout: {lease: 10s}}
            queues: {mails: {}}
            """;

    private static Acceptance decide(Given given, String spec) {
        return verdict(given.with(cachePolicy("shop/new", 9, spec)).resolve(), "shop/new");
    }

    @Test
    void oneEditEndsEvictionAndAddsPersistence() {
        Acceptance acceptance = decide(Given.catalog().clusterWith("mode: Sentinel"), SHOP);

        assertThat(acceptance.reason()).isEqualTo(Accepted.PERSISTENCE_REQUIRED);
        assertThat(acceptance.message())
                .isEqualTo("spec.caches.sessions, spec.locks.checkout, spec.queues.mails: RedisCluster shop/shop has no"
                        + " append-only file and loses jobs when it restarts, and has memory policy allkeys-lru and may"
                        + " evict the only copy of a value or a held lock or jobs; set persistence: {mode: AppendOnly,"
                        + " size: 1Gi} in its spec, which also ends the eviction; see docs/storage.md#add-persistence");
        assertAccepted(
                Given.catalog()
                        .clusterWith("mode: Sentinel, persistence: {mode: AppendOnly, size: 1Gi}")
                        .with(cachePolicy("shop/new", 9, SHOP))
                        .resolve(),
                "shop/new");
    }

    @Test
    void queuesWaitUntilPersistenceIsInEffect() {
        String spec = "persistence: {mode: AppendOnly, size: 1Gi}";
        Acceptance waiting = decide(Given.catalog().clusterWith(spec, "persistence: None"), SHOP);

        assertThat(waiting.reason()).isEqualTo(Accepted.PERSISTENCE_REQUIRED);
        assertThat(waiting.message()).contains("wait until persistence has been added");
        assertThat(decide(Given.catalog().clusterWith(spec, "persistence: AppendOnly"), SHOP)
                        .isAccepted())
                .isTrue();
    }

    @Test
    void snapshotsNeedAMoveInsteadOfAnEdit() {
        assertThat(decide(Given.catalog().clusterWith("persistence: {mode: Snapshot, size: 1Gi}"), SHOP)
                        .message())
                .endsWith("docs/change-mode.md")
                .doesNotContain("in its spec");
    }

    @Test
    void namesProblemsOfEveryKind() {
        Acceptance acceptance = decide(
                Given.catalog().safeCluster().noWorkload().with(cache("shop/old", 1, "shop:", "pages")),
                SHOP.replace("lease: 10s", "lease: 10s, minReplicasAcked: 1"));

        assertThat(acceptance.problems())
                .map(Problem::reason)
                .containsExactly(
                        Accepted.PERSISTENCE_REQUIRED,
                        Accepted.INVALID,
                        Accepted.CONFLICTED,
                        Accepted.TARGET_NOT_FOUND,
                        Accepted.CONFLICTED);
        assertThat(acceptance.message()).contains("minReplicasAcked", "overlaps", "does not exist", "rename one");
    }

    @Test
    void anInvalidValueHidesNeitherAnotherValueNorAnUnsuitableRedis() {
        assertThat(decide(
                                Given.catalog().safeCluster(),
                                SHOP.replace("shop:", "rl:").replace("5m", "soon"))
                        .problems())
                .map(problem -> problem.message().substring(0, problem.message().indexOf(':')))
                .containsExactly("spec.keyPrefix", "spec.caches.pages.ttl", "spec.queues.mails");
    }

    @Test
    void revealsNothingAboutARedisThatDoesNotAllowTheNamespace() {
        String spec = SHOP.replace("{name: shop}", "{name: shop, namespace: other}");

        assertThat(decide(Given.catalog().cluster("other/shop", "allkeys-lru", ""), spec)
                        .problems())
                .hasSize(1)
                .isEqualTo(decide(Given.catalog(), spec).problems());
    }
}
