package io.redtier.operator.migration.follow;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.crds.UseConsent;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.MigrationConditions.SourceCompatible;
import io.redtier.crds.conditions.MigrationConditions.SourceFollowing;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.externalredis.ManagedServers;
import io.redtier.operator.migration.Migration;
import io.redtier.operator.migration.SourceCheck;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ApprovalOffers;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Decides whether a copy may start, without querying the source in every reconciliation. Thread-safe. */
final class SourceChecks {

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);
    private static final Duration AFTER_SUCCESS = Duration.ofSeconds(30);

    private final Migration migration;
    private final Clock clock;
    private final Slot<Checked> checks;

    private record Checked(List<Object> inputs, Instant validUntil, SourceCheck result) {}

    SourceChecks(ClusterMemory memory, Migration migration, Clock clock) {
        this.checks = memory.slot();
        this.migration = migration;
        this.clock = clock;
    }

    /**
     * Returns the ExternalRedis that {@code spec.source} names.
     *
     * @throws FollowException if it does not exist, or lacks the opt-in label
     */
    static ExternalRedis external(RedisCluster cluster, KubernetesClient client) {
        String namespace = cluster.getMetadata().getNamespace();
        String name = cluster.getSpec().getSource().getExternalRedis();
        ExternalRedis external = client.resources(ExternalRedis.class)
                .inNamespace(namespace)
                .withName(name)
                .get();
        if (external == null) {
            throw new FollowException(
                    SourceFollowing.SOURCE_MISSING,
                    "spec.source.externalRedis: there is no ExternalRedis " + name + " in namespace " + namespace
                            + "; create it with the label " + UseConsent.LABEL + "=" + UseConsent.ALLOWED);
        }
        if (!UseConsent.isGiven(external)) {
            throw new FollowException(
                    SourceFollowing.SOURCE_NOT_ALLOWED,
                    "a copy reads all keys of the ExternalRedis, so it needs the opt-in label: "
                            + UseConsent.command("externalredis", name, namespace));
        }
        ManagedServers.denial(external).ifPresent(why -> {
            throw new FollowException(SourceFollowing.SOURCE_NOT_ALLOWED, "ExternalRedis " + name + ": " + why);
        });
        return external;
    }

    /** Returns the result of the checks. They are repeated when it is old, or when a spec or a Redis node changes. */
    SourceCheck check(
            RedisCluster cluster, ExternalRedis external, List<NodeView> nodes, ClusterCredentials credentials) {
        List<Object> inputs = List.of(
                cluster.getMetadata().getGeneration(),
                external.getMetadata().getUid(),
                external.getMetadata().getGeneration(),
                nodes.stream().filter(NodeView::isUp).map(NodeView::uid).toList());
        String uid = cluster.getMetadata().getUid();
        Checked last = checks.get(uid);
        if (last == null || !last.inputs().equals(inputs) || !last.validUntil().isAfter(clock.instant())) {
            SourceCheck result = migration.check(cluster, external, nodes, credentials);
            last = new Checked(inputs, clock.instant().plus(result.passed() ? AFTER_SUCCESS : AFTER_FAILURE), result);
            checks.put(uid, last);
        }
        return last.result();
    }

    /**
     * Returns why the Redis nodes cannot take a copy yet. Their volumes may hold the data of an earlier RedisCluster.
     *
     * @param outdated whether Redis pods are still to be replaced, for example by another version
     */
    static Optional<StatusCondition> targetProblem(RedisCluster cluster, List<NodeView> nodes, boolean outdated) {
        if (outdated || nodes.isEmpty() || !nodes.stream().allMatch(NodeView::isUp)) {
            return Optional.of(SourceCompatible.WAITING_FOR_PODS.with(
                    "waiting for all Redis pods of this RedisCluster to run; see the condition ConfigurationApplied"));
        }
        String holders = nodes.stream()
                .filter(node -> node.data().keys() > 0)
                .map(NodeView::pod)
                .collect(Listing.names());
        ApprovalRequest erase = new ApprovalRequest(
                ApprovalKind.OverwriteTarget,
                ApprovalRequest.idOf("overwrite " + cluster.getMetadata().getUid()),
                "erase them",
                "all keys on " + holders);
        if (holders.isEmpty() || erase.isTaken(ClusterSpec.approved(cluster))) {
            return Optional.empty();
        }
        StatusCondition finding = SourceCompatible.TARGET_NOT_EMPTY.with("the copy would erase the keys on " + holders
                + ". To keep them, delete the RedisCluster and create it" + " without spec.source");
        return Optional.of(ApprovalOffers.condition(finding, cluster, erase));
    }
}
