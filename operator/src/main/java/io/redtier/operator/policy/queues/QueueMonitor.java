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
import io.redtier.operator.policy.publish.ClusterEndpoints;
import io.redtier.operator.policy.redis.EndpointBackoff;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.status.PolicyReporter;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.InstanceReport;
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
    private final Clock clock;
    private final Map<PolicyId, Observed> observed = new ConcurrentHashMap<>();

    private record Observed(Backlogs backlogs, BacklogMetrics metrics) {}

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
        PolicyPart part = published(policy, targets);
        QueueRedis redis = new QueueRedis(endpoints, documents, backoff);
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
        Backlogs backlogs = read(redis, policy.id(), part, answer != null && !answer.equals(last.getQueueRequest()));
        List<InstanceReport> instances = targets.stream()
                .flatMap(target -> target.instances().reports().stream())
                .toList();
        status.setQueues(BacklogStatuses.queues(backlogs, instances, last.getQueues()));
        status.setWriteBehind(BacklogStatuses.writeBehind(backlogs, last.getWriteBehind()));
        BacklogStatuses.overflowing(last.getQueues(), status.getQueues())
                .forEach(queue -> reporter.deadLettersDeleted(policy.id(), queue));
        boolean continues = answer != null && answer.getRequest() != null && answer.getCompletionTime() == null;
        Duration due = Duration.between(clock.instant(), backlogs.readAt().plus(interval))
                .plusMillis(1);
        return Optional.of((continues && answer.getError() == null) || due.isNegative() ? BETWEEN_STEPS : due);
    }

    /** Returns the queues and write-behind caches that are in effect. */
    private static PolicyPart published(Policy policy, Collection<PublishResult> targets) {
        Map<String, QueueEntry> queues = new HashMap<>();
        Map<String, CacheEntry> caches = new HashMap<>();
        for (PublishResult target : targets) {
            Resolution.Decision decision = target.decisions().get(policy.id());
            if (decision != null
                    && decision.inForce() != Resolution.InForce.NOTHING
                    && target.document().isPresent()) {
                PolicyPart part = PolicyPart.of(policy.id(), target.document().get());
                queues.putAll(part.queues());
                caches.putAll(part.caches());
            }
        }
        caches.values().removeIf(cache -> cache.strategy() != CacheEntry.Strategy.WriteBehind);
        return new PolicyPart(caches, Map.of(), queues, Map.of());
    }

    /** Reads Redis once in each interval, so that other reconciliations add no writes of the status. */
    private Backlogs read(QueueRedis redis, PolicyId id, PolicyPart part, boolean changed) {
        Observed known = observed.get(id);
        Instant now = clock.instant();
        if (!changed
                && known != null
                && known.backlogs().part().equals(part)
                && now.isBefore(known.backlogs().readAt().plus(interval))) {
            return known.backlogs();
        }
        Backlogs backlogs = Backlogs.read(redis, part, now);
        observed.compute(id, (same, present) -> {
            BacklogMetrics metrics = present == null ? new BacklogMetrics(registry, id) : present.metrics();
            metrics.update(backlogs);
            return new Observed(backlogs, metrics);
        });
        if (watch.object(id) == null) {
            // The policy was deleted during the read.
            forget(id);
        }
        return backlogs;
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
