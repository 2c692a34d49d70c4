package io.redtier.operator.policy;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.instances.InstanceReports;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.publish.CachePurge;
import io.redtier.operator.policy.publish.QuotaRequests;
import io.redtier.operator.policy.publish.SuspendedCaches;
import io.redtier.operator.policy.publish.WorkloadPublisher;
import io.redtier.operator.policy.ratelimitservice.RateLimitServices;
import io.redtier.operator.policy.rules.ClusterId;
import io.redtier.operator.policy.rules.Policy;
import io.redtier.operator.policy.rules.PolicyId;
import io.redtier.operator.policy.rules.PolicyKind;
import io.redtier.operator.policy.status.GatewayReport;
import io.redtier.operator.policy.status.PolicyReporter;
import io.redtier.operator.policy.status.PolicyStatuses;
import io.redtier.operator.policy.status.PolicyWarnings;
import io.redtier.operator.policy.status.SidecarWarnings;
import io.redtier.operator.policy.status.UncachedValues;
import io.redtier.operator.policy.status.WithheldResponses;
import io.redtier.operator.policy.usage.PolicyUsage;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.status.Brief;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.StatusCondition;
import io.redtier.operator.usage.Budgets;
import io.redtier.operator.webhook.SidecarBypassCheck;
import io.redtier.runtime.document.Workload;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reconciles policies of both kinds. Thread-safe. */
@ApplicationScoped
public class PolicyReconciliation {

    private final PolicyWatch watch;
    private final WorkloadPublisher publisher;
    private final InstanceReports reports;
    private final PolicyReporter reporter;
    private final CachePurge emptying;
    private final QuotaRequests quotas;
    private final SuspendedCaches suspended;
    private final RateLimitServices services;
    private final PolicyUsage usage;
    private final PolicySettings settings;
    private final Clock clock;

