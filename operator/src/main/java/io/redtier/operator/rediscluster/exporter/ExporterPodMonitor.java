package io.redtier.operator.rediscluster.exporter;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.OwnerReferences;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.resources.OwnedMetadata;
import java.util.List;
import java.util.Map;

/** What tells Prometheus Operator of the exporters of a RedisCluster: its object PodMonitor. Pure. */
public final class ExporterPodMonitor {

    public static final ResourceDefinitionContext KIND = new ResourceDefinitionContext.Builder()
            .withGroup("monitoring.coreos.com")
            .withVersion("v1")
            .withKind("PodMonitor")
            .withPlural("podmonitors")
            .withNamespaced(true)
            .build();

    private ExporterPodMonitor() {}

    /** @param labels by which Prometheus selects PodMonitors */
    public static GenericKubernetesResource of(RedisCluster cluster, Map<String, String> labels) {
        String name = cluster.getMetadata().getName();
        return new GenericKubernetesResourceBuilder()
                .withApiVersion(KIND.getGroup() + "/" + KIND.getVersion())
                .withKind(KIND.getKind())
                .withMetadata(new ObjectMetaBuilder(
                                OwnedMetadata.of(cluster, ClusterNames.exporter(cluster), Labels.EXPORTER))
                        .addToLabels(labels)
                        .withOwnerReferences(OwnerReferences.to(cluster))
                        .build())
                .addToAdditionalProperties(
                        "spec",
                        Map.of(
                                "selector",
                                Map.of("matchLabels", Labels.selector(name, Labels.EXPORTER)),
                                "podTargetLabels",
                                List.of(ExporterStatefulSet.CLUSTER_LABEL),
                                "podMetricsEndpoints",
                                List.of(Map.of(
                                        "port",
                                        ExporterStatefulSet.PORT,
                                        "relabelings",
                                        List.of(podOfRedis(cluster))))))
                .build();
    }

    /** People look for the pod that the figures are about. */
    private static Map<String, Object> podOfRedis(RedisCluster cluster) {
        return Map.of(
                "sourceLabels",
                List.of("__meta_kubernetes_pod_name"),
                "regex",
                ClusterNames.exporter(cluster) + "-([0-9]+)",
                "targetLabel",
                "pod",
                "replacement",
                ClusterNames.primary(cluster) + "-$1");
    }
}
