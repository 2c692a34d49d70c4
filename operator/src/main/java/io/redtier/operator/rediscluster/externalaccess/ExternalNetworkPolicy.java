package io.redtier.operator.rediscluster.externalaccess;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.resources.OwnedMetadata;
import io.redtier.operator.rediscluster.resources.SpecifiedResource;

/**
 * NetworkPolicy that admits everybody to the gateway for clients outside Kubernetes, also in a namespace that admits nobody
 * by default: on their way through nodes and load balancers clients lose the address that could tell them from others.
 */
@KubernetesDependent
public class ExternalNetworkPolicy extends SpecifiedResource<NetworkPolicy> {

    public ExternalNetworkPolicy() {
        super(NetworkPolicy.class, ClusterNames::external, ExternalNetworkPolicy::desired);
    }

    public static NetworkPolicy desired(RedisCluster cluster) {
        return new NetworkPolicyBuilder()
                .withMetadata(OwnedMetadata.of(cluster, ClusterNames.external(cluster), ExternalGateway.COMPONENT))
                .withNewSpec()
                .withNewPodSelector()
                .withMatchLabels(ExternalGateway.selector(cluster))
                .endPodSelector()
                .withPolicyTypes("Ingress")
                .addNewIngress()
                .endIngress()
                .endSpec()
                .build();
    }
}
