package io.redtier.operator.rediscluster.effectivespec;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.FeatureConditions.MaintenancePending;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.maintenance.Disruption;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.model.AppliedTopology;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.ExternalAccessTls;
import io.redtier.operator.rediscluster.model.Restoration;
import io.redtier.operator.rediscluster.plan.Deferred;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Has changes that disrupt clients wait for the maintenance window: while it is closed, pods keep their template and a Redis
 * Cluster its number of shards. Stateless.
 */
public final class MaintenanceStep {

    private MaintenanceStep() {}

    /**
     * Whether {@code cluster} may be disrupted now, and which changes of its spec wait for that.
     *
     * @param topology the same for the number of nodes
     * @param shards the number of shards that is asked for; empty if it is in force
     */
    public record Maintenance(MaintenanceWindow window, MaintenanceWindow topology, Optional<Deferred> shards) {

        /** Returns the number of shards that is kept until the window opens; empty if no change of it waits. */
        Optional<Integer> keptShards(RedisCluster cluster, Context<RedisCluster> context) {
            return shards.map(waiting ->
                    AppliedTopology.inForce(cluster, context).getSpec().getShards());
        }

        /** What waits, beside steps that were planned already. */
        public List<Deferred> changes(RedisCluster cluster, Context<RedisCluster> context) {
            List<Deferred> all = new ArrayList<>(shards.stream().toList());
            if (!window.allows(Disruption.TLS_SWITCH)
                    && ClusterSpec.servesTls(cluster) != ClusterSpec.wantsTls(cluster)
                    && ExternalAccessTls.of(cluster, ClusterSpec.servesTls(cluster), context)
                            != ExternalAccessTls.KEPT) {
                all.add(new Deferred(
                        "Turn TLS " + (ClusterSpec.wantsTls(cluster) ? "on" : "off"),
                        "clients must change their connection settings"));
            }
            if (!window.allows(Disruption.POD_TEMPLATE)) {
                ClusterPods.owned(cluster, context.getSecondaryResources(StatefulSet.class))
                        .forEach(set -> TemplateRollback.waiting(set)
                                .map(what -> new Deferred(
                                        "Restart the pods of "
                                                + set.getMetadata().getName(),
                                        what))
                                .ifPresent(all::add));
            }
            return all;
        }
    }

    /**
     * Returns what the maintenance window allows now.
     *
     * @param expiry when the first certificate expires that a pod presents; empty without TLS
     */
    static Maintenance resolve(
            RedisCluster cluster, Optional<Instant> expiry, Instant now, Context<RedisCluster> context) {
        MaintenanceWindow scheduled = MaintenanceWindow.of(cluster, now);
        MaintenanceWindow window =
                expiry.map(at -> scheduled.withCertificateExpiry(at, now)).orElse(scheduled);
        // Autoscaling needs its nodes now, and a restore is not complete without its shards.
        MaintenanceWindow topology = AutoscalingStep.decidesNodes(cluster) || Restoration.isSettingUp(cluster)
                ? MaintenanceWindow.ALWAYS
                : window;
        if (topology.allows(Disruption.SHARD_COUNT) || !ClusterSpec.isSharded(cluster)) {
            return new Maintenance(window, topology, Optional.empty());
        }
        int asked = cluster.getSpec().getShards();
        int present = AppliedTopology.inForce(cluster, context).getSpec().getShards();

        return new Maintenance(
                window,
                topology,
                asked == present
                        ? Optional.empty()
                        : Optional.of(new Deferred(
                                "Change " + present + " shards to " + asked, "slots must be migrated between nodes")));
    }

    /** Whether anything waits; empty without a maintenance window. */
    public static Optional<StatusCondition> condition(
            RedisCluster cluster, MaintenanceWindow window, List<Deferred> deferred) {
        if (cluster.getSpec().getMaintenanceWindow() == null) {
            return Optional.empty();
        }
        String next = window.fault().orElseGet(() -> window.opens()
                .map(at -> "the maintenance window opens at " + at.truncatedTo(ChronoUnit.SECONDS))
                .orElse("the maintenance window is open"));
        if (deferred.isEmpty()) {
            return Optional.of(
                    window.fault().isPresent()
                            ? MaintenancePending.WINDOW_INVALID.with(false, next)
                            : MaintenancePending.NOTHING_WAITS.with(next));
        }
        Reason reason = window.fault().isPresent() ? MaintenancePending.WINDOW_INVALID : MaintenancePending.WAITING;
        return Optional.of(reason.with(next + "; postponed: "
                + deferred.stream()
                        .map(step -> step.describe() + " (" + step.reason() + ")")
                        .collect(Listing.names())
                + ". To apply now: kubectl annotate rdc "
                + cluster.getMetadata().getName() + " -n "
                + cluster.getMetadata().getNamespace() + " --overwrite " + MaintenanceWindow.ANNOTATION
                + "=$(date +%s)"));
    }
}
