package io.redtier.operator.policy.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.compiler.requests.PurgeRequest;
import io.redtier.compiler.routes.Attachment;
import io.redtier.compiler.rules.Acceptance;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.Policy.ClusterUse;
import io.redtier.compiler.rules.Policy.ClusterUse.Purpose;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.compiler.rules.Resolution.Decision;
import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.compiler.rules.Targets;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.CurrentReports;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.model.PublishResult.Instances;
import io.redtier.operator.policy.model.ServiceHealth;
import io.redtier.operator.status.Conditions;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A policy with its publications and reports, and the status that follows from them. */
public final class PolicyStatusSamples {

    public static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    static final Duration LATER = Duration.ofMinutes(1);
    public static final ClusterId CLUSTER = new ClusterId("shop", "shop");
    public static final Workload CATALOG = new Workload("shop", "Deployment", "catalog");
    public static final Workload STORE = new Workload("shop", "StatefulSet", "a-store");
    public static final Policy POLICY = new Policy(
            new PolicyId(PolicyKind.CACHE, "shop", "catalog"),
            new Policy.Metadata("uid", 5, NOW, false),
            new Targets(List.of(CATALOG, STORE), Map.of()),
            Attachment.NONE,
            List.of(new ClusterUse("spec.clusterRef", CLUSTER, Purpose.DEFAULT)),
            PolicyPart.EMPTY,
            new Policy.Validation(Accepted.ACCEPTED, List.of(), List.of()),
            new Policy.Options(true, "catalog:", false, PurgeRequest.NONE, "", ""));
    static final String REVISION = document(CATALOG).revision();
    static final Acceptance ACCEPTED = Acceptance.accepted(List.of());
    static final Acceptance CONFLICTED = Acceptance.rejected(Accepted.CONFLICTED, "spec.caches.x: taken");

    private PolicyStatusSamples() {}

    static Instances reports(InstanceReport... reports) {
        return new Instances(List.of(reports), List.of());
    }

    static InstanceReport runs(String instance, long generation) {
        return CurrentReports.of(instance, generation, REVISION, null, Map.of(), Map.of());
    }

    static PolicyStatus status(PublishResult... publishResults) {
        return PolicyStatuses.of(POLICY, List.of(publishResults), Map.of(), List.of(), ServiceHealth.ABSENT, null, NOW);
    }

    static PublishResult publication(Workload workload, Acceptance acceptance, InForce inForce) {
        return new PublishResult(
                workload,
                Map.of(POLICY.id(), new Decision(acceptance, inForce)),
                Optional.of(document(workload)),
                Map.of(),
                Optional.empty());
    }

    static PolicyDocument document(Workload workload) {
        return PolicyDocument.of(workload, Map.of(), Map.of(), Map.of(), Map.of())
                .withGeneration(3);
    }

    static void assertCondition(PolicyStatus status, String type, String value, String reason, String message) {
        Condition condition = Conditions.find(status.getConditions(), type).orElseThrow();
        assertThat(condition.getStatus()).isEqualTo(value);
        assertThat(condition.getReason()).isEqualTo(reason);
        assertThat(condition.getMessage()).isEqualTo(message);
    }
}
