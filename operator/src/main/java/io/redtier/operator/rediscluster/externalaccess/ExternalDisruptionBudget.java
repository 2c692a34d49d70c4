package io.redtier.operator.rediscluster.externalaccess;

import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.resources.DisruptionBudgets;
import io.redtier.operator.rediscluster.resources.SpecifiedResource;

/** PodDisruptionBudget of the gateway for clients outside Kubernetes: one at a time. */
@KubernetesDependent
public class ExternalDisruptionBudget extends SpecifiedResource<PodDisruptionBudget> {

    public ExternalDisruptionBudget() {
        super(PodDisruptionBudget.class, ClusterNames::external, ExternalDisruptionBudget::desired);
    }

    public static PodDisruptionBudget desired(RedisCluster cluster) {
        PodDisruptionBudget budget =
                DisruptionBudgets.budget(cluster, ClusterNames.external(cluster), ExternalGateway.COMPONENT, 1);
        budget.getSpec().getSelector().setMatchLabels(ExternalGateway.selector(cluster));
        return budget;
    }
}
