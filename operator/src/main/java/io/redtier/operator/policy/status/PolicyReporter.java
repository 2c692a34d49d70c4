package io.redtier.operator.policy.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.compiler.requests.QueueRequest;
import io.redtier.compiler.requests.QuotaRequest;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.crds.conditions.ConditionCatalog;
import io.redtier.crds.conditions.ConditionType;
import io.redtier.crds.conditions.EventReason;
import io.redtier.crds.conditions.EventReasons.PolicyEvent;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.conditions.PolicyConditions.Enforced;
import io.redtier.crds.conditions.PolicyConditions.NotIntercepted;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.StatusCondition.Truth;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.operator.policy.model.ClusterConnection;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.policy.watch.UserSecrets.OrphanedUser;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.EventRecorder;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import io.redtier.runtime.document.Workload;
import io.redtier.runtime.mask.Masks;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Reports what became of policies: Events for each, metrics for all. */
@ApplicationScoped
public class PolicyReporter {

    private static final Logger LOG = Logger.getLogger(PolicyReporter.class);

    private final EventRecorder events;
    private final MeterRegistry metrics;
    private final PolicyWatch watch;

    public PolicyReporter(EventRecorder events, MeterRegistry metrics, PolicyWatch watch) {
        this.events = events;
        this.metrics = metrics;
        this.watch = watch;
    }

    /**
     * A document has a new generation.
     *
     * @param policies those with a part in it
     * @param before the document before; null if there was none
     * @param clusters those that it names
     * @param problems why it is not on some of them yet
     * @param took from the decision to the last write
     */
    public void published(
            PolicyDocument document,
            Collection<Policy> policies,
            PolicyDocument before,
            Set<ClusterId> clusters,
            Map<ClusterId, String> problems,
            Duration took) {
        metrics.counter("redtier.policy.documents.published").increment();
        metrics.timer("redtier.policy.publish").record(took);
        String reached = names(clusters, problems, false);
        String missing = names(clusters, problems, true);
        String message = "generation " + document.generation() + " (revision " + document.revision() + ") for "
                + PublishedNames.text(document.workload()) + " is in ConfigMap "
                + PublishedNames.configMap(document.workload())
                + (reached.isEmpty() ? "" : " and on " + reached)
                + (missing.isEmpty() ? "" : "; " + missing + " will receive it once it is reachable");
        concerned(document, policies, before)
                .forEach(policy -> normal(policy.id(), PolicyEvent.POLICY_PUBLISHED, message));
    }

    /**
     * Those whose part has changed; all of them if it was something else, such as a document that others had put there.
     */
    private static Collection<Policy> concerned(
            PolicyDocument document, Collection<Policy> policies, PolicyDocument before) {
        if (before == null) {
            return policies;
        }
        Collection<Policy> changed = policies.stream()
                .filter(policy -> !PolicyPart.of(policy.id(), document).equals(PolicyPart.of(policy.id(), before)))
                .toList();
        return changed.isEmpty() ? policies : changed;
    }

    /** Records the Events for a change of a policy's conditions. {@code before} may be null. */
    public void changed(
            HasMetadata object, PolicyId id, List<String> warnings, List<Condition> before, List<Condition> after) {
        List<Condition> newReasons = Conditions.withNewReason(withoutCreation(before), withoutCreation(after));
        for (Condition condition : after) {
            ConditionType type =
                    ConditionCatalog.POLICY.type(condition.getType()).orElseThrow();
            String message = condition.getMessage();
            boolean newMessage = !type.findIn(before).map(Condition::getMessage).equals(Optional.of(message));
            if (type == Accepted.TYPE && (newMessage || newReasons.contains(condition))) {
                acceptance(object, id, condition, warnings);
            } else if (type.bad() == Truth.TRUE) {
                // The message of a warning lists the affected entries, so each change is news.
                if (newMessage && !type.isInformational() && type.isTrueIn(after)) {
                    events.record(object, type.asEvent(), message);
                }
            } else if (newReasons.contains(condition)) {
                type.reason(condition.getReason())
                        .flatMap(Reason::event)
                        .ifPresent(reason -> events.record(object, reason, message));
            }
        }
    }

    /** Waiting for a new Redis is no fault, so the Warning is kept for a problem that follows. */
    private static List<Condition> withoutCreation(List<Condition> conditions) {
        return Stream.ofNullable(conditions)
                .flatMap(List::stream)
                .filter(one -> !Enforced.CLUSTER_NOT_READY.matches(one)
                        || !ClusterConnection.reportsCreation(one.getMessage()))
                .toList();
    }

    private void acceptance(HasMetadata policy, PolicyId id, Condition accepted, List<String> warnings) {
        String reason = accepted.getReason();
        if (Accepted.ACCEPTED.matches(accepted)) {
            warnings.forEach(warning -> events.record(policy, PolicyEvent.UNSAFE_EVICTION, warning));
        } else if (Accepted.WAITING_FOR_PROMOTION.matches(accepted)) {
            events.record(policy, PolicyEvent.WAITING_FOR_PROMOTION, accepted.getMessage());
        } else {
            metrics.counter("redtier.policy.rejections", "kind", id.kind().text(), "reason", reason)
                    .increment();
            boolean conflict = Accepted.CONFLICTED.matches(accepted);
            events.record(
                    policy,
                    conflict ? PolicyEvent.POLICY_CONFLICT : PolicyEvent.POLICY_REJECTED,
                    (conflict ? "" : "(" + reason + ") ") + accepted.getMessage());
        }
    }

