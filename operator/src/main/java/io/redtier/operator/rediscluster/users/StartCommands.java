package io.redtier.operator.rediscluster.users;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterSpec;
import io.redtier.crds.rediscluster.Server;
import io.redtier.operator.Labels;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.acl.WorkloadCommands;
import io.redtier.operator.rediscluster.config.ModuleList;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which of the commands that not every server has the users of workloads have from the start of a node. A line with one
 * that it does not know keeps it from starting; what is missing there the operator adds as soon as the node answers.
 * Pure.
 */
final class StartCommands {

    private StartCommands() {}

    /**
     * Those that all nodes have.
     *
     * @param pods of the RedisCluster
     * @param memory what nodes have told; nothing after a restart of the operator
     * @param before the lines with which nodes are started so far
     */
    static Set<String> of(Collection<Pod> pods, AclCache memory, String before) {
        // Its version may lack what the previous one had.
        return pods.stream().anyMatch(pod -> endsBeforeItAnswers(pod, memory))
                ? Set.of()
                : memory.commandsOfAll().orElseGet(() -> Stream.concat(
                                WorkloadCommands.notEverywhereIn(before).stream(),
                                ClientUser.optionalCommandsIn(before).stream())
                        .collect(Collectors.toSet()));
    }

    /** Returns whether a Redis pod will be replaced by one with another server or other modules, which may lack a command. */
    static boolean isServerChanging(RedisCluster cluster, Collection<Pod> pods) {
        RedisClusterSpec spec = cluster.getSpec();
        return pods.stream()
                .filter(pod -> Labels.REDIS.equals(pod.getMetadata().getLabels().get(Labels.COMPONENT)))
                .flatMap(pod -> pod.getSpec().getContainers().stream())
                .filter(container -> Labels.REDIS.equals(container.getName()))
                .anyMatch(container -> !hasImage(container.getImage(), spec)
                        || !ModuleList.of(cluster)
                                .equals(container.getEnv().stream()
                                        .filter(variable -> ModuleList.VARIABLE.equals(variable.getName()))
                                        .findFirst()
                                        .map(EnvVar::getValue)));
    }

    private static boolean hasImage(String image, RedisClusterSpec spec) {
        return spec.getImage() != null
                ? image.endsWith(spec.getImage())
                : image.endsWith(":" + spec.getVersion())
                        && image.contains("valkey") == (spec.getServer() == Server.Valkey);
    }

    private static boolean endsBeforeItAnswers(Pod pod, AclCache memory) {
        return memory.commands(pod.getMetadata().getUid()).isEmpty()
                && Optional.ofNullable(pod.getStatus().getContainerStatuses()).stream()
                        .flatMap(Collection::stream)
                        .anyMatch(container -> Labels.REDIS.equals(container.getName())
                                && !Boolean.TRUE.equals(container.getReady())
                                && Optional.ofNullable(container.getRestartCount())
                                                .orElse(0)
                                        > 0);
    }
}
