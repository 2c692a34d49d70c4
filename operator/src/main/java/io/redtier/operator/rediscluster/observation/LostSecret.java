package io.redtier.operator.rediscluster.observation;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.BlockingError;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A generated Secret whose content only running pods still have. Pure.
 *
 * @param pod a pod that has the entries as files in {@code directory}
 * @param exists whether the Secret has been created again, but has not been adopted
 */
record LostSecret(String name, String type, Pod pod, String directory, List<String> keys, boolean exists) {

    /** Returns the error with both remedies; empty if no Secret is lost. */
    static Optional<BlockingError> error(RedisCluster cluster, List<LostSecret> lost) {
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new BlockingError(
                ConfigurationApplied.SECRETS_LOST,
                "generated Secrets that running pods still use were deleted: "
                        + lost.stream().map(LostSecret::name).collect(Collectors.joining(", "))
                        + ". New ones would lock out the operator and all apps. To keep the data, restore the Secrets"
                        + " from a backup or from a pod. "
                        + lost.stream()
                                .map(secret -> "For " + secret.name + ", run: (" + secret.command(cluster) + "). ")
                                .collect(Collectors.joining())
                        + "To get new Secrets instead, and lose all data that is not on volumes, run: (kubectl delete pods -n "
                        + cluster.getMetadata().getNamespace() + " -l '" + Labels.CLUSTER + "="
                        + cluster.getMetadata().getName() + "," + Labels.COMPONENT + " in (redis,sentinel)')"
                        + ". Until then, no pod can start"));
    }

    /** The command creates nothing unless it has read every file. The labels make the RedisCluster adopt the Secret. */
    private String command(RedisCluster cluster) {
        String namespace = " -n " + cluster.getMetadata().getNamespace();
        String label = "kubectl label --overwrite secret " + name + namespace
                + Labels.of(cluster.getMetadata().getName(), Labels.REDIS).entrySet().stream()
                        .map(entry -> " " + entry.getKey() + "=" + entry.getValue())
                        .collect(Collectors.joining());
        if (exists) {
            return label;
        }
        return "d=$(mktemp -d) && trap 'rm -r \"$d\"' EXIT && for f in " + String.join(" ", keys)
                + "; do kubectl exec " + pod.getMetadata().getName() + namespace + " -c "
                + pod.getMetadata().getLabels().get(Labels.COMPONENT) + " -- cat " + directory
                + "/$f >\"$d/$f\" || exit; done && kubectl create secret generic " + name + namespace + " --type "
                + type
                + " --from-file \"$d\" && " + label;
    }
}
