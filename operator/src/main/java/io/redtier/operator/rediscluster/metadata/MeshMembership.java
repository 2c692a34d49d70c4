package io.redtier.operator.rediscluster.metadata;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.redtier.crds.conditions.FeatureConditions.InServiceMesh;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.crds.rediscluster.ServiceMesh;
import io.redtier.operator.mesh.MeshSettings;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Whether the pods of a RedisCluster join a service mesh. Without {@code spec.serviceMesh}, a new RedisCluster stays out
 * of the mesh, and one from an earlier operator keeps its pod templates unchanged. The condition records which of the
 * two a RedisCluster is. Pure.
 */
public final class MeshMembership {

    /** The cluster bus identifies Redis nodes by their addresses, and Prometheus is often outside the mesh. */
    private static final MeshSettings SETTINGS = new MeshSettings(
            RedisPorts.CLUSTER_BUS + "," + RedisPorts.METRICS,
            String.valueOf(RedisPorts.CLUSTER_BUS),
            RedisPorts.REDIS + "," + RedisPorts.SENTINEL);

    /** Returns the setting in effect; empty if the namespace decides. */
    private MeshMembership() {}

    public static Optional<ServiceMesh> of(RedisCluster cluster) {
        List<Condition> before = ClusterSpec.conditions(cluster);
        return Optional.ofNullable(cluster.getSpec().getServiceMesh()).or(() -> Optional.of(ServiceMesh.Excluded)
                .filter(excluded ->
                        before.isEmpty() || InServiceMesh.TYPE.findIn(before).isPresent()));
    }

    /** Returns the port on which the mesh delivers connections, whichever port the client connected to. */
    public static Optional<Integer> tunnelPort(RedisCluster cluster) {
        return of(cluster).flatMap(MeshSettings::tunnelPort);
    }

    /** Returns the template with the mesh's labels and annotations. Entries that the template already has win. */
    public static PodTemplateSpec addTo(PodTemplateSpec template, RedisCluster cluster) {
        return of(cluster)
                .map(mesh -> new PodTemplateSpecBuilder(template)
                        .withMetadata(SETTINGS.addTo(template.getMetadata(), mesh))
                        .build())
                .orElse(template);
    }

    /** Returns the metadata of a pod that has no template in the spec, with the mesh's entries and the common ones. */
    public static ObjectMeta podMetadata(Map<String, String> labels, RedisCluster cluster) {
        ObjectMeta own = new ObjectMetaBuilder().withLabels(labels).build();
        return AddedMetadata.of(cluster)
                .addTo(of(cluster).map(mesh -> SETTINGS.addTo(own, mesh)).orElse(own));
    }

    /** Returns the condition; empty if the namespace decides. */
    public static Optional<StatusCondition> condition(RedisCluster cluster) {
        return of(cluster).map(mesh -> switch (mesh) {
            case Excluded ->
                InServiceMesh.EXCLUDED.with(
                        "the pods opt out of Istio and Linkerd; set spec.serviceMesh to join a mesh");
            case Istio -> InServiceMesh.ISTIO.with("the pods request Istio's sidecar proxy" + busWarning(cluster));
            case IstioAmbient ->
                InServiceMesh.ISTIO_AMBIENT.with("the pods request Istio's ambient mode" + busWarning(cluster));
            case Linkerd -> InServiceMesh.LINKERD.with("the pods request Linkerd's proxy" + busWarning(cluster));
        });
    }

    private static String busWarning(RedisCluster cluster) {
        return ClusterSpec.isSharded(cluster)
                ? ". A NetworkPolicy cannot keep clients from reaching the cluster bus through the mesh; restrict port "
                        + RedisPorts.CLUSTER_BUS + " with an authorization policy of the mesh"
                : "";
    }
}
