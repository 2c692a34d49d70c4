package io.redtier.kubectl.status;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.crds.conditions.ConditionType;
import io.redtier.crds.conditions.PolicyConditions.InstancesDegraded;
import io.redtier.crds.conditions.PolicyConditions.NotIntercepted;
import io.redtier.crds.conditions.PolicyConditions.QueuesNotDeclared;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Gives a RedisCluster a warning for each policy whose instances cannot use one of its Redis nodes, whose sidecar
 * is bypassed, or whose workers name an undeclared queue. Pure.
 */
final class DegradedClients {

    private DegradedClients() {}

    /** @param policies of both kinds, as the API server has them */
    static List<Waiting> warnings(ClusterSummary cluster, List<JsonNode> policies) {
        // A policy can use several RedisClusters, and only the message names the affected one.
        Pattern mention = Pattern.compile(
                Pattern.quote(" of RedisCluster " + cluster.namespace() + "/" + cluster.name()) + "(;|\\. )");
        return policies.stream()
                .flatMap(policy -> Stream.of(
                        warning(policy, InstancesDegraded.TYPE)
                                .filter(one -> mention.matcher(one.message()).find()),
                        warning(policy, NotIntercepted.TYPE).filter(any -> cluster.isUsedBy(policy)),
                        warning(policy, QueuesNotDeclared.TYPE).filter(any -> cluster.isUsedBy(policy))))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Waiting> warning(JsonNode policy, ConditionType type) {
        String name = policy.path("kind").asText() + " "
                + policy.at("/metadata/namespace").asText() + "/"
                + policy.at("/metadata/name").asText();
        return StreamSupport.stream(policy.at("/status/conditions").spliterator(), false)
                .filter(entry -> entry.path("type").asText().equals(type.name()))
                .map(entry -> new Waiting(
                        "", type.name(), name + ": " + entry.path("message").asText(), List.of()))
                .findFirst();
    }
}
