package io.redtier.operator.rediscluster.resize;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OwnerReferences;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import io.redtier.operator.rediscluster.resources.RedisStatefulSet;

/** Pod templates and running pods of a given size. A size is YAML, such as {@code limits: {memory: 256Mi}}. */
public final class SizedPods {

    private SizedPods() {}

    public static ResourceRequirements size(String size) {
        return Serialization.unmarshal("---\n{" + size + "}", ResourceRequirements.class);
    }

    /** Returns the StatefulSet that the operator wants for this size. */
    public static StatefulSet wanted(RedisCluster cluster, String size) {
        cluster.getSpec().setResources(size(size));
        return RedisStatefulSet.desired(cluster, "redis", 1, NodeConfig.initial(cluster));
    }

    /** Returns the StatefulSet after Kubernetes has observed it as the revision {@code new}. */
    public static StatefulSet observed(RedisCluster cluster, String size) {
        return new StatefulSetBuilder(wanted(cluster, size))
                .editMetadata()
                .withUid("set")
                .withOwnerReferences(OwnerReferences.to(cluster))
                .withGeneration(2L)
                .endMetadata()
                .withNewStatus()
                .withObservedGeneration(2L)
                .withUpdateRevision("new")
                .endStatus()
                .build();
    }

    public static PodTemplateSpec template(String size) {
        return wanted(Specs.standalone(), size).getSpec().getTemplate();
    }

    /** Returns the ready pod shop-0 of the revision {@code old}. */
    public static Pod pod(String specified, String running) {
        return Serialization.unmarshal("""
                metadata:
                  name: shop-0
                  namespace: shop
                  uid: p0
                  resourceVersion: "7"
                  generation: 2
                  creationTimestamp: "2026-01-01T00:00:00Z"
                  labels: {controller-revision-hash: old, app: shop}
                  ownerReferences: [{uid: set}]
                spec: {nodeName: own, containers: [{name: redis, resources: {%s}}]}
                status:
                  conditions: [{type: Ready, status: "True"}]
                  containerStatuses: [{name: redis, resources: {%s}}]
                """.formatted(specified, running), Pod.class);
    }

    /** Returns the pod after the operator has requested the resources of the revision {@code new}. */
    static Pod requested(String specified, String running) {
        Pod pod = pod(specified, running);
        pod.getMetadata().getAnnotations().put(PodResize.ANNOTATION, "new");
        return pod;
    }

    static Pod infeasible(String specified, String running, long generation) {
        Pod pod = requested(specified, running);
        pod.getStatus()
                .getConditions()
                .add(new PodConditionBuilder()
                        .withType("PodResizePending")
                        .withStatus("True")
                        .withReason("Infeasible")
                        .withMessage("not enough capacity")
                        .withObservedGeneration(generation)
                        .build());
        return pod;
    }
}
