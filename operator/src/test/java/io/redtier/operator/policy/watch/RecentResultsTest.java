package io.redtier.operator.policy.watch;

import static io.redtier.operator.policy.status.PolicyStatusSamples.CATALOG;
import static io.redtier.operator.policy.status.PolicyStatusSamples.NOW;
import static io.redtier.operator.policy.status.PolicyStatusSamples.POLICY;
import static io.redtier.operator.policy.status.PolicyStatusSamples.STORE;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.routes.Attachment;
import io.redtier.compiler.rules.KeyPrefixOwnership;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyIndex;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.compiler.rules.Targets;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.status.PolicyStatusSamples;
import io.redtier.operator.policy.watch.RecentResults.Attempt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecentResultsTest {

    private static final Policy OTHER = policy("other", 1);
    private static final Duration VERIFY = Duration.ofSeconds(30);

    private final RecentResults results = new RecentResults();

    @Test
    void anotherPolicyGetsTheResultAndComesAgainWithTheFirst() {
        publish(VERIFY, POLICY, OTHER);

        assertThat(results.find(CATALOG, OTHER, NOW.plusSeconds(1))
                        .flatMap(result -> result.recheck().after()))
                .contains(Duration.ofMillis(29_001));
        assertThat(results.find(STORE, OTHER, NOW)).isEmpty();
    }

    @Test
    void aPolicyThatHasChangedOrIsNewGetsNone() {
        publish(VERIFY, POLICY, OTHER);

        assertThat(results.find(CATALOG, policy("other", 2), NOW)).isEmpty();
        assertThat(results.find(CATALOG, policy("third", 1), NOW)).isEmpty();
    }

    @Test
    void noneIsGivenThatIsOldOrFromTheFuture() {
        publish(VERIFY, POLICY, OTHER);

        assertThat(results.find(CATALOG, OTHER, NOW.plus(RecentResults.LASTS))).isEmpty();
        assertThat(results.find(CATALOG, OTHER, NOW.minusSeconds(1))).isEmpty();
    }

    @Test
    void aRetryIsNotPutOff() {
        publish(Duration.ofMillis(100), POLICY, OTHER);

        assertThat(results.find(CATALOG, OTHER, NOW.plusMillis(99))).isPresent();
        assertThat(results.find(CATALOG, OTHER, NOW.plusMillis(100))).isEmpty();
    }

    @Test
    void whatChangesWhileItIsPublishedKeepsTheResultFromOthers() {
        try (Attempt attempt = results.begin(CATALOG)) {
            results.forget(CATALOG);
            attempt.share(List.of(POLICY, OTHER), result(VERIFY), NOW);
        }

        assertThat(results.find(CATALOG, OTHER, NOW)).isEmpty();
    }

    @Test
    void aFailedAttemptLeavesNoEarlierResult() {
        publish(VERIFY, POLICY, OTHER);

        results.begin(CATALOG).close();

        assertThat(results.find(CATALOG, OTHER, NOW)).isEmpty();
    }

    @Test
    void aWorkloadWithOnePolicyIsAlwaysPublishedAnew() {
        publish(VERIFY, POLICY);

        assertThat(results.find(CATALOG, POLICY, NOW)).isEmpty();
    }

    @Test
    void theResultIsGoneBeforeAnyPolicyIsToldOfAChange() {
        PolicyIndex index = new PolicyIndex();
        index.put(POLICY);
        index.put(OTHER);
        AffectedPolicies affected = new AffectedPolicies(index, results, new KeyPrefixOwnership());
        List<Boolean> found = new ArrayList<>();
        affected.listen(
                PolicyKind.CACHE,
                id -> found.add(results.find(CATALOG, index.get(id), NOW).isPresent()));
        publish(VERIFY, POLICY, OTHER);

        affected.tell(PolicyStatusSamples.CLUSTER);

        assertThat(found).containsExactly(false, false);
    }

    private void publish(Duration again, Policy... policies) {
        try (Attempt attempt = results.begin(CATALOG)) {
            attempt.share(List.of(policies), result(again), NOW);
        }
    }

    private static PublishResult result(Duration again) {
        return new PublishResult(CATALOG, Map.of(), Optional.empty(), Map.of(), Optional.of(again));
    }

    private static Policy policy(String name, long generation) {
        return new Policy(
                new PolicyId(PolicyKind.CACHE, "shop", name),
                new Policy.Metadata(name, generation, NOW, false),
                new Targets(List.of(CATALOG), Map.of()),
                Attachment.NONE,
                POLICY.uses(),
                POLICY.part(),
                new Policy.Validation(POLICY.validation().refusal(), List.of(), List.of()),
                new Policy.Options(true, name + ":", false, POLICY.options().emptyRequest(), "", ""));
    }
}
