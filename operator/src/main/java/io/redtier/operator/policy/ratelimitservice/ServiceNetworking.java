package io.redtier.operator.policy.ratelimitservice;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.operator.mesh.MeshSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds the Service and the NetworkPolicy of a rate limit service. */
final class ServiceNetworking {

    private ServiceNetworking() {}

    static Service service(ObjectMeta metadata) {
        return new ServiceBuilder()
                .withMetadata(metadata)
                .withNewSpec()
                .withSelector(ServiceDeployment.SELECTOR)
                .withPorts(
                        servicePort("http", RateLimitService.HTTP_PORT, null),
                        servicePort("grpc", RateLimitService.GRPC_PORT, "kubernetes.io/h2c"))
                .endSpec()
                .build();
    }

    private static ServicePort servicePort(String name, int port, String appProtocol) {
        return new ServicePortBuilder()
                .withName(name)
                .withPort(port)
                .withTargetPort(new IntOrString(name))
                .withProtocol("TCP")
                .withAppProtocol(appProtocol)
                .build();
    }

    /**
     * Returns a NetworkPolicy that allows checks only from the gateways, and metrics scrapes from any pod.
     *
     * @param current the existing NetworkPolicy, or null. Its gateways stay allowed while a policy's settings are invalid
     */
    static NetworkPolicy networkPolicy(ObjectMeta metadata, ServiceSettings settings, NetworkPolicy current) {
        List<NetworkPolicyPeer> callers = Stream.concat(
                        settings.complete() ? Stream.empty() : callers(current), settings.callers().stream())
                .distinct()
                .toList();
        List<NetworkPolicyPort> ports =
                new ArrayList<>(List.of(port(RateLimitService.HTTP_PORT), port(RateLimitService.GRPC_PORT)));
        MeshSettings.tunnelPort(settings.mesh()).ifPresent(tunnel -> ports.add(port(tunnel)));
        List<NetworkPolicyIngressRule> rules = new ArrayList<>();
        // A rule without peers would allow every caller.
        if (!callers.isEmpty()) {
            rules.add(new NetworkPolicyIngressRule(callers, ports));
        }
        rules.add(new NetworkPolicyIngressRule(
                List.of(new NetworkPolicyPeerBuilder()
                        .withNamespaceSelector(new LabelSelector())
                        .build()),
                List.of(port(RateLimitService.MANAGEMENT_PORT))));
        MeshSettings.probeRule(settings.mesh(), RateLimitService.MANAGEMENT_PORT)
                .ifPresent(rules::add);
        return new NetworkPolicyBuilder()
                .withMetadata(metadata)
                .withNewSpec()
                .withNewPodSelector()
                .withMatchLabels(ServiceDeployment.SELECTOR)
                .endPodSelector()
                .withPolicyTypes("Ingress")
                .withIngress(rules)
                .endSpec()
                .build();
    }

    private static Stream<NetworkPolicyPeer> callers(NetworkPolicy current) {
        return Stream.ofNullable(current)
                .flatMap(policy -> policy.getSpec().getIngress().stream())
                .filter(rule -> rule.getPorts().contains(port(RateLimitService.HTTP_PORT)))
                .flatMap(rule -> rule.getFrom().stream());
    }

    private static NetworkPolicyPort port(int port) {
        return new NetworkPolicyPort(null, new IntOrString(port), "TCP");
    }
}