    public PolicyReconciliation(
            PolicyWatch watch,
            WorkloadPublisher publisher,
            InstanceReports reports,
            PolicyReporter reporter,
            CachePurge emptying,
            QuotaRequests quotas,
            SuspendedCaches suspended,
            RateLimitServices services,
            PolicyUsage usage,
            PolicySettings settings,
            Clock clock) {
        this.watch = watch;
        this.publisher = publisher;
        this.reports = reports;
        this.reporter = reporter;
        this.emptying = emptying;
        this.quotas = quotas;
        this.suspended = suspended;
        this.services = services;
        this.usage = usage;
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * What came of looking at a policy.
     *
     * @param status to be written; empty if it is as it should be
     * @param again when to look again at the latest; empty if only a change gives reason to
     */
    record Outcome(Optional<PolicyStatus> status, Optional<Duration> again) {}

    /**
     * Publishes for the workloads of a policy and says what its status must be.
     *
     * @param kind of the policy
     * @param object the policy
     * @param before its status; may be null
     */
    Outcome reconcile(PolicyKind kind, HasMetadata object, PolicyStatus before) {
        Policy policy = watch.policy(id(kind, object));
        if (policy == null
                || policy.deleted()
                || policy.generation() < object.getMetadata().getGeneration()) {
            // The watch is a moment behind; when it hears of the change it asks for another look.
            return new Outcome(Optional.empty(), Optional.empty());
        }
        List<PublishResult> publishResults = publish(policy);
        if (!policy.equals(watch.policy(policy.id()))) {
            // Changed or deleted meanwhile: they may be without it. The watch asks for another look.
            return new Outcome(Optional.empty(), Optional.empty());
        }
        List<PublishResult> targets = publishResults.stream()
                .filter(result -> policy.targets().contains(result.workload()))
                .map(result -> result.about(policy.id(), warnings(policy, result.workload())))
                .toList();
        PolicyStatus status = PolicyStatuses.of(
                policy,
                targets,
                notReady(policy),
                bypasses(policy),
                services.health(policy.id().namespace()),
                before,
                clock.instant());
        CachePurge.Outcome emptied = emptying.emptyIfRequested(policy, targets, before);
        show(emptied, policy, before, status);
        Optional<Duration> again = Stream.concat(
                        Stream.of(emptied.again(), crdCheck(policy)),
                        publishResults.stream().map(PublishResult::again))
                .flatMap(Optional::stream)
                .min(Duration::compareTo);
        if (!emptied.isNew() && isAboutToBeEnforced(targets, before, status)) {
            return new Outcome(Optional.empty(), again);
        }
        if (!suspended.settle(policy, targets, before, status)) {
            return new Outcome(Optional.empty(), Optional.of(CachePurge.RETRY));
        }
        status.setSubjectUsage(quotas.answer(
                policy, targets, before, request -> reporter.quotaReset(object, request, policy.topKeys())));
        report(object, policy, targets, before, status);
        reportEnforced(object, before, status);
        reportService(object, before, status);
        reportNew(PolicyStatuses.NOT_INTERCEPTED, object, before, status);
        PolicyWarnings.TYPES.forEach(type -> reportNew(type, object, before, status));
        reportNew(WithheldResponses.RESPONSES_NOT_CACHED, object, before, status);
        reportNew(UncachedValues.VALUES_NOT_CACHED, object, before, status);
        reportNew(Budgets.EXCEEDED, object, before, status);
        reportNew(CachePurge.NOT_EMPTIED, object, before, status);
        if (emptied.isNew()) {
            reporter.emptied(object, emptied.emptied());
        }
        return new Outcome(status.equals(before) ? Optional.empty() : Optional.of(status), again);
    }

    /** No watched object changes when a CRD is installed. */
    private Optional<Duration> crdCheck(Policy policy) {
        return Optional.of(settings.crdCheck())
                .filter(interval -> !policy.attachment().routes().isEmpty()
                        && watch.routes().awaitsCrd(policy.id().namespace()));
    }

    private void show(CachePurge.Outcome emptied, Policy policy, PolicyStatus before, PolicyStatus status) {
        status.setEmptied(emptied.emptied());
        status.setUsage(usage.status(policy, before));
        List<StatusCondition> more = Stream.of(
                        emptied.trouble(), SuspendedCaches.resuming(policy, before, status), usage.condition(policy))
                .flatMap(Optional::stream)
                .toList();
        status.setConditions(joined(
                status.getConditions(),
                Conditions.merge(
                        before == null ? null : before.getConditions(), more, policy.generation(), clock.instant())));
        status.setDetails(joined(status.getDetails(), Brief.details(more)));
    }

    /** Either may be null, as a status has what is empty. */
    private static <T> List<T> joined(List<T> some, List<T> more) {
        return some == null || more == null
                ? Optional.ofNullable(some).orElse(more)
                : Stream.concat(some.stream(), more.stream()).toList();
    }

    private List<PublishResult> publish(Policy policy) {
        Set<Workload> workloads = new LinkedHashSet<>(policy.targets());
        // Those that it was attached to before must lose its part.
        workloads.addAll(watch.publishedWith(policy));
        List<PublishResult> publishResults = new ArrayList<>();
        workloads.forEach(workload -> publishResults.add(reports.addTo(publisher.publishFor(policy, workload))));
        return publishResults;
    }

    private Map<ClusterId, String> notReady(Policy policy) {
        String namespace = policy.id().namespace();
        Map<ClusterId, String> notReady = new TreeMap<>();
        for (ClusterId id : policy.clusters()) {
            // The state of a Redis that does not allow the namespace is not for this policy to show.
            watch.cluster(id)
                    .filter(cluster -> cluster.facts()
                            .access()
                            .admits(id.namespace(), namespace, watch.namespaceLabels(namespace)))
                    .map(cluster -> cluster.connection().notReady())
                    .ifPresent(why -> notReady.put(id, why));
        }
        return notReady;
    }

    private List<String> warnings(Policy policy, Workload workload) {
        return joined(
                SidecarWarnings.of(policy, workload, watch.injectedPods().of(workload)), reports.warnings(workload));
    }

    private List<SidecarBypassCheck> bypasses(Policy policy) {
        return policy.targets().stream()
                .flatMap(workload -> watch.injectedPods().bypasses(workload).stream())
                .toList();
    }

    private void report(
            HasMetadata object, Policy policy, List<PublishResult> targets, PolicyStatus before, PolicyStatus after) {
        Condition accepted =
                Conditions.find(after.getConditions(), PolicyStatuses.ACCEPTED).orElseThrow();
        boolean isNew = Conditions.find(before == null ? null : before.getConditions(), PolicyStatuses.ACCEPTED)
                .filter(condition -> accepted.getReason().equals(condition.getReason()))
                .filter(condition -> accepted.getMessage().equals(condition.getMessage()))
                .isEmpty();
        if (!isNew) {
            return;
        }
        if (!"True".equals(accepted.getStatus())) {
            reporter.rejected(object, policy.id(), accepted.getReason(), accepted.getMessage());
            return;
        }
        targets.stream()
                .flatMap(result -> result.decisions().get(policy.id()).acceptance().warnings().stream())
                .distinct()
                .forEach(warning -> reporter.warned(object, warning));
    }

    /**
     * Whether a policy that was enforced has changed so recently that its instances have yet to report it: one status that
     * says that they have is worth waiting for.
     */
    private static boolean isAboutToBeEnforced(List<PublishResult> targets, PolicyStatus before, PolicyStatus after) {
        return before != null
                && targets.stream().anyMatch(PublishResult::fresh)
                && PolicyStatuses.ENFORCED.equals(reason(before, PolicyStatuses.ENFORCED))
                && "True".equals(status(after, PolicyStatuses.ACCEPTED))
                && PolicyStatuses.NOT_YET_LOADED.equals(reason(after, PolicyStatuses.ENFORCED))
                // Who switches a policy off wants to see at once that it was heard.
                && status(before, PolicyWarnings.SUSPENDED).equals(status(after, PolicyWarnings.SUSPENDED));
    }

    /**
     * Trouble once per reason, since its words change with every attempt of some node; success when it was not so
     * before.
     */
    private void reportEnforced(HasMetadata object, PolicyStatus before, PolicyStatus after) {
        Condition enforced =
                Conditions.find(after.getConditions(), PolicyStatuses.ENFORCED).orElseThrow();
        boolean isNew = Conditions.find(before == null ? null : before.getConditions(), PolicyStatuses.ENFORCED)
                .filter(condition -> enforced.getReason().equals(condition.getReason()))
                .isEmpty();
        if (isNew
                && List.of(
                                PolicyStatuses.CLUSTER_NOT_READY,
                                PolicyStatuses.PUBLISH_REFUSED,
                                PolicyStatuses.INSTANCES_TOO_OLD)
                        .contains(enforced.getReason())) {
            reporter.notEnforced(object, enforced.getReason(), enforced.getMessage());
        }
        if (isNew && PolicyStatuses.ENFORCED.equals(enforced.getReason())) {
            reporter.enforced(object, enforced.getMessage());
        }
    }

    private void reportService(HasMetadata object, PolicyStatus before, PolicyStatus after) {
        Conditions.find(after.getConditions(), GatewayReport.SERVICE_READY)
                .filter(condition -> "False".equals(condition.getStatus())
                        && !GatewayReport.NO_READY_PODS.equals(condition.getReason()))
                .filter(condition ->
                        before == null || !condition.getReason().equals(reason(before, GatewayReport.SERVICE_READY)))
                .ifPresent(condition -> reporter.notEnforced(object, condition.getReason(), condition.getMessage()));
    }

    /** Of a condition that is only there when something is wrong. */
    private void reportNew(String type, HasMetadata object, PolicyStatus before, PolicyStatus after) {
        Optional<String> message = Conditions.find(after.getConditions(), type)
                .filter(condition -> "True".equals(condition.getStatus()))
                .map(Condition::getMessage);
        Optional<String> told = Conditions.find(before == null ? null : before.getConditions(), type)
                .map(Condition::getMessage);
        if (!message.equals(told)) {
            message.ifPresent(text -> reporter.limited(object, type, text));
        }
    }

    private static String reason(PolicyStatus status, String type) {
        return Conditions.find(status.getConditions(), type)
                .map(Condition::getReason)
                .orElse("");
    }

    private static String status(PolicyStatus status, String type) {
        return Conditions.find(status.getConditions(), type)
                .map(Condition::getStatus)
                .orElse("");
    }

    private static PolicyId id(PolicyKind kind, HasMetadata object) {
        return new PolicyId(
                kind, object.getMetadata().getNamespace(), object.getMetadata().getName());
    }
}
