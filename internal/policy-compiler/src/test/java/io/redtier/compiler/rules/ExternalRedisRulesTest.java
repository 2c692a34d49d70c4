package io.redtier.compiler.rules;

import static io.redtier.compiler.rules.Expectations.assertAccepted;
import static io.redtier.compiler.rules.Expectations.assertRejected;
import static io.redtier.compiler.rules.Given.cachePolicy;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.runtime.document.ClusterEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Policies on an ExternalRedis are decided by what the operator has found there. */
class ExternalRedisRulesTest {

    private static final String STANDALONE = "mode: Standalone, endpoints: [{host: redis.example.com}]";
    private static final Policy LOCK = cachePolicy("shop/pay", 1, """
            clusterRef: {kind: ExternalRedis, name: shop}
            targetRefs: [{kind: Deployment, name: catalog}]
            keyPrefix: "pay:"
            locks: {payment: {lease: 10s}}
            """);

    @Test
    void aRedisClusterOfTheSameNameIsAnotherOne() {
        assertRejected(
                Given.catalog().safeCluster().with(LOCK).resolve(),
                "shop/pay",
                Accepted.CLUSTER_NOT_FOUND,
                "spec.clusterRef: ExternalRedis shop/shop does not exist; create it, or reference an"
                        + " existing one (kubectl get externalredis -A)");
    }

    @Test
    void aLockWaitsUntilItIsKnownThatNothingIsEvicted() {
        assertRejected(
                Given.catalog().external("shop", STANDALONE, "").with(LOCK).resolve(),
                "shop/pay",
                Accepted.UNSAFE_EVICTION,
                "spec.locks.payment: ExternalRedis shop/shop is unreachable, so it is unknown if it may evict a held lock; see its conditions");
        assertRejected(
                Given.catalog()
                        .external("shop", STANDALONE, "evictionPolicy: allkeys-lru")
                        .with(LOCK)
                        .resolve(),
                "shop/pay",
                Accepted.UNSAFE_EVICTION,
                "spec.locks.payment: ExternalRedis shop/shop has memory policy allkeys-lru and may evict"
                        + " a held lock; set the policy to noeviction, or point the clusterRef of each entry to a"
                        + " Redis with noeviction");
        assertAccepted(
                Given.catalog()
                        .external("shop", STANDALONE, "evictionPolicy: noeviction")
                        .with(LOCK)
                        .resolve(),
                "shop/pay");
    }

    @Test
    void aLockInEffectStaysWithAWarningWhenTheEvictionPolicyIsNotReported() {
        Resolution before = Given.catalog()
                .external("shop", STANDALONE, "evictionPolicy: noeviction")
                .with(LOCK)
                .resolve();
        String silent = "server: Redis 7.1.0";

        Resolution after = Given.catalog()
                .external("shop", STANDALONE, silent)
                .with(LOCK)
                .published(before)
                .resolve();

        assertAccepted(after, "shop/pay");
        assertThat(Expectations.verdict(after, "shop/pay").warnings())
                .singleElement()
                .asString()
                .contains("spec.locks.payment", "spec.declared.evictionPolicy");

        Policy more = cachePolicy("shop/pay", 1, """
                clusterRef: {kind: ExternalRedis, name: shop}
                targetRefs: [{kind: Deployment, name: catalog}]
                keyPrefix: "pay:"
                locks: {payment: {lease: 10s}, refund: {lease: 10s}}
                """);
        Resolution extended = Given.catalog()
                .external("shop", STANDALONE, silent)
                .with(more)
                .published(before)
                .resolve();

        assertRejected(extended, "shop/pay", Accepted.UNSAFE_EVICTION, "spec.locks.refund");
        assertThat(extended.document().orElseThrow().locks()).containsOnlyKeys("payment");
    }

