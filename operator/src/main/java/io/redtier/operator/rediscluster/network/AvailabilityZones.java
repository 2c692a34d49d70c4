package io.redtier.operator.rediscluster.network;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Chooses Valkey's {@code availability-zone}, by which clients such as Valkey GLIDE find nearby replicas. Pure. */
public final class AvailabilityZones {

    public static final String DIRECTIVE = "availability-zone";

    private AvailabilityZones() {}

    /**
     * Returns the directives of each pod with its zone added. A value in {@code spec.config} takes precedence.
     *
     * @param byPod the other directives that differ between pods, by pod name
     * @param observed returns the directives of a pod's server, which lack {@link #DIRECTIVE} if it does not support it
     * @param zones returns the zone of a pod, or an empty string
     */
    public static Map<String, Map<String, String>> addTo(
            Map<String, Map<String, String>> byPod,
            RedisCluster cluster,
            Collection<Pod> pods,
            Function<String, Optional<Map<String, String>>> observed,
            Function<Pod, String> zones) {
        if (ClusterSpec.config(cluster).containsKey(DIRECTIVE)) {
            return byPod;
        }
        Map<String, Map<String, String>> all = new HashMap<>(byPod);
        for (Pod pod : pods) {
            String name = pod.getMetadata().getName();
            boolean supported = observed.apply(name).orElse(Map.of()).containsKey(DIRECTIVE);
            String zone = supported ? zones.apply(pod) : "";
            if (!zone.isEmpty()) {
                Map<String, String> directives = new HashMap<>(byPod.getOrDefault(name, Map.of()));
                directives.put(DIRECTIVE, zone);
                all.put(name, directives);
            }
        }
        return all;
    }
}
