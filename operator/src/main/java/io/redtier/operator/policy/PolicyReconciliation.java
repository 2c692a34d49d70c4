package io.redtier.operator.policy;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.compiler.requests.PurgeRequest;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.conditions.PolicyConditions.Enforced;
import io.redtier.crds.conditions.PolicyConditions.Suspended;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.publish.CachePurge;
import io.redtier.operator.policy.publish.RecoveryPurge;
import io.redtier.operator.policy.publish.SuspendedCaches;
import io.redtier.operator.policy.status.PolicyReporter;
import io.redtier.operator.policy.usage.PolicyUsage;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.status.Conditions;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reconciles policies of both kinds. Thread-safe. */
@ApplicationScoped
public class PolicyReconciliation {

    private final PolicyWatch watch;
    private final PolicyPublication publication;
    private final PolicyReporter reporter;
    private final CachePurge emptying;
    private final RecoveryPurge recoveryPurge;
    private final RedisQueries queries;
    private final SuspendedCaches suspended;
    private final PolicyUsage usage;
    private final Clock clock;

    PolicyReconciliation(
            PolicyWatch watch,
            PolicyPublication publication,
            PolicyReporter reporter,
            CachePurge emptying,
            RedisQueries queries,
            SuspendedCaches suspended,
            PolicyUsage usage,
            Clock clock) {
        this.watch = watch;
        this.publication = publication;
        this.reporter = reporter;
        this.emptying = emptying;
        this.recoveryPurge = new RecoveryPurge(watch, emptying, clock);
        this.queries = queries;
        this.suspended = suspended;
        this.usage = usage;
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
                || policy.metadata().deleted()
                || !policy.metadata().uid().equals(object.getMetadata().getUid())
                || policy.metadata().generation() < object.getMetadata().getGeneration()) {
            // The watch is a moment behind; when it hears of the change it asks for another look.
            return new Outcome(Optional.empty(), Optional.empty());
        }
        List<PublishResult> publishResults = publication.publish(policy);
        if (!policy.equals(watch.policy(policy.id()))) {
            // Changed or deleted meanwhile: they may be without it. The watch asks for another look.
            return new Outcome(Optional.empty(), Optional.empty());
        }
        List<PublishResult> targets = publication.targets(policy, publishResults);
        PolicyStatus status = publication.status(policy, targets, before, clock.instant());
        CachePurge.Outcome emptied = emptying.emptyIfRequested(policy, targets, before);
        RecoveryPurge.Outcome recovered = recoveryPurge.run(policy, targets, before);
        recovered
                .purged()
                .forEach((cluster, caches) ->
                        reporter.purged(object, caches, "after the recovery of " + cluster.described()));
        show(emptied, recovered, policy, before, status);
        Optional<Duration> again = Stream.concat(
                        Stream.of(emptied.again(), recovered.again(), publication.crdCheck(policy)),
                        publishResults.stream().map(result -> result.recheck().after()))
                .flatMap(Optional::stream)
                .min(Duration::compareTo);
        if (!emptied.isNew() && recovered.purged().isEmpty() && isAboutToBeEnforced(targets, before, status)) {
            return new Outcome(Optional.empty(), again);
        }
        if (!suspended.settle(policy, targets, before, status)) {
            return new Outcome(Optional.empty(), Optional.of(CachePurge.RETRY));
        }
        Optional<Duration> next = Stream.of(again, queries.addTo(status, object, policy, targets, before))
                .flatMap(Optional::stream)
                .min(Duration::compareTo);
        List<String> warnings = targets.stream()
                .flatMap(result -> Stream.ofNullable(result.decisions().get(policy.id())))
                .flatMap(decision -> decision.acceptance().warnings().stream())
                .distinct()
                .toList();
        reporter.changed(
                object, policy.id(), warnings, before == null ? null : before.getConditions(), status.getConditions());
        usage.evictedPuts(policy, targets).forEach(cache -> reporter.putValuesEvicted(object, cache));
        if (emptied.isNew()) {
            reporter.purged(
                    object,
                    emptied.emptied().getCaches(),
                    "as requested by " + PurgeRequest.ANNOTATION + "="
                            + emptied.emptied().getRequest());
        }
        return new Outcome(status.equals(before) ? Optional.empty() : Optional.of(status), next);
    }

    private void show(
            CachePurge.Outcome emptied,
            RecoveryPurge.Outcome recovered,
            Policy policy,
            PolicyStatus before,
            PolicyStatus status) {
        status.setEmptied(emptied.emptied());
        status.setRecoveryPurges(recovered.records());
        status.setUsage(usage.status(policy, before));
        List<StatusCondition> more = Stream.of(
                        emptied.trouble().or(recovered::trouble),
                        SuspendedCaches.resuming(policy, before, status),
                        publication.undeclaredQueues(policy),
                        usage.condition(policy))
                .flatMap(Optional::stream)
                .toList();
        status.setConditions(joined(
                status.getConditions(),
                Conditions.merge(
                        before == null ? null : before.getConditions(),
                        more,
                        policy.metadata().generation(),
                        clock.instant())));
    }

    /** Either may be null, as a status has what is empty. */
    private static <T> List<T> joined(List<T> some, List<T> more) {
        return some == null || more == null
                ? Optional.ofNullable(some).orElse(more)
                : Stream.concat(some.stream(), more.stream()).toList();
    }

    /**
     * Whether a policy that was enforced has changed so recently that its instances have yet to report it: one status that
     * says that they have is worth waiting for.
     */
    private static boolean isAboutToBeEnforced(List<PublishResult> targets, PolicyStatus before, PolicyStatus after) {
        return before != null
                && targets.stream().anyMatch(result -> result.recheck().fresh())
                && Enforced.TYPE.isTrueIn(before.getConditions())
                && Accepted.TYPE.isTrueIn(after.getConditions())
                && after.getConditions().stream().anyMatch(Enforced.NOT_YET_LOADED::matches)
                // Who switches a policy off wants to see at once that it was heard.
                && Suspended.TYPE
                        .findIn(before.getConditions())
                        .map(Condition::getStatus)
                        .equals(Suspended.TYPE.findIn(after.getConditions()).map(Condition::getStatus));
    }

    private static PolicyId id(PolicyKind kind, HasMetadata object) {
        return new PolicyId(
                kind, object.getMetadata().getNamespace(), object.getMetadata().getName());
    }
}
