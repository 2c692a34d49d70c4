package io.redtier.operator.rediscluster.sizing;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redtier.crds.conditions.FeatureConditions.VolumeAtRisk;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.PersistenceSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.Amounts;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.NodeMemoryLimit;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;

/** The condition VolumeAtRisk, which exists only while the volumes are too small for {@code maxmemory}. Pure. */
public final class VolumeCondition {

    private VolumeCondition() {}

    public static Optional<StatusCondition> of(RedisCluster cluster, Collection<PersistentVolumeClaim> claims) {
        if (!ClusterSpec.isPersistent(cluster)) {
            return Optional.empty();
        }
        PersistenceSpec persistence = cluster.getSpec().getPersistence();
        // Redis writes the new file next to the old one, and an append-only file doubles before that.
        int copies = persistence.getMode() == PersistenceMode.AppendOnly ? 3 : 2;
        long needed = copies * NodeMemoryLimit.of(cluster).orElse(0L);
        // A volume may be larger than requested.
        long provided = claims.stream()
                .filter(claim -> claim.getStatus() != null)
                .map(claim -> claim.getStatus().getCapacity().get("storage"))
                .filter(Objects::nonNull)
                .mapToLong(size -> Quantity.getAmountInBytes(size).longValue())
                .min()
                .orElse(0);
        if (Math.max(provided, Quantity.getAmountInBytes(persistence.getSize()).longValue()) >= needed) {
            return Optional.empty();
        }
        long rounded = (((needed - 1) >> 20) + 1) << 20;
        return Optional.of(VolumeAtRisk.VOLUME_TOO_SMALL.with("The volumes hold less than " + copies
                + " times maxmemory, and Redis rejects writes if one fills up. Set spec.persistence.size to "
                + Amounts.format(Amounts.MEMORY, BigDecimal.valueOf(rounded)) + " or more"));
    }
}
