package io.redtier.operator.mesh;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IPBlock;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.redtier.crds.rediscluster.ServiceMesh;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The mesh settings of one kind of pod. Each component is a comma-separated list of ports.
 *
 * @param directInbound the ports whose incoming connections bypass the mesh's proxy
 * @param directOutbound the same for outgoing connections; empty for none
 * @param opaque the ports that do not speak HTTP; empty for none
 */
public record MeshSettings(String directInbound, String directOutbound, String opaque) {

    private static final String ISTIO_INJECT = "sidecar.istio.io/inject";
    private static final String ISTIO_MODE = "istio.io/dataplane-mode";
    private static final String LINKERD_INJECT = "linkerd.io/inject";
    private static final int ISTIO_TUNNEL = 15008;
    private static final int LINKERD_TUNNEL = 4143;
    private static final List<String> AMBIENT_PROBE_SOURCES =
            List.of("169.254.7.127/32", "fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128");

    /** Returns the port on which the mesh delivers connections, whichever port the client connected to. */
    public static Optional<Integer> tunnelPort(ServiceMesh mesh) {
        return switch (mesh) {
            case Excluded -> Optional.empty();
            // Clients in ambient mode also use the tunnel to reach a sidecar proxy.
            case Istio, IstioAmbient -> Optional.of(ISTIO_TUNNEL);
            case Linkerd -> Optional.of(LINKERD_TUNNEL);
        };
    }

    /** Returns the rule that the kubelet's probes of this port need. Istio's ambient mode changes their source address. */
    public static Optional<NetworkPolicyIngressRule> probeRule(ServiceMesh mesh, int port) {
        List<NetworkPolicyPeer> kubelet = AMBIENT_PROBE_SOURCES.stream()
                .map(cidr -> new NetworkPolicyPeer(new IPBlock(cidr, List.of()), null, null))
                .toList();
        return mesh == ServiceMesh.IstioAmbient
                ? Optional.of(new NetworkPolicyIngressRule(
                        kubelet, List.of(new NetworkPolicyPort(null, new IntOrString(port), "TCP"))))
                : Optional.empty();
    }

    /** Returns a pod's metadata with the mesh's labels and annotations. Entries that the pod already has win. */
    public ObjectMeta addTo(ObjectMeta own, ServiceMesh mesh) {
        // Sorted, because the hash of a template depends on the order.
        Map<String, String> labels = new TreeMap<>();
        labels.put(ISTIO_INJECT, String.valueOf(mesh == ServiceMesh.Istio));
        labels.put(ISTIO_MODE, mesh == ServiceMesh.IstioAmbient ? "ambient" : "none");
        Optional.ofNullable(own.getLabels()).ifPresent(labels::putAll);
        Map<String, String> annotations = new TreeMap<>(proxySettings(mesh));
        annotations.values().removeIf(String::isEmpty);
        annotations.put(LINKERD_INJECT, mesh == ServiceMesh.Linkerd ? "enabled" : "disabled");
        Optional.ofNullable(own.getAnnotations()).ifPresent(annotations::putAll);
        return new ObjectMetaBuilder(own)
                .withLabels(labels)
                .withAnnotations(annotations)
                .build();
    }

    /** A native sidecar runs before init containers, outlives the pod's shutdown, and lets Jobs complete. */
    private Map<String, String> proxySettings(ServiceMesh mesh) {
        return switch (mesh) {
            case Excluded, IstioAmbient -> Map.of();
            case Istio ->
                Map.of(
                        "sidecar.istio.io/nativeSidecar", "true",
                        "traffic.sidecar.istio.io/excludeInboundPorts", directInbound,
                        "traffic.sidecar.istio.io/excludeOutboundPorts", directOutbound);
            case Linkerd ->
                Map.of(
                        "config.alpha.linkerd.io/proxy-enable-native-sidecar", "true",
                        "config.linkerd.io/opaque-ports", opaque,
                        "config.linkerd.io/skip-inbound-ports", directInbound,
                        "config.linkerd.io/skip-outbound-ports", directOutbound);
        };
    }
}
