package io.redtier.operator.rediscluster.metadata;

import static io.redtier.operator.status.StatusCondition.isFalse;
import static io.redtier.operator.status.StatusCondition.isTrue;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.crds.rediscluster.ServiceMesh;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.StatusCondition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Whether the pods of a RedisCluster join a service mesh. Without {@code spec.serviceMesh}, a new RedisCluster stays out
 * of the mesh, and one from an earlier operator keeps its pod templates unchanged. The condition records which of the
 * two a RedisCluster is. Pure.
 */
public final class MeshMembership {

    public static final String TYPE = "InServiceMesh";

    private static final String ISTIO_INJECT = "sidecar.istio.io/inject";
    private static final String ISTIO_MODE = "istio.io/dataplane-mode";
    private static final String LINKERD_INJECT = "linkerd.io/inject";
    private static final int ISTIO_TUNNEL = 15008;
    private static final int LINKERD_TUNNEL = 4143;

    /** The cluster bus identifies Redis nodes by their addresses, and Prometheus is often outside the mesh. */
    private static final String DIRECT_INBOUND = RedisPorts.CLUSTER_BUS + "," + RedisPorts.METRICS;

    private static final String DIRECT_OUTBOUND = String.valueOf(RedisPorts.CLUSTER_BUS);

    private MeshMembership() {}

    /** Returns the setting in effect; empty if the namespace decides. */
    public static Optional<ServiceMesh> of(RedisCluster cluster) {
        List<Condition> before = Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getConditions)
                .orElse(List.of());
        return Optional.ofNullable(cluster.getSpec().getServiceMesh()).or(() -> Optional.of(ServiceMesh.Excluded)
                .filter(excluded ->
                        before.isEmpty() || Conditions.find(before, TYPE).isPresent()));
    }

    /** Returns the port on which the mesh delivers connections, whichever port the client connected to. */
    public static Optional<Integer> tunnelPort(RedisCluster cluster) {
        return of(cluster).flatMap(mesh -> switch (mesh) {
            case Excluded -> Optional.empty();
            // Clients in ambient mode also use the tunnel to reach a sidecar proxy.
            case Istio, IstioAmbient -> Optional.of(ISTIO_TUNNEL);
            case Linkerd -> Optional.of(LINKERD_TUNNEL);
        });
    }

    /** Returns the template with the mesh's labels and annotations. Entries that the template already has win. */
    public static PodTemplateSpec addTo(PodTemplateSpec template, RedisCluster cluster) {
        return of(cluster)
                .map(mesh -> new PodTemplateSpecBuilder(template)
                        .withMetadata(addTo(template.getMetadata(), mesh))
                        .build())
                .orElse(template);
    }

    /** Returns the metadata of a pod that has no template in the spec, with the mesh's entries and the common ones. */
    public static ObjectMeta podMetadata(Map<String, String> labels, RedisCluster cluster) {
        ObjectMeta own = new ObjectMetaBuilder().withLabels(labels).build();
        return AddedMetadata.of(cluster)
                .addTo(of(cluster).map(mesh -> addTo(own, mesh)).orElse(own));
    }

    private static ObjectMeta addTo(ObjectMeta own, ServiceMesh mesh) {
        // Sorted, because the hash of a template depends on the order.
        Map<String, String> labels = new TreeMap<>();
        labels.put(ISTIO_INJECT, String.valueOf(mesh == ServiceMesh.Istio));
        labels.put(ISTIO_MODE, mesh == ServiceMesh.IstioAmbient ? "ambient" : "none");
        Optional.ofNullable(own.getLabels()).ifPresent(labels::putAll);
        Map<String, String> annotations = new TreeMap<>(proxySettings(mesh));
        annotations.put(LINKERD_INJECT, mesh == ServiceMesh.Linkerd ? "enabled" : "disabled");
        Optional.ofNullable(own.getAnnotations()).ifPresent(annotations::putAll);
        return new ObjectMetaBuilder(own)
                .withLabels(labels)
                .withAnnotations(annotations)
                .build();
    }

    /** A native sidecar runs before init containers, outlives the switchover in preStop, and lets Jobs complete. */
    private static Map<String, String> proxySettings(ServiceMesh mesh) {
        return switch (mesh) {
            case Excluded, IstioAmbient -> Map.of();
            case Istio ->
                Map.of(
                        "sidecar.istio.io/nativeSidecar", "true",
                        "traffic.sidecar.istio.io/excludeInboundPorts", DIRECT_INBOUND,
                        "traffic.sidecar.istio.io/excludeOutboundPorts", DIRECT_OUTBOUND);
            case Linkerd ->
                Map.of(
                        "config.alpha.linkerd.io/proxy-enable-native-sidecar",
                        "true",
                        "config.linkerd.io/opaque-ports",
                        RedisPorts.REDIS + "," + RedisPorts.SENTINEL,
                        "config.linkerd.io/skip-inbound-ports",
                        DIRECT_INBOUND,
                        "config.linkerd.io/skip-outbound-ports",
                        DIRECT_OUTBOUND);
        };
    }

    /** Returns the condition; empty if the namespace decides. */
    public static Optional<StatusCondition> condition(RedisCluster cluster) {
        return of(cluster).map(mesh -> switch (mesh) {
            case Excluded ->
                isFalse(TYPE, "Excluded", "the pods opt out of Istio and Linkerd; set spec.serviceMesh to join a mesh");
            case Istio -> isTrue(TYPE, "Istio", "the pods request Istio's sidecar proxy" + busWarning(cluster));
            case IstioAmbient ->
                isTrue(TYPE, "IstioAmbient", "the pods request Istio's ambient mode" + busWarning(cluster));
            case Linkerd -> isTrue(TYPE, "Linkerd", "the pods request Linkerd's proxy" + busWarning(cluster));
        });
    }

    private static String busWarning(RedisCluster cluster) {
        return ClusterSpec.isSharded(cluster)
                ? ". A NetworkPolicy cannot keep clients from reaching the cluster bus through the mesh; restrict port "
                        + RedisPorts.CLUSTER_BUS + " with an authorization policy of the mesh"
                : "";
    }
}
