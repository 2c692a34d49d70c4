package io.redtier.kubectl.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.Names;
import io.redtier.kubectl.kube.PluginFailure;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The pod in which the client runs. Pure.
 *
 * @param role what the server in the pod is expected to be
 */
public record CliTarget(String pod, Role role) {

    /** The roles that the client's script tells apart. */
    public enum Role {
        PRIMARY,
        ANY,
        SENTINEL
    }

    /**
     * Returns the primary that the status names.
     *
     * @param shard null selects the first shard whose primary is ready
     */
    public static CliTarget primary(JsonNode cluster, Integer shard) {
        String name = Kubectl.name(cluster);
        if (shard != null) {
            checkShard(cluster, shard);
        }
        if (mode(cluster).equals("Standalone")) {
            return new CliTarget(name + "-0", Role.ANY);
        }
        // The primary of a copy replicates from its source.
        boolean promoted = cluster.at("/status/source").has("promotedAt");
        Role role = cluster.path("spec").has("source") && !promoted ? Role.ANY : Role.PRIMARY;
        Optional<String> current =
                Optional.ofNullable(cluster.at("/status/currentPrimary").textValue());
        return (isSharded(cluster) ? Optional.<String>empty() : current)
                .or(() -> firstPrimary(cluster, shard))
                .map(pod -> new CliTarget(pod, role))
                .orElseThrow(() -> new PluginFailure(
                        ExitCode.NOT_WELL,
                        (shard == null ? "" : "shard " + shard + " of ") + "RedisCluster " + name
                                + " has no primary; choose a pod with --pod, or see: " + statusCommand(cluster)));
    }

    /** Returns the Redis pod or sentinel pod of this name. */
    public static CliTarget named(JsonNode cluster, List<JsonNode> pods, String name) {
        return pods.stream()
                .filter(pod -> Kubectl.name(pod).equals(name))
                .findFirst()
                .map(pod -> new CliTarget(name, isSentinel(pod) ? Role.SENTINEL : Role.ANY))
                .orElseThrow(() -> Names.unknown(
                        "pod '" + name + "' in RedisCluster " + Kubectl.name(cluster),
                        name,
                        pods.stream().map(Kubectl::name).toList()));
    }

    /** Returns a running sentinel, preferably one that is ready. */
    public static CliTarget sentinel(JsonNode cluster, List<JsonNode> pods) {
        requireMode(cluster, "Sentinel", "--sentinel");
        return pods.stream()
                .filter(pod ->
                        isSentinel(pod) && pod.at("/status/phase").asText().equals("Running"))
                .min(Comparator.comparing(pod -> !isReady(pod)))
                .map(pod -> new CliTarget(Kubectl.name(pod), Role.SENTINEL))
                .orElseThrow(() ->
                        new PluginFailure(ExitCode.NOT_WELL, "no sentinel is running; see: " + statusCommand(cluster)));
    }

    /** Returns whether a RedisCluster is in Cluster mode. */
    public static boolean isSharded(JsonNode cluster) {
        return mode(cluster).equals("Cluster");
    }

    private static Optional<String> firstPrimary(JsonNode cluster, Integer shard) {
        return cluster.at("/status/nodes")
                .valueStream()
                .filter(node -> node.path("role").asText().equals("Primary"))
                .filter(node -> shard == null || node.path("shard").asInt(-1) == shard)
                .min(Comparator.comparing((JsonNode node) -> !node.path("ready").asBoolean())
                        .thenComparingInt(node -> node.path("shard").asInt(Integer.MAX_VALUE)))
                .map(node -> node.path("pod").asText());
    }

    private static void checkShard(JsonNode cluster, int shard) {
        requireMode(cluster, "Cluster", "--shard");
        int last = cluster.at("/status/nodes").findValues("shard").stream()
                .mapToInt(JsonNode::asInt)
                .max()
                .orElse(cluster.at("/spec/shards").asInt() - 1);
        if (shard < 0 || shard > last) {
            throw new PluginFailure(ExitCode.USAGE, "--shard " + shard + " is out of range; use 0 to " + last);
        }
    }

    private static void requireMode(JsonNode cluster, String mode, String option) {
        if (!mode(cluster).equals(mode)) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "RedisCluster " + Kubectl.name(cluster) + " is not in " + mode + " mode; omit " + option);
        }
    }

    private static String mode(JsonNode cluster) {
        return cluster.at("/spec/mode").asText();
    }

    private static boolean isSentinel(JsonNode pod) {
        return pod.at("/metadata/labels").path("redtier.io/component").asText().equals("sentinel");
    }

    private static boolean isReady(JsonNode pod) {
        return pod.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals("Ready"))
                .anyMatch(condition -> condition.path("status").asText().equals("True"));
    }

    private static String statusCommand(JsonNode cluster) {
        return "kubectl redtier status " + Kubectl.name(cluster) + " -n " + Kubectl.namespace(cluster);
    }
}
