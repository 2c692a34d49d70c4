package io.redtier.kubectl.status;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.crds.conditions.Reason.Actor;
import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RecoveryStatus;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A RedisCluster at a glance, also as JSON. Immutable; what is not known is null or empty.
 *
 * @param ready whether clients can write now
 * @param shards one without a number, unless the mode is Cluster
 * @param source null unless the RedisCluster follows a source, or is promoted and still names it
 * @param plan what the operator does next
 * @param waiting what it waits for
 * @param lastRecovery the last approval that restored writes under {@code spec.autoRecovery}
 * @param policies the policies that use the RedisCluster
 * @param outdated why the other values may no longer be true; null while an operator keeps them current
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonPropertyOrder("kind")
public record ClusterSummary(
        String namespace,
        String name,
        String mode,
        String phase,
        boolean ready,
        String version,
        List<Shard> shards,
        SourceSummary source,
        List<Planned> plan,
        List<Waiting> waiting,
        RecoveryStatus lastRecovery,
        List<PolicyState> policies,
        String outdated)
        implements StatusEntry {

    /**
     * A primary and its replicas.
     *
     * @param slots those of the primary
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Shard(Integer number, String slots, List<Node> nodes) {}

    /**
     * One Redis.
     *
     * @param lagBytes behind its primary; null if nobody knows
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Node(String pod, String role, boolean ready, Long lagBytes, String version) {}

    /** One step. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Planned(String step, String reason) {}

    /** @param cluster as the API server has it */
    public static ClusterSummary of(JsonNode cluster) {
        RedisClusterStatus status = StatusReader.read(cluster, RedisClusterStatus.class);
        return new ClusterSummary(
                cluster.at("/metadata/namespace").asText(),
                cluster.at("/metadata/name").asText(),
                cluster.at("/spec/mode").asText(null),
                text(status.getPhase()),
                Ready.TYPE.isTrueIn(status.getConditions()),
                status.getVersion(),
                shards(Optional.ofNullable(status.getNodes()).orElse(List.of())),
                cluster.path("spec").has("source") && status.getSource() != null
                        ? SourceSummary.of(status.getSource())
                        : null,
                Optional.ofNullable(status.getPlan()).orElse(List.of()).stream()
                        .filter(step -> !Boolean.TRUE.equals(step.getDeferred())) // a condition tells of those
                        .map(step -> new Planned(step.getStep(), step.getReason()))
                        .toList(),
                status.getConditions() == null ? List.of(unseen()) : Waiting.of(status),
                status.getLastRecovery(),
                List.of(),
                null);
    }

    /** Returns the last reported values, without the claim that the RedisCluster is ready. */
    public ClusterSummary asOutdated(String why) {
        return new ClusterSummary(
                namespace,
                name,
                mode,
                null,
                false,
                version,
                shards,
                source,
                plan,
                waiting,
                lastRecovery,
                policies,
                why);
    }

    ClusterSummary with(List<Waiting> warnings, List<PolicyState> users) {
        List<Waiting> all = Stream.concat(waiting.stream(), warnings.stream()).toList();
        return new ClusterSummary(
                namespace, name, mode, phase, ready, version, shards, source, plan, all, lastRecovery, users, outdated);
    }

    /** Returns the kind, which distinguishes a RedisCluster from a policy in the output. */
    @JsonProperty
    public String kind() {
        return "RedisCluster";
    }

    /** Returns whether a policy, or one of its entries, references this RedisCluster. */
    boolean isUsedBy(JsonNode policy) {
        String ownNamespace = policy.at("/metadata/namespace").asText();
        return policy.path("spec").findValues("clusterRef").stream()
                .anyMatch(ref -> ref.path("kind").asText(kind()).equals(kind())
                        && ref.path("namespace").asText(ownNamespace).equals(namespace)
                        && ref.path("name").asText().equals(name));
    }

    /**
     * Returns whether clients can write or the copy of a source is on course, no action is needed, and no policy is
     * rejected.
     */
    @JsonIgnore
    @Override
    public boolean isWell() {
        return outdated == null
                && (ready || isOnCourse())
                && policies.stream().allMatch(PolicyState::isWell)
                && waiting.stream()
                        .noneMatch(one -> one.on().equals(Waiting.PERSON)
                                || !one.approvals().isEmpty());
    }

    @JsonIgnore
    boolean isOnCourse() {
        return source != null && source.isOnCourse();
    }

    private static Waiting unseen() {
        return new Waiting(
                Actor.OPERATOR.text(),
                Ready.NOT_OBSERVED.name(),
                "the operator has not reconciled this RedisCluster yet; check that it"
                        + " is running with: kubectl get lease redtier-operator -A",
                List.of());
    }

    private static String text(Object word) {
        return word == null ? null : word.toString();
    }

    /** Those without a place last. */
    private static List<Shard> shards(List<NodeStatus> nodes) {
        Map<Integer, List<NodeStatus>> byShard = new TreeMap<>(Comparator.nullsLast(Comparator.naturalOrder()));
        nodes.forEach(node -> byShard.computeIfAbsent(node.getShard(), number -> new ArrayList<>())
                .add(node));
        return byShard.entrySet().stream()
                .map(shard -> new Shard(
                        shard.getKey(),
                        shard.getValue().stream()
                                .map(NodeStatus::getSlots)
                                .filter(slots -> slots != null && !slots.isEmpty())
                                .findFirst()
                                .orElse(null),
                        shard.getValue().stream()
                                .sorted(Comparator.comparing((NodeStatus node) -> node.getRole() != NodeRole.Primary)
                                        .thenComparing(NodeStatus::getPod))
                                .map(ClusterSummary::node)
                                .toList()))
                .toList();
    }

    private static Node node(NodeStatus node) {
        return new Node(
                node.getPod(),
                text(node.getRole()),
                Boolean.TRUE.equals(node.getReady()),
                node.getLagBytes(),
                node.getVersion());
    }
}
