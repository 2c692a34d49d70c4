package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.crds.rediscluster.ClusterModeSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.migration.model.Following;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** The consequences of {@code spec.cluster.announceHostnames}. Pure. */
public final class AnnouncedHostnames {

    public static final String HOSTNAME = "cluster-announce-hostname";
    public static final String ENDPOINT_TYPE = "cluster-preferred-endpoint-type";

    /** CoreDNS and the JVM each cache an address for 30 s. */
    private static final Duration DNS_CACHES = Duration.ofSeconds(60);

    private AnnouncedHostnames() {}

    public static boolean areRequested(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().getCluster())
                .map(ClusterModeSpec::getAnnounceHostnames)
                .orElse(false);
    }

    /** Returns whether the names apply now. The placeholders for the shards of a source have no names. */
    public static boolean areOn(RedisCluster cluster) {
        return areRequested(cluster) && !Following.hasCopy(cluster);
    }

    /** Returns what follows the pod's name in its host name. */
    public static String domain(RedisCluster cluster) {
        return ClusterNames.host(cluster, ClusterNames.nodesService(cluster));
    }

    /**
     * Returns the directives of each pod with the next step of the change added. A Redis node that prefers host names
     * announces "?" for a peer without one, so the names are set first and removed last.
     *
     * @param observed the directives of the pods that answered
     * @param knowsAllNames whether a pod has learned the host names of all its peers
     */
    public static Map<String, Map<String, String>> addTo(
            Map<String, Map<String, String>> byPod,
            RedisCluster cluster,
            Map<String, Map<String, String>> observed,
            Predicate<String> knowsAllNames) {
        boolean inUse = observed.values().stream().anyMatch(has -> "hostname".equals(has.get(ENDPOINT_TYPE)));
        Map<String, Map<String, String>> all = new HashMap<>(byPod);
        observed.forEach((pod, has) -> {
            if (!ClusterSpec.isSharded(cluster) || !has.containsKey(HOSTNAME)) {
                return;
            }
            Map<String, String> directives = new HashMap<>(byPod.getOrDefault(pod, Map.of()));
            if (areOn(cluster)) {
                directives.put(HOSTNAME, pod + "." + domain(cluster));
                if (knowsAllNames.test(pod)) {
                    directives.put(ENDPOINT_TYPE, "hostname");
                }
            } else {
                directives.put(ENDPOINT_TYPE, "ip");
                if (!inUse) {
                    directives.put(HOSTNAME, "");
                }
            }
            all.put(pod, directives);
        });
        return all;
    }

    /** Returns whether a Redis node with these directives has a host name, but still prefers addresses. */
    public static boolean isHalfApplied(Map<String, String> directives) {
        return !directives.getOrDefault(HOSTNAME, "").isEmpty() && !"hostname".equals(directives.get(ENDPOINT_TYPE));
    }

    /** Returns whether a Redis node with these directives announces what the spec requests. */
    public static boolean isApplied(RedisCluster cluster, Map<String, String> directives) {
        return areOn(cluster)
                ? "hostname".equals(directives.get(ENDPOINT_TYPE))
                : directives.getOrDefault(HOSTNAME, "").isEmpty();
    }

    /** Returns whether clients may still resolve the name of this pod to the address of its predecessor. */
    public static boolean mayBeCached(Pod pod, Instant now) {
        return pod.getStatus().getContainerStatuses().stream()
                .filter(container -> Objects.equals(container.getRestartCount(), 0))
                .map(ContainerStatus::getState)
                .filter(Objects::nonNull)
                .map(ContainerState::getRunning)
                .filter(running -> running != null && running.getStartedAt() != null)
                .anyMatch(running ->
                        Instant.parse(running.getStartedAt()).plus(DNS_CACHES).isAfter(now));
    }
}
