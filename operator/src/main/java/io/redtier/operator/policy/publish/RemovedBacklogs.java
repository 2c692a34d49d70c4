package io.redtier.operator.policy.publish;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.compiler.moves.MovedEntries;
import io.redtier.compiler.rules.KeyClaim;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.operator.policy.redis.EndpointBackoff;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.status.PolicyReporter;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.policy.watch.TenantAccess;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import io.redtier.runtime.document.Workload;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reports what remains in Redis of the queues and write-behind caches that leave a workload's document. Thread-safe. */
record RemovedBacklogs(
        PolicyWatch watch, KubernetesClient client, RedisDocuments documents, PolicyReporter reporter, Clock clock) {

    /** Outlasts one report, so that an unreachable Redis costs one timeout. */
    private static final Duration PAUSE = Duration.ofMinutes(10);

    /**
     * Counts once, without retries. Call it after the next document is written, so that instances add no more jobs, and before
     * the workload's key prefixes are released, because the operator reads only keys that the namespace owns.
     *
     * @param before null if there was no document
     */
    void report(PolicyDocument before, PolicyDocument next) {
        if (before == null) {
            return;
        }
        Workload workload = before.workload();
        List<PreviousLocation> removed = MovedEntries.removed(before, next, clock.instant()).stream()
                .filter(location -> !isReleased(KeyClaim.ofLocation(location), workload))
                .filter(location ->
                        watch.policies().stream().noneMatch(policy -> continues(policy, location, workload)))
                .toList();
        QueueRedis redis = new QueueRedis(
                workload.namespace(),
                new ClusterEndpoints(watch, client),
                documents,
                new EndpointBackoff(clock, PAUSE, PAUSE));
        for (PreviousLocation location : removed) {
            Optional<Backlogs> backlog = count(redis, MovedEntries.partAt(location, PolicyPart.allOf(before)));
            if (backlog.isEmpty() || backlog.get().pending() + backlog.get().dead() > 0) {
                reporter.backlogLeft(location, backlog.map(Backlogs::described));
            }
        }
    }

    /** A repeated withdrawal can find the deleted ConfigMap in the informer's cache, after the first one has reported. */
    private boolean isReleased(KeyClaim claim, Workload workload) {
        return !watch.keyOwnership().grantedTo(workload).contains(claim)
                && new TenantAccess(watch, workload.namespace()).mayClaim(claim.cluster(), claim.prefix());
    }

    /** Returns whether a policy declares the entry in this location, or finishes its backlog through another workload. */
    private boolean continues(Policy policy, PreviousLocation location, Workload leaving) {
        KeyClaim declared = MovedEntries.declared(location, policy).orElse(null);
        if (declared == null || policy.metadata().deleted()) {
            return false;
        }
        if (location.isAt(declared.cluster().text(), declared.prefix())) {
            String namespace = policy.id().namespace();
            return namespace.equals(leaving.namespace())
                    || new TenantAccess(watch, namespace).mayClaim(declared.cluster(), declared.prefix());
        }
        return declared.policy().equals(location.policy())
                && policy.targets().workloads().stream()
                        .filter(workload -> !workload.equals(leaving))
                        .anyMatch(workload ->
                                watch.keyOwnership().grantedTo(workload).contains(KeyClaim.ofLocation(location)));
    }

    private Optional<Backlogs> count(QueueRedis redis, PolicyPart part) {
        try {
            return Optional.of(Backlogs.read(redis, part, clock.instant())).filter(Backlogs::isComplete);
        } catch (KubernetesClientException endpointUnknown) {
            return Optional.empty();
        }
    }
}
