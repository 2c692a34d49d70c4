package io.redtier.kubectl.status;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.crds.conditions.PolicyConditions.InstancesDegraded;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Adds a warning to a RedisCluster for each policy whose instances cannot use one of its Redis nodes. Pure. */
public final class DegradedClients {
    private static final String CONDITION = InstancesDegraded.TYPE.name();

    private DegradedClients() {}

    /** @param policies of both kinds, as the API server has them */
    public static ClusterSummary addTo(ClusterSummary cluster, List<JsonNode> policies) {
        // A policy can use several RedisClusters, and only the message names the affected one.
        Pattern mention = Pattern.compile(
                Pattern.quote(" of RedisCluster " + cluster.namespace() + "/" + cluster.name()) + "(;|\\. )");
        return cluster.withWarnings(policies.stream()
                .flatMap(policy ->
                        message(policy).filter(mention.asPredicate()).map(text -> warning(policy, text)).stream())
                .toList());
    }

    /** The details have the whole text of a message that was too long for its condition. */
    private static Optional<String> message(JsonNode policy) {
        return Stream.of("/status/details", "/status/conditions")
                .flatMap(list -> StreamSupport.stream(policy.at(list).spliterator(), false))
                .filter(entry -> entry.path("type").asText().equals(CONDITION))
                .map(entry -> entry.path("message").asText())
                .findFirst();
    }

    private static Waiting warning(JsonNode policy, String message) {
        String name = policy.path("kind").asText() + " "
                + policy.at("/metadata/namespace").asText() + "/"
                + policy.at("/metadata/name").asText();
        return new Waiting("", CONDITION, name + ": " + message, List.of());
    }
}
