package io.redtier.operator.policy.queues;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.compiler.rules.Resolution;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.QueueRequestStatus;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.publish.Backlogs;
import io.redtier.operator.policy.publish.ClusterEndpoints;
import io.redtier.operator.policy.publish.QueueRedis;
import io.redtier.operator.policy.redis.EndpointBackoff;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.status.PolicyReporter;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import io.redtier.runtime.document.QueueEntry;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Supplies the status, the metrics and the Events of a CachePolicy's queues and write-behind caches. Thread-safe. */
@ApplicationScoped
public class QueueMonitor {
    private static final Duration BETWEEN_STEPS = Duration.ofMillis(500);

    private final PolicyWatch watch;
    private final ClusterEndpoints endpoints;
    private final RedisDocuments documents;
    private final EndpointBackoff backoff;
    private final PolicyReporter reporter;
    private final MeterRegistry registry;
    private final Duration interval;
    private final Duration moveGraceMax;
    private final Clock clock;
    private final Map<PolicyId, Observed> observed = new ConcurrentHashMap<>();

    private record Observed(Backlogs backlogs, PreviousBacklogs previous, BacklogMetrics metrics) {}

    public QueueMonitor(
            PolicyWatch watch,
            KubernetesClient client,
            RedisDocuments documents,
            PolicyReporter reporter,
            MeterRegistry registry,
            PolicySettings settings,
            Clock clock) {
        this.watch = watch;
        this.endpoints = new ClusterEndpoints(watch, client);
        this.documents = documents;
        this.backoff = new EndpointBackoff(clock, settings.retryFirst(), settings.backlogEvery());
        this.reporter = reporter;
        this.registry = registry;
        this.interval = settings.backlogEvery();
        this.moveGraceMax = settings.moveGraceMax();
        this.clock = clock;
    }

    /**
     * Fills in a status, and carries out the next step of the policy's request.
     *
     * @param before may be null
     * @return when to call again
     */
    public Optional<Duration> addTo(
            PolicyStatus status, Policy policy, Collection<PublishResult> targets, PolicyStatus before) {
        PolicyStatus last = before == null ? new PolicyStatus() : before;
        List<PreviousLocation> listed = PreviousBacklogs.listed(policy.id(), targets);
        PolicyPart part = published(policy, targets, listed);
        QueueRedis redis = new QueueRedis(policy.id().namespace(), endpoints, documents, backoff);
        QueueRequestStatus answer = new QueueRequests(redis, clock)
                .answer(
                        policy,
                        part.queues(),
                        last.getQueueRequest(),
                        (request, count) -> reporter.deadLettersChanged(policy.id(), request, count));
        status.setQueueRequest(answer);
        if (part.isEmpty()) {
            forget(policy.id());
            return Optional.empty();
        }
        Observed seen =
                read(redis, policy.id(), part, listed, answer != null && !answer.equals(last.getQueueRequest()));
        Backlogs backlogs = seen.backlogs();
        status.setQueues(BacklogStatuses.queues(backlogs, last.getQueues()));
        status.setWriteBehind(BacklogStatuses.writeBehind(backlogs, last.getWriteBehind()));
        seen.previous().showIn(status, moveGraceMax);
        BacklogStatuses.overflowing(last.getQueues(), status.getQueues())
                .forEach(queue -> reporter.deadLettersDeleted(policy.id(), queue));
        boolean continues = answer != null && answer.getRequest() != null && answer.getCompletionTime() == null;
        Duration due = Duration.between(clock.instant(), backlogs.readAt().plus(interval))
                .plusMillis(1);
        return Optional.of((continues && answer.getError() == null) || due.isNegative() ? BETWEEN_STEPS : due);
    }

    /** Returns the queues and write-behind caches that are in effect. */
    private static PolicyPart published(
            Policy policy, Collection<PublishResult> targets, List<PreviousLocation> listed) {
        Map<String, QueueEntry> queues = new HashMap<>();
        Map<String, CacheEntry> caches = new HashMap<>();
        for (PublishResult target : targets) {
            if (isInEffect(policy.id(), target)) {
                PolicyPart part = PolicyPart.of(policy.id(), target.document().get());
                queues.putAll(part.queues());
                caches.putAll(part.caches());
            }
        }
        caches.entrySet()
                .removeIf(cache -> cache.getValue().strategy() != CacheEntry.Strategy.WriteBehind
                        && listed.stream()
                                .noneMatch(location -> location.kind() == PreviousLocation.Kind.WriteBehind
                                        && location.name().equals(cache.getKey())));
        return new PolicyPart(caches, Map.of(), queues, Map.of());
    }

    static boolean isInEffect(PolicyId policy, PublishResult target) {
        Resolution.Decision decision = target.decisions().get(policy);
        return decision != null
                && decision.inForce() != Resolution.InForce.NOTHING
                && target.document().isPresent();
    }

    /** Reads Redis once in each interval, so that other reconciliations add no writes of the status. */
    private Observed read(
            QueueRedis redis, PolicyId id, PolicyPart part, List<PreviousLocation> listed, boolean changed) {
        Observed known = observed.get(id);
        Instant now = clock.instant();
        if (!changed
                && known != null
                && known.backlogs().part().equals(part)
                && known.previous().locations().keySet().equals(Set.copyOf(listed))
                && now.isBefore(known.backlogs().readAt().plus(interval))) {
            return known;
        }
        PreviousBacklogs previous = PreviousBacklogs.read(redis, listed, part, now);
        Backlogs backlogs = previous.addTo(Backlogs.read(redis, part, now));
        Observed seen = observed.compute(id, (same, present) -> {
            BacklogMetrics metrics = present == null ? new BacklogMetrics(registry, id) : present.metrics();
            metrics.update(backlogs);
            return new Observed(backlogs, previous, metrics);
        });
        if (watch.object(id) == null) {
            // The policy was deleted during the read.
            forget(id);
        }
        return seen;
    }

    /** Removes the metrics of a policy. */
    public void forget(PolicyId id) {
        observed.computeIfPresent(id, (same, present) -> {
            present.metrics().clear();
            return null;
        });
    }

    /** Removes all metrics, because another operator may become the leader. */
    public void clear() {
        observed.keySet().forEach(this::forget);
    }
}