    @Test
    void aMissingWaitCommandRejectsOnlyANewOrChangedLock() {
        Resolution before = acknowledged(1, "[]").resolve();

        Resolution after = acknowledged(1, "[WAIT]").published(before).resolve();

        assertAccepted(after, "shop/pay");
        assertThat(Expectations.verdict(after, "shop/pay").warnings())
                .anySatisfy(warning -> assertThat(warning).contains("spec.locks.payment.minReplicasAcked", "WAIT"));
        assertRejected(acknowledged(1, "[WAIT]").resolve(), "shop/pay", Accepted.INVALID, "WAIT");
        assertRejected(acknowledged(2, "[WAIT]").published(before).resolve(), "shop/pay", Accepted.INVALID, "WAIT");
    }

    @Test
    void withoutTimeInScriptsOnlyAnEntryThatNewlyNeedsItIsRejected() {
        Resolution fenced = lockWithout("[]", true).resolve();
        Resolution plain = lockWithout("[TIME]", false).resolve();

        Resolution after = lockWithout("[TIME]", true).published(fenced).resolve();

        assertAccepted(plain, "shop/pay");
        assertAccepted(after, "shop/pay");
        assertThat(after.document().orElseThrow().revision())
                .isEqualTo(fenced.document().orElseThrow().revision());
        assertThat(Expectations.verdict(after, "shop/pay").warnings())
                .anySatisfy(warning -> assertThat(warning).contains("spec.locks.payment", "TIME"));
        assertRejected(
                lockWithout("[TIME]", true).published(plain).resolve(),
                "shop/pay",
                Accepted.COMMAND_MISSING,
                "spec.locks.payment");
    }

    private static Given lockWithout(String missingCommands, boolean fencing) {
        return Given.catalog()
                .external("shop", STANDALONE, "evictionPolicy: noeviction, missingCommands: " + missingCommands)
                .with(cachePolicy("shop/pay", 1, """
                        clusterRef: {kind: ExternalRedis, name: shop}
                        targetRefs: [{kind: Deployment, name: catalog}]
                        keyPrefix: "pay:"
                        locks: {payment: {lease: 10s, fencing: %s}}
                        """.formatted(fencing)));
    }

    private static Given acknowledged(int replicas, String missingCommands) {
        String nodes =
                "[{address: 'a:1', role: Primary}, {address: 'b:1', role: Replica}, {address: 'c:1', role: Replica}]";
        return Given.catalog()
                .external(
                        "shop",
                        STANDALONE,
                        "evictionPolicy: noeviction, nodes: " + nodes + ", missingCommands: " + missingCommands)
                .with(cachePolicy("shop/pay", 1, """
                        clusterRef: {kind: ExternalRedis, name: shop}
                        targetRefs: [{kind: Deployment, name: catalog}]
                        keyPrefix: "pay:"
                        locks: {payment: {lease: 10s, minReplicasAcked: %s}}
                        """.formatted(replicas)));
    }

    @Test
    void aReportedEvictionPolicyOverridesTheDeclaredOne() {
        assertRejected(
                Given.catalog()
                        .external(
                                "shop",
                                STANDALONE + ", declared: {evictionPolicy: noeviction}",
                                "evictionPolicy: allkeys-lru")
                        .with(LOCK)
                        .resolve(),
                "shop/pay",
                Accepted.UNSAFE_EVICTION,
                "allkeys-lru");
    }

    @Test
    void theDocumentSaysWhereItIs() {
        Resolution resolution = Given.catalog()
                .external(
                        "shop",
                        "mode: Sentinel, endpoints: [{host: one}, {host: two, port: 5000}], tls: {},"
                                + " sentinel: {primaryName: mymaster}",
                        "evictionPolicy: noeviction")
                .with(LOCK)
                .resolve();

        assertThat(resolution.document().orElseThrow().clusters())
                .containsOnlyKeys("shop/externalredis.shop")
                .containsValue(new ClusterEntry(
                        ClusterEntry.Mode.Sentinel,
                        List.of("one:26379", "two:5000"),
                        "mymaster",
                        true,
                        "shop.externalredis.shop."));
    }
}
