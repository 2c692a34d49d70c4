package io.redtier.kubectl.explain;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.ClusterKind;
import io.redtier.crds.conditions.ConditionCatalog;
import io.redtier.crds.conditions.ConditionType;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.conditions.PolicyConditions.Enforced;
import io.redtier.crds.conditions.StatusCondition.Truth;
import io.redtier.crds.policy.CacheStatus;
import io.redtier.crds.policy.GatewayStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.kubectl.status.StatusReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A policy at a glance, also as JSON. Immutable.
 *
 * @param redisCluster namespace and name
 * @param workloads that it names, such as Deployment/catalog
 * @param gateway the address of the rate limit service, and the routes for which the policy is in effect
 * @param instances that run it, such as 2/2
 * @param entries its caches or limits, with what they did in the last minute
 * @param conditions what the operator says of it
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PolicySummary(
        String kind,
        String namespace,
        String name,
        String redisCluster,
        List<String> workloads,
        GatewayStatus gateway,
        String instances,
        List<Entry> entries,
        List<State> conditions) {

    private static final List<String> REQUIRED = List.of(Accepted.TYPE.name(), Enforced.TYPE.name());

    /** A cache, a limit or a paused queue. */
    public record Entry(String name, String activity) {}

    /**
     * A condition.
     *
     * @param good whether all is well with it
     */
    public record State(String type, String reason, String message, boolean good) {}

    /** Whether all instances run it as it is now. */
    @JsonIgnore
    public boolean isInForce() {
        return conditions.stream()
                        .filter(state -> state.good() && REQUIRED.contains(state.type()))
                        .count()
                == REQUIRED.size();
    }

    /** @param policy of either kind, as the API server has it */
    public static PolicySummary of(JsonNode policy) {
        PolicyStatus status = StatusReader.read(policy, PolicyStatus.class);
        String namespace = policy.at("/metadata/namespace").asText();
        JsonNode cluster = policy.at("/spec/clusterRef");
        List<String> workloads = new ArrayList<>();
        policy.at("/spec/targetRefs")
                .forEach(target -> workloads.add(
                        target.path("kind").asText() + "/" + target.path("name").asText()
                                + (target.has("sectionName")
                                        ? "/" + target.get("sectionName").asText()
                                        : "")));
        return new PolicySummary(
                policy.path("kind").asText(),
                namespace,
                policy.at("/metadata/name").asText(),
                cluster.path("namespace").asText(namespace) + "/"
                        + ClusterKind.valueOf(cluster.path("kind").asText(ClusterKind.RedisCluster.name()))
                                .uniqueName(cluster.path("name").asText()),
                workloads,
                status.getGateway(),
                status.getInstances() == null ? null : status.getInstances().getSummary(),
                Stream.concat(entries(status).stream(), pausedQueues(status)).toList(),
                Optional.ofNullable(status.getConditions()).orElse(List.of()).stream()
                        .filter(condition -> ConditionCatalog.POLICY
                                .type(condition.getType())
                                .filter(ConditionType::isInformational)
                                .isEmpty())
                        .map(PolicySummary::state)
                        .toList());
    }

    private static List<Entry> entries(PolicyStatus status) {
        return Stream.concat(
                        Optional.ofNullable(status.getCaches()).orElse(List.of()).stream()
                                .map(cache -> new Entry(cache.getName(), activity(cache))),
                        Optional.ofNullable(status.getLimits()).orElse(List.of()).stream()
                                .map(limit -> new Entry(
                                        limit.getName(),
                                        limit.getAllowed() + " allowed, " + limit.getRejected() + " rejected")))
                .toList();
    }

    private static Stream<Entry> pausedQueues(PolicyStatus status) {
        return Stream.ofNullable(status.getQueues())
                .flatMap(List::stream)
                .filter(queue -> Boolean.TRUE.equals(queue.getPaused()))
                .map(queue -> new Entry(queue.getName(), "the queue is paused"));
    }

    /** A cache without reads has no hit rate. */
    private static String activity(CacheStatus cache) {
        String hits = cache.getHitRatePercent() == null
                ? "no reads"
                : cache.getHitRatePercent() + " % of " + cache.getReads() + " reads were hits";
        return cache.getLoads() == null ? hits : hits + ", " + cache.getLoads() + " loads";
    }

    /** A condition that is bad if True exists only while something is wrong. */
    private static State state(Condition condition) {
        String type = condition.getType();
        return new State(
                type,
                condition.getReason(),
                condition.getMessage(),
                "True".equals(condition.getStatus())
                        && ConditionCatalog.POLICY
                                .type(type)
                                .filter(known -> known.good() == Truth.TRUE)
                                .isPresent());
    }
}