    /** A pod is evicted since it was started without its sidecar. */
    public void evicted(Workload workload, String pod) {
        String message = "evicted pod " + pod + " of " + PublishedNames.text(workload)
                + ", which started without its sidecar; the replacement pod will get one";
        List<Policy> policies = watch.policiesOf(workload);
        policies.forEach(policy -> normal(policy.id(), PolicyEvent.POD_EVICTED, message));
        if (policies.isEmpty()) {
            LOG.info(message);
        }
    }

    /** Evicting does not help. */
    public void notInjectedAgain(Workload workload) {
        String message = "a pod of " + PublishedNames.text(workload)
                + " that replaced an evicted pod has no sidecar either, so evictions pause for an hour; check"
                + " for another webhook that removes the sidecar, or a firewall that blocks the chart's"
                + " injection.port";
        LOG.warn(message);
        watch.policiesOf(workload).forEach(policy -> {
            HasMetadata object = watch.object(policy.id());
            if (object != null) {
                events.record(object, NotIntercepted.TYPE.asEvent(), message);
            }
        });
    }

    /** Instances have something to end on a RedisCluster that their policies have left. */
    public void userStays(OrphanedUser user, Instant most) {
        String message = "instances of " + PublishedNames.text(user.workload()) + " are still finishing work on "
                + user.cluster().described()
                + "; their Redis user there is kept until they finish, at the latest until "
                + most.truncatedTo(ChronoUnit.SECONDS);
        policies(user).forEach(policy -> normal(policy.id(), PolicyEvent.FORMER_REDIS_IN_USE, message));
    }

    /** A user is taken away although something may need it. */
    public void userTaken(OrphanedUser user, Duration after) {
        String message = "the Redis user of " + PublishedNames.text(user.workload()) + " was removed from "
                + user.cluster().described() + " after " + after.toSeconds()
                + " s, although some instances may still need it";
        LOG.warn(message);
        policies(user).forEach(policy -> {
            HasMetadata object = watch.object(policy.id());
            if (object != null) {
                events.record(
                        object,
                        PolicyEvent.FORMER_REDIS_LEFT,
                        message + ". Jobs and changes pending there are processed once a policy with the same"
                                + " keyPrefix references that Redis again");
            }
        });
    }

    /** Records that a previous location has unfinished work after the minimum grace period. */
    public void locationInUse(PreviousLocation location, Duration maximum) {
        Instant until = Instant.ofEpochMilli(location.move().startedAt()).plus(maximum);
        normal(
                policyOf(location),
                PolicyEvent.FORMER_REDIS_IN_USE,
                described(location) + " has unfinished work, and stays reserved at the latest until "
                        + until.truncatedTo(ChronoUnit.SECONDS));
    }

    /** Records that instances stop using a previous location in which jobs or changes may remain. */
    public void locationLeft(PreviousLocation location, String reason) {
        if (location.open() && location.kind() != PreviousLocation.Kind.Lock) {
            normal(
                    policyOf(location),
                    PolicyEvent.FORMER_REDIS_LEFT,
                    "work of " + location.name() + " may remain under " + described(location) + ": " + reason
                            + "; to process it, reference that location again");
        }
    }

    /**
     * Records what a removed queue or write-behind cache leaves in Redis, also if its policy is deleted.
     *
     * @param counts empty if Redis could not be read
     */
    public void backlogLeft(PreviousLocation location, Optional<String> counts) {
        PolicyId id = policyOf(location);
        HasMetadata policy = watch.object(id);
        if (policy == null) {
            policy = new CachePolicy();
            policy.setMetadata(new ObjectMetaBuilder()
                    .withNamespace(id.namespace())
                    .withName(id.name())
                    .build());
        }
        boolean queue = location.kind() == PreviousLocation.Kind.Queue;
        String where = " under the key prefix " + location.keyPrefix() + " on "
                + ClusterId.parse(location.cluster()).described();
        events.record(
                policy,
                PolicyEvent.BACKLOG_LEFT_BEHIND,
                (queue ? "the queue " : "the write-behind cache ") + location.name() + " of " + id.text()
                        + " was removed"
                        + counts.map(text -> " and leaves " + text + where + ". To get them back")
                                .orElse(", and the operator could not count what it leaves" + where
                                        + ", because that Redis is deleted, unreachable or denies access. To get back"
                                        + " what remains")
                        + ", declare spec." + (queue ? "queues." : "caches.") + location.name()
                        + (queue ? "" : " with strategy WriteBehind")
                        + " in a CachePolicy with that keyPrefix and clusterRef");
    }

    private static String described(PreviousLocation location) {
        return "the previous key prefix " + location.keyPrefix() + " on "
                + ClusterId.parse(location.cluster()).described();
    }

