package io.redtier.operator.policy.status;

import static io.redtier.operator.policy.status.PolicyStatusSamples.ACCEPTED;
import static io.redtier.operator.policy.status.PolicyStatusSamples.CATALOG;
import static io.redtier.operator.policy.status.PolicyStatusSamples.CONFLICTED;
import static io.redtier.operator.policy.status.PolicyStatusSamples.LATER;
import static io.redtier.operator.policy.status.PolicyStatusSamples.REVISION;
import static io.redtier.operator.policy.status.PolicyStatusSamples.STORE;
import static io.redtier.operator.policy.status.PolicyStatusSamples.assertCondition;
import static io.redtier.operator.policy.status.PolicyStatusSamples.publication;
import static io.redtier.operator.policy.status.PolicyStatusSamples.reports;
import static io.redtier.operator.policy.status.PolicyStatusSamples.runs;
import static io.redtier.operator.policy.status.PolicyStatusSamples.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.CurrentReports;
import io.redtier.operator.policy.model.PublishResult.Instances;
import io.redtier.runtime.contract.InstanceReport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The condition Enforced: what instances report. */
class EnforcedConditionTest {

    @Test
    void isEnforcedWhenAllInstancesRunTheRevision() {
        PolicyStatus status = status(publication(CATALOG, ACCEPTED, InForce.CURRENT)
                .with(reports(runs("a", 3), runs("b", 3)), false, LATER));

        assertCondition(
                status,
                "Enforced",
                "True",
                "Enforced",
                "in effect in all 2 instances of Deployment shop/catalog (revision " + REVISION + ")");
        assertThat(status.getInstances().getSummary()).isEqualTo("2/2");
    }

    @Test
    void namesInstancesThatAreTooOldWhateverThePolicyUses() {
        InstanceReport withoutFeatures = InstanceReport.read(
                        "{\"instance\": \"a\", \"generation\": 3, \"revision\": \"\"}")
                .orElseThrow();
        InstanceReport withOtherFeatures = InstanceReport.read(
                        runs("b", 3).write().replace("ignoreReloads", "other"))
                .orElseThrow();

        PolicyStatus status = status(publication(CATALOG, ACCEPTED, InForce.CURRENT)
                .with(reports(withOtherFeatures, runs("c", 3), withoutFeatures), false, LATER));

        assertCondition(
                status,
                "Enforced",
                "False",
                "InstancesTooOld",
                "the Redtier library or sidecar of a, b is older than 1.4.0, and may ignore or misapply this policy;"
                        + " upgrade the library, or restart the pods to get the current sidecar");
    }

    @Test
    void namesInstancesThatLagAndWhy() {
        PolicyStatus status = status(publication(CATALOG, ACCEPTED, InForce.CURRENT)
                .with(
                        reports(
                                runs("c", 3),
                                CurrentReports.of("b", 2, "old", "limits.x: no", Map.of(), Map.of()),
                                CurrentReports.of("a", 0, "", null, Map.of(), Map.of())),
                        false,
                        LATER));

        assertCondition(
                status,
                "Enforced",
                "False",
                "NotYetLoaded",
                "1 of 3 instances of Deployment shop/catalog (revision " + REVISION
                        + ") have loaded the policy: a runs no policy document; b runs generation 2 and rejected a"
                        + " document: limits.x: no");
        assertThat(status.getInstances().getLoaded()).isEqualTo(1);
        assertThat(status.getInstances().getTotal()).isEqualTo(3);
    }

    @Test
    void anEarlierVersionInForceIsNotThisOneEnforced() {
        assertCondition(
                status(publication(CATALOG, CONFLICTED, InForce.EARLIER).with(reports(runs("a", 3)), false, LATER)),
                "Enforced",
                "False",
                "NotAccepted",
                "an earlier version of this policy is in effect for Deployment shop/catalog; see the"
                        + " Accepted condition for why this version is not");
    }

    @Test
    void isNotEnforcedWhileItIsRefusedForAWorkload() {
        PolicyStatus status = status(
                publication(CATALOG, ACCEPTED, InForce.CURRENT).with(reports(runs("a", 3)), false, LATER),
                publication(STORE, CONFLICTED, InForce.NOTHING).with(reports(runs("b", 3)), false, LATER));

        assertCondition(
                status,
                "Enforced",
                "False",
                "NotAccepted",
                "this policy is not in effect for StatefulSet shop/a-store; see the Accepted condition");
        assertThat(status.getInstances().getSummary())
                .as("those that are to run it")
                .isEqualTo("1/1");
    }

    @Test
    void isNotEnforcedWhileAReadyPodDoesNotReport() {
        PolicyStatus status = status(publication(CATALOG, ACCEPTED, InForce.CURRENT)
                .with(new Instances(List.of(runs("a", 3)), List.of("b", "c")), false, LATER));

        assertCondition(
                status,
                "Enforced",
                "False",
                "NotYetLoaded",
                "1 of 3 instances of Deployment shop/catalog (revision " + REVISION
                        + ") have loaded the policy: no report from b, c (no policy document yet,"
                        + " no access to Redis, or not using Redtier)");
        assertThat(status.getInstances().getSummary()).isEqualTo("1/3");
    }

    @Test
    void namesThePodsThatItDoesNotWaitFor() {
        PolicyStatus status = status(publication(CATALOG, ACCEPTED, InForce.CURRENT)
                .with(new Instances(List.of(runs("a", 3)), List.of(), List.of("b")), false, LATER));

        assertCondition(
                status,
                "Enforced",
                "True",
                "Enforced",
                "in effect in the only instance of Deployment shop/catalog (revision " + REVISION
                        + "); ready pods without a report are not counted: b. If they use Redtier, check their access to Redis");
    }
}
