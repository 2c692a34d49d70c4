package io.redtier.operator.rediscluster.externalaccess;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.BooleanWithUndefined;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.ExternalAccessSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.network.Cidrs;
import io.redtier.operator.rediscluster.externalaccess.ExternalPorts.ExternalPort;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.network.ServiceOptions;
import io.redtier.operator.rediscluster.resources.OwnedMetadata;
import io.redtier.operator.rediscluster.resources.OwnedResource;
import java.util.Objects;

/** Service by which clients outside Kubernetes get in. */
@KubernetesDependent(useSSA = BooleanWithUndefined.TRUE)
public class ExternalService extends OwnedResource<Service> {

    public ExternalService() {
        super(Service.class, ClusterNames::external);
    }

    @Override
    protected Service desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        return desired(cluster, input.state().dataPods());
    }

    /** @param dataPods how many there are */
    public static Service desired(RedisCluster cluster, int dataPods) {
        ExternalAccessSpec spec = cluster.getSpec().getExternalAccess();
        Service service = new ServiceBuilder()
                .withMetadata(OwnedMetadata.of(cluster, ClusterNames.external(cluster), ExternalGateway.COMPONENT))
                .withNewSpec()
                .withType(spec.getType().name())
                .withLoadBalancerSourceRanges(Cidrs.normalized(spec.getSourceRanges()))
                .withLoadBalancerClass(spec.getLoadBalancerClass())
                .withExternalTrafficPolicy(Objects.toString(spec.getExternalTrafficPolicy(), null))
                .withSelector(ExternalGateway.selector(cluster))
                .withPorts(ExternalPorts.of(cluster, dataPods).stream()
                        .map(ExternalService::port)
                        .toList())
                .endSpec()
                .build();
        return ServiceOptions.external(cluster, service);
    }

    private static ServicePort port(ExternalPort port) {
        return new ServicePortBuilder()
                .withName(port.name())
                .withProtocol("TCP")
                .withPort(port.port())
                .withTargetPort(new IntOrString(port.port()))
                .withNodePort(port.nodePort())
                .build();
    }
}
