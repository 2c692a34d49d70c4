package io.redtier.operator.rediscluster.effectivespec;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterSpec;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.operator.rediscluster.effectivespec.MaintenanceStep.Maintenance;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import java.time.Instant;
import java.util.Optional;

/**
 * The fields in which the spec of one reconciliation may differ from the spec that the user wrote. An empty value leaves the
 * user's value in effect. Immutable.
 *
 * @param requestedVersion the user's version; empty if the spec names an image
 * @param version the version of an automatic minor upgrade
 * @param shards the number of shards that autoscaling chose, or that a closed maintenance window keeps
 * @param replicas the number of replicas that autoscaling chose
 * @param holdsReplicas whether the first replicas have to wait
 */
public record EffectiveSpec(
        Optional<String> requestedVersion,
        Optional<String> version,
        Optional<Integer> shards,
        Optional<Integer> replicas,
        boolean holdsReplicas,
        Maintenance maintenance) {

    /**
     * Computes the effective spec without changing {@code cluster}.
     *
     * @param certificateExpiry when the first certificate that a pod presents expires; empty without TLS
     */
    public static EffectiveSpec resolve(
            RedisCluster cluster, Optional<Instant> certificateExpiry, Instant now, Context<RedisCluster> context) {
        Maintenance maintenance = MaintenanceStep.resolve(cluster, certificateExpiry, now, context);
        return new EffectiveSpec(
                Optional.ofNullable(cluster.getSpec().getVersion()),
                MinorUpgradeStep.version(cluster),
                AutoscalingStep.shards(cluster, context).or(() -> maintenance.keptShards(cluster, context)),
                AutoscalingStep.replicas(cluster, context),
                false,
                maintenance);
    }

    /** Returns the same values with no replicas, while the first replicas have to wait. */
    public EffectiveSpec withoutReplicas() {
        return new EffectiveSpec(requestedVersion, version, shards, Optional.of(0), true, maintenance);
    }

    public MaintenanceWindow window() {
        return maintenance.window();
    }

    /** Returns a copy of {@code written} with these values, or {@code written} itself if it already has them. */
    public RedisClusterSpec override(RedisClusterSpec written) {
        if (!holdsReplicas
                && version.stream().allMatch(value -> value.equals(written.getVersion()))
                && shards.stream().allMatch(value -> value.equals(written.getShards()))
                && replicas.stream().allMatch(value -> value.equals(written.getReplicas()))) {
            return written;
        }
        RedisClusterSpec effective = Serialization.clone(written);
        version.ifPresent(effective::setVersion);
        shards.ifPresent(effective::setShards);
        replicas.ifPresent(effective::setReplicas);
        if (holdsReplicas && effective.getConfig() != null) {
            // The primary would reject all writes while it waits.
            effective.getConfig().remove(RedisConf.REPLICAS_TO_WRITE);
        }
        return effective;
    }
}
