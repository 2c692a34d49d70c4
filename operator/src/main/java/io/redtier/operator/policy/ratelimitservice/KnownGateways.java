package io.redtier.operator.policy.ratelimitservice;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.redtier.compiler.rules.Policy;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The gateways of a namespace's policies, including deleted policies, as an annotation of the NetworkPolicy records them. The
 * gateway of a deleted policy still calls the service, and may reject all requests if the NetworkPolicy blocks it. Pure.
 */
record KnownGateways(Map<String, List<NetworkPolicyPeer>> policies) {
    static final String ANNOTATION = "redtier.io/gateways";

    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param current the existing NetworkPolicy, or null */
    static KnownGateways of(List<Policy> policies, NetworkPolicy current) {
        Map<String, List<NetworkPolicyPeer>> gateways = new TreeMap<>();
        policies.forEach(policy -> policy.attachment()
                .spec()
                .ifPresent(spec -> gateways.put(
                        policy.id().name(), ServiceSettings.callers(spec).toList())));
        // Deleted policies with the same gateways need one entry, which bounds the annotation.
        Set<NetworkPolicyPeer> retained = new HashSet<>();
        recorded(current).forEach((policy, peers) -> {
            if (peers != null && !gateways.containsKey(policy) && retained.addAll(peers)) {
                gateways.put(policy, peers);
            }
        });
        return new KnownGateways(gateways);
    }

    private static Map<String, List<NetworkPolicyPeer>> recorded(NetworkPolicy current) {
        String json =
                current == null ? "{}" : current.getMetadata().getAnnotations().getOrDefault(ANNOTATION, "{}");
        try {
            return Objects.requireNonNullElse(
                    JSON.readValue(json, new TypeReference<Map<String, List<NetworkPolicyPeer>>>() {}), Map.of());
        } catch (JsonProcessingException malformed) {
            return Map.of();
        }
    }

    boolean includes(List<Policy> others) {
        return others.stream()
                .allMatch(policy -> policies.containsKey(policy.id().name()));
    }

    ObjectMeta addTo(ObjectMeta metadata) {
        return new ObjectMetaBuilder(metadata)
                .addToAnnotations(ANNOTATION, JSON.valueToTree(policies).toString())
                .build();
    }

    ServiceSettings addTo(ServiceSettings settings) {
        List<NetworkPolicyPeer> callers = Stream.concat(
                        settings.callers().stream(), policies.values().stream().flatMap(List::stream))
                .distinct()
                .toList();
        return new ServiceSettings(
                callers, settings.replicas(), settings.resources(), settings.mesh(), settings.complete());
    }
}
