package io.redtier.operator.policy.status;

import io.redtier.compiler.injection.InjectedPod;
import io.redtier.compiler.injection.SidecarBypassCheck;
import io.redtier.compiler.rules.Acceptance;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.compiler.rules.Resolution.Decision;
import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.conditions.PolicyConditions.Enforced;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.policy.InstancesStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.PublishedDocument;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.model.ServiceHealth;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.GitOpsConditions;
import io.redtier.runtime.document.Workload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds the status of a policy. Pure. */
public final class PolicyStatuses {

    private PolicyStatuses() {}

    /**
     * The status to write.
     *
     * @param policy about which
     * @param publishResults for its targets, in their order
     * @param notReady why RedisClusters that it names are not ready although they took the document
     * @param bypasses the ways on which requests get past it
     * @param service the rate limit service of its namespace
     * @param before the status as it is; may be null
     * @param now the time, for conditions that change
     */
    public static PolicyStatus of(
            Policy policy,
            List<PublishResult> publishResults,
            Map<ClusterId, String> notReady,
            List<SidecarBypassCheck> bypasses,
            ServiceHealth service,
            PolicyStatus before,
            Instant now) {
        Map<PublishResult, Decision> decisions = new LinkedHashMap<>();
        publishResults.forEach(result -> {
            Decision decision = result.decisions().get(policy.id());
            if (decision != null) {
                decisions.put(result, decision);
            }
        });
        Map<PublishResult, EffectiveSince> since = since(policy, decisions, before, now);
        List<PublishedDocument> documents = documents(since);
        PolicyStatus status = new PolicyStatus();
        status.setObservedGeneration(policy.metadata().generation());
        status.setDocuments(documents);
        status.setRevision(documents.isEmpty() ? null : documents.get(0).getRevision());
        if (!documents.isEmpty()) {
            status.setInstances(PrefixOnlyStatus.appliesTo(policy, since.keySet()) ? null : instances(since));
            RecentActivity.show(policy, List.copyOf(decisions.keySet()), before, status, now);
        }
        PrinterColumns.addTo(status, policy);
        Optional<GatewayReport> gateway = GatewayReport.of(policy, since.keySet(), service);
        StatusCondition enforced = enforced(policy, decisions, since, notReady);
        List<StatusCondition> conditions = new ArrayList<>(List.of(
                accepted(policy, decisions),
                gateway.map(report -> report.enforced(enforced)).orElse(enforced)));
        gateway.ifPresent(report -> {
            status.setGateway(report.status());
            conditions.addAll(report.conditions(before));
        });
        if (!documents.isEmpty()) {
            notIntercepted(bypasses).ifPresent(conditions::add);
            WithheldResponses.condition(policy, decisions.keySet(), before).ifPresent(conditions::add);
            UncachedValues.condition(policy, decisions.keySet()).ifPresent(conditions::add);
        }
        conditions.addAll(PolicyWarnings.of(policy, since.keySet()));
        GitOpsConditions.ofPolicy(conditions).ifPresent(conditions::add);
        status.setConditions(Conditions.merge(
                before == null ? null : before.getConditions(),
                conditions,
                policy.metadata().generation(),
                now));
        return status;
    }

    /** There while it holds, and gone when it does not. */
    private static Optional<StatusCondition> notIntercepted(List<SidecarBypassCheck> bypasses) {
        return bypasses.isEmpty()
                ? Optional.empty()
                : Optional.of(bypasses.get(0)
                        .reason()
                        .with(bypasses.stream().map(SidecarBypassCheck::message).collect(Listing.clauses())));
    }

    private static StatusCondition accepted(Policy policy, Map<PublishResult, Decision> decisions) {
        if (decisions.isEmpty()) {
            return policy.validation().condition();
        }
        List<Acceptance.Problem> problems = decisions.values().stream()
                .flatMap(decision -> decision.acceptance().problems().stream())
                .toList();
        if (!problems.isEmpty()) {
            Acceptance combined = Acceptance.rejected(problems);
            // The condition Enforced says whether an earlier version is still in effect.
            return combined.reason().with(combined.message());
        }
        Acceptance acceptance = decisions.values().iterator().next().acceptance();
        String warnings = decisions.values().stream()
                .flatMap(decision -> decision.acceptance().warnings().stream())
                .distinct()
                .collect(Listing.clauses());
        String notes = acceptance.recommendations().stream()
                .map(text -> "; note: " + text)
                .collect(Collectors.joining());
        return Accepted.ACCEPTED.with(
                acceptance.message() + (warnings.isEmpty() ? "" : "; warning: " + warnings) + notes);
    }