    private static PolicyId policyOf(PreviousLocation location) {
        String[] parts = location.policy().split("/", 2);
        return new PolicyId(PolicyKind.CACHE, parts[0], parts[1]);
    }

    /** Those whose data was where a user is about to go. */
    private List<Policy> policies(OrphanedUser user) {
        return watch.policiesOf(user.workload()).stream()
                .filter(policy -> policy.id().kind() == PolicyKind.CACHE
                        && user.removal().moved().contains(policy.id().source()))
                .toList();
    }

    /** Records a purge and its cause. */
    public void purged(HasMetadata policy, List<String> caches, String cause) {
        events.record(policy, PolicyEvent.CACHES_EMPTIED, "purged " + Listing.names(caches) + ", " + cause);
    }

    /** Records that the operator has evicted values that may have been the only copy. */
    public void putValuesEvicted(HasMetadata policy, String cache) {
        events.record(
                policy,
                PolicyEvent.PUT_VALUES_EVICTED,
                "the operator evicted values of the cache " + cache + ", which has puts and no loads; if these values"
                        + " exist nowhere else, as sessions do, set spec.caches." + cache + ".onlyCopy: true");
    }

    /** Records a reset. The subject is named only if the policy allows subjects in its status. */
    public void quotaReset(HasMetadata object, Policy policy, QuotaRequest request) {
        LimitEntry limit = policy.part().limits().get(request.limit());
        String subject = policy.options().topKeys() && limit != null
                ? Masks.subject(limit.key(), request.subject())
                : "a subject";
        events.record(
                object,
                PolicyEvent.QUOTA_RESET,
                "reset the usage of " + subject + " in the limit " + request.limit() + ", as requested by "
                        + QuotaRequest.ANNOTATION);
    }

    /** Records a finished request to retry or discard dead letters. The Event names no job. */
    public void deadLettersChanged(PolicyId policy, QueueRequest request, long count) {
        boolean retried = request.action().retries();
        if (count > 0) {
            normal(
                    policy,
                    retried ? PolicyEvent.DEAD_LETTERS_RETRIED : PolicyEvent.DEAD_LETTERS_DISCARDED,
                    (retried ? "retried " : "discarded ") + count + (count == 1 ? " dead letter" : " dead letters")
                            + " of the queue " + request.queue() + ", as requested by " + QueueRequest.ANNOTATION);
        }
    }

    /** Records that workers have deleted dead letters. */
    public void deadLettersDeleted(PolicyId policy, String queue) {
        normal(
                policy,
                PolicyEvent.DEAD_LETTERS_DELETED,
                "the queue " + queue
                        + " exceeded maxDeadLetters, so its oldest dead letters were deleted; retry or discard the"
                        + " dead letters with kubectl redtier queue, or raise maxDeadLetters");
    }

    /** A policy is deleted although the API server refuses the document without it. */
    public void notRemoved(HasMetadata policy, Workload workload, Duration after, String words) {
        events.record(
                policy,
                Enforced.PUBLISH_REFUSED.asEvent(),
                "gave up after " + after.toSeconds() + " s: the policy is still in the policy document of "
                        + PublishedNames.text(workload) + ", because the API server rejects the change: " + words);
    }

    /** A policy that is being deleted is out of the document of a workload. */
    public void removed(HasMetadata policy, Workload workload, boolean last) {
        if (last && watch.serviceObjects().isServing(workload)) {
            events.record(
                    policy,
                    PolicyEvent.WORKLOAD_POLICY_REMOVED,
                    "the rate limit service has no policy left, and allows all requests; when no gateway calls it any"
                            + " more, remove it with kubectl delete service " + RateLimitService.NAME);
            return;
        }
        events.record(
                policy,
                PolicyEvent.WORKLOAD_POLICY_REMOVED,
                last
                        ? "removed the last policy of " + PublishedNames.text(workload)
                                + ": its ConfigMap is deleted, its Secret is deleted with its last Redis user,"
                                + " and instances are notified that no policy is in effect"
                        : "removed the policy from the policy document of " + PublishedNames.text(workload));
    }

    /** A policy is deleted although Redis still has the document. */
    public void gaveUp(HasMetadata policy, String key, Duration after, Map<ClusterId, String> problems) {
        events.record(
                policy,
                PolicyEvent.REDIS_KEY_LEFT,
                "gave up after " + after.toSeconds() + " s: the ConfigMap is deleted, but the key "
                        + key + " remains on "
                        + problems.entrySet().stream()
                                .map(problem -> problem.getKey().described() + " (" + problem.getValue() + ")")
                                .collect(Listing.names())
                        + "; running instances keep using that policy document until they restart");
    }

    private void normal(PolicyId id, EventReason reason, String message) {
        HasMetadata object = watch.object(id);
        if (object != null) {
            events.record(object, reason, message);
        }
    }

    private static String names(Set<ClusterId> clusters, Map<ClusterId, String> problems, boolean failed) {
        return clusters.stream()
                .filter(cluster -> problems.containsKey(cluster) == failed)
                .map(ClusterId::described)
                .collect(Listing.names());
    }
}
