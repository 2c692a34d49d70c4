package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.UpdateStatus;
import java.util.Map;
import java.util.Optional;

/**
 * A copy of {@code status.update} in an annotation of the ConfigMap. A restored RedisCluster has no status, and would return
 * to a version that may be unable to read its volumes. Pure.
 */
public final class UpgradeRecord {

    private static final String ANNOTATION = "redtier.io/automatic-upgrade";

    private UpgradeRecord() {}

    /** Returns the annotation; empty without an automatic upgrade. */
    public static Map<String, String> annotations(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getUpdate)
                .map(update -> Map.of(ANNOTATION, Serialization.asJson(update)))
                .orElse(Map.of());
    }

    public static Optional<UpdateStatus> read(ConfigMap map) {
        return Optional.ofNullable(map.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(ANNOTATION))
                .map(json -> Serialization.unmarshal(json, UpdateStatus.class));
    }
}