    private static String refusal(Map.Entry<PublishResult, Decision> entry, String words) {
        return "not published for " + PublishedNames.text(entry.getKey().workload()) + ": " + words
                + (entry.getValue().inForce() == InForce.NOTHING
                        ? " (some published objects have yet to be removed)"
                        : " (the previous version stays in effect)");
    }

    private static StatusCondition enforced(
            Policy policy,
            Map<PublishResult, Decision> decisions,
            Map<PublishResult, EffectiveSince> since,
            Map<ClusterId, String> notReady) {
        boolean nothing = decisions.values().stream().allMatch(decision -> decision.inForce() == InForce.NOTHING);
        if (!decisions.isEmpty()
                && decisions.values().stream()
                        .allMatch(decision -> decision.acceptance().reason() == Accepted.WAITING_FOR_PROMOTION)) {
            return Enforced.WAITING_FOR_PROMOTION.with(
                    (nothing ? "this policy is not in effect" : "an earlier version of this policy is in effect")
                            + " until the RedisCluster is promoted; see the Accepted condition");
        }
        if (nothing) {
            return Enforced.NOT_ACCEPTED.with("this policy is not in effect; see the Accepted condition");
        }
        String refusals = decisions.entrySet().stream()
                .flatMap(entry -> entry.getKey().refusal().stream().map(words -> refusal(entry, words)))
                .collect(Listing.clauses());
        if (!refusals.isEmpty()) {
            return Enforced.PUBLISH_REFUSED.with(
                    refusals + ". Fix the cause of the rejection; the operator retries automatically");
        }
        Map<ClusterId, String> problems = new TreeMap<>(notReady);
        decisions.keySet().forEach(result -> problems.putAll(result.problems()));
        problems.keySet().retainAll(policy.clusters());
        if (!problems.isEmpty()) {
            return Enforced.CLUSTER_NOT_READY.with(
                    RejectedWrites.consequence(policy.part().limits().values(), problems)
                            + problems.entrySet().stream()
                                    .map(problem -> problem.getKey().described() + ": " + problem.getValue())
                                    .collect(Listing.clauses()));
        }
        String earlier = decisions.entrySet().stream()
                .filter(entry -> entry.getValue().inForce() == InForce.EARLIER)
                .map(entry -> PublishedNames.text(entry.getKey().workload()))
                .collect(Listing.names());
        if (!earlier.isEmpty()) {
            return Enforced.NOT_ACCEPTED.with("an earlier version of this policy is in effect for " + earlier
                    + "; see the Accepted condition for why this version is not");
        }
        String nowhere = decisions.entrySet().stream()
                .filter(entry -> entry.getValue().inForce() == InForce.NOTHING)
                .map(entry -> PublishedNames.text(entry.getKey().workload()))
                .collect(Listing.names());
        if (!nowhere.isEmpty()) {
            return Enforced.NOT_ACCEPTED.with(
                    "this policy is not in effect for " + nowhere + "; see the Accepted condition");
        }
        if (decisions.values().stream()
                .anyMatch(decision -> !decision.acceptance().isAccepted())) {
            return Enforced.NOT_ACCEPTED.with(
                    "this policy is in effect only for the routes in status.gateway.routes; see the Accepted condition");
        }
        if (PrefixOnlyStatus.appliesTo(policy, since.keySet())) {
            return PrefixOnlyStatus.enforced(policy, since.keySet());
        }
        return OutdatedInstances.condition(since.keySet()).orElseGet(() -> reported(since));
    }

