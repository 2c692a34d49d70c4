package io.redtier.operator.policy.ratelimitservice;

import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.redtier.compiler.rules.Policy;
import io.redtier.crds.policy.GatewayPods;
import io.redtier.crds.policy.GatewaySpec;
import io.redtier.crds.rediscluster.ServiceMesh;
import io.redtier.operator.network.Cidrs;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The settings of a rate limit service, merged from {@code spec.gateway} of the policies in effect.
 *
 * @param callers the gateways of all policies, because the gateway of a rejected policy still needs an answer
 * @param resources null for the defaults
 * @param complete false while the {@code spec.gateway} of a policy is invalid
 */
record ServiceSettings(
        List<NetworkPolicyPeer> callers,
        int replicas,
        ResourceRequirements resources,
        ServiceMesh mesh,
        boolean complete) {

    private static final int DEFAULT_REPLICAS = 2;

    static ServiceSettings of(List<Policy> owners, List<Policy> all) {
        List<GatewaySpec> specs = specs(owners);
        return new ServiceSettings(
                specs(all).stream().flatMap(ServiceSettings::callers).distinct().toList(),
                given(specs, GatewaySpec::getReplicas).max(Integer::compare).orElse(DEFAULT_REPLICAS),
                given(specs, GatewaySpec::getResources).findFirst().orElse(null),
                given(specs, GatewaySpec::getServiceMesh).findFirst().orElse(ServiceMesh.Excluded),
                specs.size() == owners.size());
    }

    private static List<GatewaySpec> specs(List<Policy> policies) {
        return policies.stream()
                .sorted(Policy.BY_AGE)
                .flatMap(policy -> policy.attachment().spec().stream())
                .toList();
    }

    private static <T> Stream<T> given(List<GatewaySpec> specs, Function<GatewaySpec, T> field) {
        return specs.stream().map(field).filter(Objects::nonNull);
    }

    static Stream<NetworkPolicyPeer> callers(GatewaySpec spec) {
        return Stream.concat(
                Stream.ofNullable(spec.getPods()).flatMap(List::stream).map(ServiceSettings::pods),
                Stream.ofNullable(spec.getNetworks()).flatMap(List::stream).map(Cidrs::peer));
    }

    private static NetworkPolicyPeer pods(GatewayPods pods) {
        return new NetworkPolicyPeerBuilder()
                .withNewNamespaceSelector()
                .addToMatchLabels("kubernetes.io/metadata.name", pods.getNamespace())
                .endNamespaceSelector()
                .withPodSelector(pods.getSelector())
                .build();
    }
}
