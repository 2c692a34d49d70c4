package io.redtier.operator.policy.status;

import static io.redtier.operator.policy.status.PolicyStatusSamples.ACCEPTED;
import static io.redtier.operator.policy.status.PolicyStatusSamples.CATALOG;
import static io.redtier.operator.policy.status.PolicyStatusSamples.CLUSTER;
import static io.redtier.operator.policy.status.PolicyStatusSamples.CONFLICTED;
import static io.redtier.operator.policy.status.PolicyStatusSamples.LATER;
import static io.redtier.operator.policy.status.PolicyStatusSamples.NOW;
import static io.redtier.operator.policy.status.PolicyStatusSamples.POLICY;
import static io.redtier.operator.policy.status.PolicyStatusSamples.REVISION;
import static io.redtier.operator.policy.status.PolicyStatusSamples.STORE;
import static io.redtier.operator.policy.status.PolicyStatusSamples.assertCondition;
import static io.redtier.operator.policy.status.PolicyStatusSamples.document;
import static io.redtier.operator.policy.status.PolicyStatusSamples.publication;
import static io.redtier.operator.policy.status.PolicyStatusSamples.reports;
import static io.redtier.operator.policy.status.PolicyStatusSamples.runs;
import static io.redtier.operator.policy.status.PolicyStatusSamples.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.compiler.injection.SidecarBypassCheck;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Resolution.Decision;
import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.crds.conditions.PolicyConditions.NotIntercepted;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.CurrentReports;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.model.ServiceHealth;
import io.redtier.runtime.document.PolicyDocument;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PolicyStatusesTest {

    @Test
    void anAcceptedPolicyIsNotCalledEnforcedBeforeAnybodyReports() {
        PolicyStatus status =
                status(publication(STORE, ACCEPTED, InForce.CURRENT), publication(CATALOG, ACCEPTED, InForce.CURRENT));

        assertCondition(status, "Accepted", "True", "Accepted", "the policy is valid");
        assertCondition(
                status,
                "Enforced",
                "Unknown",
                "NotReported",
                "no instance of Deployment shop/catalog (revision " + REVISION
                        + "), StatefulSet shop/a-store (revision "
                        + document(STORE).revision()
                        + ") is reporting. A pod needs the sidecar, which the label redtier.io/inject: \"true\" in its"
                        + " template adds, or the Redtier library with the policy document. It must also reach its Redis");
        assertThat(status.getInstances().getSummary()).isEqualTo("0/0");
        assertThat(status.getObservedGeneration()).isEqualTo(5);
        assertThat(status.getDocuments())
                .extracting(document -> document.getName() + " " + document.getConfigMap() + " "
                        + document.getBindingSecret() + " " + document.getGeneration())
                .containsExactly(
                        "a-store statefulset-a-store-redtier statefulset-a-store-redtier-binding 3",
                        "catalog deployment-catalog-redtier deployment-catalog-redtier-binding 3");
        assertThat(status.getRevision()).isEqualTo(status.getDocuments().get(0).getRevision());
    }

    @Test
    void saysWhatIsWrongWithARejectedPolicyAndThatNothingIsInForce() {
        assertCondition(
                status(
                        publication(CATALOG, CONFLICTED, InForce.EARLIER),
                        publication(STORE, ACCEPTED, InForce.CURRENT)),
                "Accepted",
                "False",
                "Conflicted",
                "spec.caches.x: taken");
        PolicyStatus nothing = status(publication(CATALOG, CONFLICTED, InForce.NOTHING));
        assertCondition(nothing, "Accepted", "False", "Conflicted", "spec.caches.x: taken");
        assertCondition(
                nothing,
                "Enforced",
                "False",
                "NotAccepted",
                "this policy is not in effect; see the Accepted condition");
        assertThat(nothing.getDocuments()).isEmpty();
    }

    @Test
    void namesTheClustersThatDoNotHaveTheDocument() {
        PublishResult result = new PublishResult(
                CATALOG,
                Map.of(POLICY.id(), new Decision(ACCEPTED, InForce.CURRENT)),
                Optional.of(document(CATALOG)),
                Map.of(CLUSTER, "connection refused", new ClusterId("shop", "others"), "not ours"),
                Optional.empty());

        assertCondition(
                status(result), "Enforced", "False", "ClusterNotReady", "RedisCluster shop/shop: connection refused");
    }

    @Test
    void aChangeOfAnotherPolicyOfTheWorkloadIsNoneOfThisOnes() {
        PublishResult first =
                publication(CATALOG, ACCEPTED, InForce.CURRENT).with(reports(runs("a", 3), runs("b", 3)), false, LATER);
        PolicyStatus before = status(first);
        PolicyDocument changed = PolicyDocument.of(
                        CATALOG, Map.of(), Map.of(), Map.of(), Map.of("other", RecentActivityTest.limit("shop/others")))
                .withGeneration(4);
        PublishResult second = new PublishResult(
                        CATALOG, first.decisions(), Optional.of(changed), Map.of(), Optional.empty())
                .with(
                        reports(runs("a", 3), CurrentReports.of("b", 4, changed.revision(), null, Map.of(), Map.of())),
                        true,
                        LATER);

        assertThat(PolicyStatuses.of(
                        POLICY, List.of(second), Map.of(), List.of(), ServiceHealth.ABSENT, before, NOW.plusSeconds(9)))
                .isEqualTo(before);
        assertThat(PolicyStatuses.of(
                                POLICY,
                                List.of(second.unchanged(Map.of(POLICY.id(), 4L))),
                                Map.of(),
                                List.of(),
                                ServiceHealth.ABSENT,
                                before,
                                NOW)
                        .getConditions())
                .as("another entry of its RedisCluster is to be loaded, too")
                .anySatisfy(condition -> {
                    assertThat(condition.getReason()).isEqualTo("NotYetLoaded");
                    assertThat(condition.getMessage()).contains("1 of 2 instances", "a runs generation 3");
                });
        before.setObservedGeneration(POLICY.metadata().generation() - 1);
        assertThat(PolicyStatuses.of(POLICY, List.of(second), Map.of(), List.of(), ServiceHealth.ABSENT, before, NOW)
                        .getRevision())
                .as("a change of its own is")
                .isEqualTo(changed.revision());
    }

    @Test
    void saysSinceWhenThePolicyIsInForceAsItIs() {
        PublishResult first = publication(CATALOG, ACCEPTED, InForce.CURRENT);
        PolicyStatus before = status(first);
        assertThat(before.getDocuments().get(0).getSince()).isEqualTo("2026-03-01T12:00:00Z");

        Instant later = NOW.plusSeconds(60);
        assertThat(since(first, before, later)).as("nothing has changed").isEqualTo("2026-03-01T12:00:00Z");
        assertThat(since(publication(CATALOG, CONFLICTED, InForce.EARLIER), before, later))
                .as("the version accepted before stays")
                .isEqualTo("2026-03-01T12:00:00Z");
        PublishResult next = new PublishResult(
                CATALOG,
                first.decisions(),
                Optional.of(document(CATALOG).withGeneration(4)),
                Map.of(),
                Optional.empty());
        assertThat(since(next.unchanged(Map.of(POLICY.id(), 4L)), before, later))
                .as("it says something else")
                .isEqualTo("2026-03-01T12:01:00Z");
    }

    private static String since(PublishResult result, PolicyStatus before, Instant now) {
        return PolicyStatuses.of(POLICY, List.of(result), Map.of(), List.of(), ServiceHealth.ABSENT, before, now)
                .getDocuments()
                .get(0)
                .getSince();
    }

    @Test
    void saysOnWhichWaysRequestsGetPastIt() {
        PublishResult result = publication(CATALOG, ACCEPTED, InForce.CURRENT);
        PolicyStatus past = PolicyStatuses.of(
                POLICY,
                List.of(result),
                Map.of(),
                List.of(
                        new SidecarBypassCheck(NotIntercepted.TARGET_PORT_IS_NUMBER, "Service shop/a: no"),
                        new SidecarBypassCheck(NotIntercepted.NOT_INJECTED, "pods: no")),
                ServiceHealth.ABSENT,
                null,
                NOW);

        assertCondition(past, "NotIntercepted", "True", "TargetPortIsNumber", "Service shop/a: no; pods: no");
        assertThat(PolicyStatuses.of(POLICY, List.of(result), Map.of(), List.of(), ServiceHealth.ABSENT, past, NOW)
                        .getConditions())
                .extracting(Condition::getType)
                .containsExactly("Accepted", "Enforced");
    }
}
