package io.redtier.compiler.rules;

import static io.redtier.compiler.rules.Expectations.assertAccepted;
import static io.redtier.compiler.rules.Expectations.assertRejected;
import static io.redtier.compiler.rules.Expectations.inForce;
import static io.redtier.compiler.rules.Given.cachePolicy;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.runtime.document.PolicyDocument;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceMovesTest {

    private static final String SOURCE = "{kind: ExternalRedis, name: legacy}";
    private static final String COPY = "{name: copy}";
    private static final String LOCK = "locks: {payment: {lease: 10s}}";
    private static final String CACHE = "caches: {products: {ttl: 1h}}";
    private static final Map<String, String> ALIAS = Map.of("shop/externalredis.legacy", "shop/copy");

    private final Resolution before = both("Following")
            .with(policy("pay", SOURCE, LOCK))
            .with(policy("read", SOURCE, CACHE))
            .resolve();

    @ParameterizedTest
    @ValueSource(strings = {"Checking", "Checked", "Copying", "Following", "Interrupted", "Promoting"})
    void theDocumentStaysUnchangedUntilThePromotion(String phase) {
        Resolution waiting = moveAll(both(phase), before);

        assertRejected(
                waiting, "shop/pay", Accepted.WAITING_FOR_PROMOTION, "RedisCluster shop/copy is a read-only copy");
        assertThat(waiting.document()).isEqualTo(before.document());
    }

    @Test
    void aNewPolicyOnACopyWaitsButFirstReportsItsErrors() {
        Resolution resolution = both("Following")
                .with(policy("read", COPY, CACHE))
                .with(policy("pay", COPY, "locks: {payment: {lease: 10s, minReplicasAcked: 5}}"))
                .resolve();

        assertRejected(resolution, "shop/read", Accepted.WAITING_FOR_PROMOTION, "when it is promoted");
        assertRejected(resolution, "shop/pay", Accepted.INVALID, "minReplicasAcked");
        assertThat(resolution.document()).isEmpty();
    }

    @Test
    void theSourceBecomesAnAliasOnWhichTheWorkloadNeedsNoPermissions() {
        Given given = both("Promoted");
        Resolution moved = moveAll(given, before);

        assertAccepted(moved, "shop/pay");
        assertThat(document(moved).clusterAliases()).isEqualTo(ALIAS);
        assertThat(given.grants()).containsOnlyKeys(new ClusterId("shop", "copy"));
    }

    @ParameterizedTest
    @ValueSource(strings = {LOCK, "queues: {mails: {}}", "caches: {views: {strategy: WriteBehind, ttl: 1h}}"})
    void workInProgressMovesOnlyWithAllPoliciesOfTheWorkload(String entries) {
        Resolution onSource = both("Following")
                .with(policy("pay", SOURCE, entries))
                .with(policy("read", SOURCE, CACHE))
                .resolve();

        Resolution partly = both("Promoted")
                .with(policy("pay", COPY, entries))
                .with(policy("read", SOURCE, CACHE))
                .published(onSource)
                .resolve();

        assertRejected(partly, "shop/pay", Accepted.SOURCE_STILL_IN_USE, "CachePolicy shop/read still uses");
        assertThat(partly.document()).isEqualTo(onSource.document());
    }

    @Test
    void aRejectedPolicyWhosePreviousVersionUsesTheSourceAlsoBlocksTheMove() {
        Resolution partly = both("Promoted")
                .with(policy("pay", COPY, LOCK))
                .with(policy("read", "{name: misspelled}", CACHE))
                .published(before)
                .resolve();

        assertRejected(partly, "shop/pay", Accepted.SOURCE_STILL_IN_USE, "CachePolicy shop/read still uses");
        assertThat(inForce(partly, "shop/pay")).isEqualTo(InForce.EARLIER);
    }

    @Test
    void aPlainCacheMovesAloneAndTheAliasComesWithTheLastPolicy() {
        Resolution partly = both("Promoted")
                .with(policy("pay", SOURCE, LOCK))
                .with(policy("read", COPY, CACHE))
                .published(before)
                .resolve();

        assertAccepted(partly, "shop/read");
        assertThat(document(partly).clusterAliases()).isEmpty();
        assertThat(document(moveAll(both("Promoted"), partly)).clusterAliases()).isEqualTo(ALIAS);
    }

    @Test
    void theAliasStaysUntilAPolicyChangesAfterTheExternalRedisWasDeleted() {
        Resolution moved = moveAll(copyOnly("Promoted"), before);
        assertThat(document(moved).clusterAliases()).isEqualTo(ALIAS);
        assertThat(moveAll(copyOnly("Promoted"), moved).document()).isEqualTo(moved.document());

        Policy remaining = policy("pay", COPY, LOCK);
        assertThat(document(both("Promoted").with(remaining).published(moved).resolve())
                        .clusterAliases())
                .isEqualTo(ALIAS);
        assertThat(document(copyOnly("Promoted")
                                .with(remaining)
                                .published(moved)
                                .resolve())
                        .clusters())
                .containsOnlyKeys("shop/copy");
    }

    @Test
    void aPolicyThatReturnsToTheSourceGetsItsRealAddress() {
        Resolution back = both("Promoted")
                .with(policy("pay", COPY, LOCK))
                .with(policy("read", SOURCE, CACHE))
                .published(moveAll(both("Promoted"), before))
                .resolve();

        assertAccepted(back, "shop/pay");
        assertThat(document(back).clusters().get("shop/externalredis.legacy").endpoints())
                .containsExactly("redis.example.com:6379");
    }

    @Test
    void anEarlierCopyWhoseSourceHadTheSameNameGetsNoAlias() {
        Policy earlier = policy("read", "{name: an-earlier-copy}", CACHE);
        Resolution onSource = both("Following")
                .copy("an-earlier-copy", "legacy", "Promoted")
                .with(earlier)
                .with(policy("pay", SOURCE, LOCK))
                .resolve();

        Resolution moved = both("Promoted")
                .copy("an-earlier-copy", "legacy", "Promoted")
                .with(earlier)
                .with(policy("pay", COPY, LOCK))
                .published(onSource)
                .resolve();

        assertAccepted(moved, "shop/read");
        assertThat(document(moved).clusterAliases()).isEqualTo(ALIAS);
    }

    private static Resolution moveAll(Given given, Resolution published) {
        return given.with(policy("pay", COPY, LOCK))
                .with(policy("read", COPY, CACHE))
                .published(published)
                .resolve();
    }

    private static Given both(String phase) {
        return copyOnly(phase)
                .external(
                        "legacy",
                        "mode: Standalone, endpoints: [{host: redis.example.com}]",
                        "evictionPolicy: noeviction, appendOnly: true");
    }

    private static Given copyOnly(String phase) {
        return Given.catalog().copy("copy", "legacy", phase);
    }

    private static Policy policy(String name, String clusterRef, String entries) {
        return cachePolicy("shop/" + name, 1, """
                clusterRef: %s
                targetRefs: [{kind: Deployment, name: catalog}]
                keyPrefix: "%s:"
                %s
                """.formatted(clusterRef, name, entries));
    }

    private static PolicyDocument document(Resolution resolution) {
        return resolution.document().orElseThrow();
    }
}