    private static StatusCondition reported(Map<PublishResult, EffectiveSince> publishResults) {
        Map<String, EnforcementProgress> silent = new TreeMap<>();
        Map<String, EnforcementProgress> incomplete = new TreeMap<>();
        Map<String, EnforcementProgress> complete = new TreeMap<>();
        publishResults.forEach((result, since) -> {
            if (result.instances().scaledToZero()) {
                return;
            }
            EnforcementProgress progress = effect(result, since);
            boolean betweenRuns =
                    progress.total() == 0 && result.workload().kind().equals(InjectedPod.CRON_JOB);
            (progress.isComplete() || betweenRuns ? complete : progress.total() == 0 ? silent : incomplete)
                    .put(PublishedNames.text(result.workload()) + " (revision " + since.revision() + ")", progress);
        });
        if (!incomplete.isEmpty()) {
            return Enforced.NOT_YET_LOADED.with(incomplete.entrySet().stream()
                    .map(entry -> entry.getValue().loaded() + " of "
                            + entry.getValue().total() + " instances of " + entry.getKey()
                            + " have loaded the policy: "
                            + String.join("; ", entry.getValue().lagging()))
                    .collect(Listing.clauses()));
        }
        if (!silent.isEmpty()) {
            return Enforced.NOT_REPORTED.with("no instance of " + Listing.names(silent.keySet())
                    + " is reporting. A pod needs the sidecar, which the label redtier.io/inject: \"true\" in its"
                    + " template adds, or the Redtier library with the policy document. It must also reach its Redis");
        }
        if (complete.isEmpty() && !publishResults.isEmpty()) {
            return Enforced.SCALED_TO_ZERO.with(
                    "all workloads of this policy are scaled to zero; the policy is published for their next pods");
        }
        return Enforced.ENFORCED.with(complete.entrySet().stream()
                        .map(entry -> coverage(entry.getValue().total()) + " of " + entry.getKey())
                        .collect(Listing.names())
                + ignoredPods(publishResults.keySet()));
    }

    private static String coverage(int instances) {
        return switch (instances) {
            case 0 -> "published for the next run";
            case 1 -> "in effect in the only instance";
            default -> "in effect in all " + instances + " instances";
        };
    }

    private static String ignoredPods(Collection<PublishResult> results) {
        List<String> pods = results.stream()
                .flatMap(result -> result.instances().ignored().stream())
                .toList();
        return pods.isEmpty()
                ? ""
                : "; ready pods without a report are not counted: "
                        + Listing.names(pods)
                        + ". If they use Redtier, check their access to Redis";
    }

    private static EnforcementProgress effect(PublishResult result, EffectiveSince since) {
        return EnforcementProgress.of(result.document().orElseThrow(), since.generation(), result.instances());
    }

    private static InstancesStatus instances(Map<PublishResult, EffectiveSince> publishResults) {
        int loaded = 0;
        int total = 0;
        for (Map.Entry<PublishResult, EffectiveSince> entry : publishResults.entrySet()) {
            EnforcementProgress progress = effect(entry.getKey(), entry.getValue());
            loaded += progress.loaded();
            total += progress.total();
        }
        InstancesStatus status = new InstancesStatus();
        status.setLoaded(loaded);
        status.setTotal(total);
        status.setSummary(loaded + "/" + total);
        return status;
    }

    /** Of those publications that have a document with something of the policy. */
    private static Map<PublishResult, EffectiveSince> since(
            Policy policy, Map<PublishResult, Decision> decisions, PolicyStatus before, Instant now) {
        Map<PublishResult, EffectiveSince> since = new LinkedHashMap<>();
        decisions.forEach((result, decision) -> result.document()
                .filter(document -> decision.inForce() != InForce.NOTHING)
                .ifPresent(document -> since.put(
                        result,
                        EffectiveSince.of(
                                policy,
                                decision,
                                document,
                                result.unchangedSince().getOrDefault(policy.id(), 0L),
                                before,
                                now))));
        return since;
    }

    private static List<PublishedDocument> documents(Map<PublishResult, EffectiveSince> since) {
        return since.entrySet().stream()
                .map(entry -> document(entry.getKey().workload(), entry.getValue()))
                .sorted(Comparator.comparing(PublishedDocument::getName).thenComparing(PublishedDocument::getKind))
                .toList();
    }

    private static PublishedDocument document(Workload workload, EffectiveSince since) {
        PublishedDocument published = new PublishedDocument();
        published.setKind(workload.kind());
        published.setName(workload.name());
        published.setConfigMap(PublishedNames.configMap(workload));
        published.setBindingSecret(PublishedNames.bindingSecret(workload));
        published.setRevision(since.revision());
        published.setGeneration(since.generation());
        published.setSince(since.time());
        return published;
    }
}
