package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.network.ServiceOptions;
import java.util.Map;

/** The Services of a RedisCluster. */
public final class Services {

    private Services() {}

    /**
     * Service for writes: with sentinels it selects the data pod that is labelled as the primary; else every node that
     * serves, so that nothing depends on an operator that labels new pods.
     */
    @KubernetesDependent
    public static class PrimaryService extends SpecifiedResource<Service> {

        public PrimaryService() {
            super(Service.class, ClusterNames::primary, PrimaryService::desired);
        }

        public static Service desired(RedisCluster cluster) {
            String name = cluster.getMetadata().getName();
            return ServiceOptions.primary(
                    cluster,
                    clusterIp(
                            cluster,
                            ClusterNames.primary(cluster),
                            Labels.REDIS,
                            ClusterSpec.hasSentinels(cluster)
                                    ? Labels.roleSelector(name, Labels.PRIMARY)
                                    : Labels.selector(name, Labels.REDIS)));
        }
    }

    /** Service for reads: the replicas, or the other nodes while no replica is ready. */
    @KubernetesDependent
    public static class ReadService extends OwnedResource<Service> {

        public ReadService() {
            super(Service.class, ClusterNames::readService);
        }

        @Override
        protected Service desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            Map<String, String> replicas =
                    Labels.roleSelector(cluster.getMetadata().getName(), Labels.REPLICA);
            boolean replicaServes = context.getSecondaryResourcesAsStream(Pod.class)
                    .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                    .filter(pod -> pod.getMetadata().getLabels().entrySet().containsAll(replicas.entrySet()))
                    .anyMatch(Readiness::isPodReady);
            return desired(cluster, replicaServes);
        }

        /** @param replicaServes whether any replica is ready */
        public static Service desired(RedisCluster cluster, boolean replicaServes) {
            String name = cluster.getMetadata().getName();
            return ServiceOptions.read(
                    cluster,
                    clusterIp(
                            cluster,
                            ClusterNames.readService(cluster),
                            Labels.REDIS,
                            replicaServes
                                    ? Labels.roleSelector(name, Labels.REPLICA)
                                    : Labels.selector(name, Labels.REDIS)));
        }
    }

    /** Headless Service that names every data pod, ready or not. */
    @KubernetesDependent
    public static class NodesService extends SpecifiedResource<Service> {

        public NodesService() {
            super(Service.class, ClusterNames::nodesService, NodesService::desired);
        }

        public static Service desired(RedisCluster cluster) {
            String name = cluster.getMetadata().getName();
            return headless(
                    cluster, ClusterNames.nodesService(cluster), Labels.REDIS, Labels.selector(name, Labels.REDIS));
        }
    }

    /** Service of the sentinels, which clients ask for the primary. */
    @KubernetesDependent
    public static class SentinelService extends SpecifiedResource<Service> {

        public SentinelService() {
            super(Service.class, ClusterNames::sentinel, SentinelService::desired);
        }

        public static Service desired(RedisCluster cluster) {
            String name = cluster.getMetadata().getName();
            return ServiceOptions.sentinel(
                    cluster,
                    clusterIp(
                            cluster,
                            ClusterNames.sentinel(cluster),
                            Labels.SENTINEL,
                            Labels.selector(name, Labels.SENTINEL)));
        }
    }

    /** Headless Service that names every sentinel pod, ready or not. */
    @KubernetesDependent
    public static class SentinelNodesService extends SpecifiedResource<Service> {

        public SentinelNodesService() {
            super(Service.class, ClusterNames::sentinelNodesService, SentinelNodesService::desired);
        }

        public static Service desired(RedisCluster cluster) {
            String name = cluster.getMetadata().getName();
            return headless(
                    cluster,
                    ClusterNames.sentinelNodesService(cluster),
                    Labels.SENTINEL,
                    Labels.selector(name, Labels.SENTINEL));
        }
    }

    /** One address that leads to the ready ones of the selected pods. */
    private static Service clusterIp(
            RedisCluster cluster, String name, String component, Map<String, String> selector) {
        return new ServiceBuilder()
                .withMetadata(OwnedMetadata.of(cluster, name, component))
                .withNewSpec()
                .withType("ClusterIP")
                .withSelector(selector)
                .withPorts(port(component))
                .endSpec()
                .build();
    }

    /** A name for each of the selected pods, ready or not. */
    private static Service headless(RedisCluster cluster, String name, String component, Map<String, String> selector) {
        Service service = clusterIp(cluster, name, component, selector);
        service.getSpec().setClusterIP("None");
        service.getSpec().setPublishNotReadyAddresses(true);
        return ServiceOptions.headless(cluster, service);
    }

    private static ServicePort port(String component) {
        return new ServicePortBuilder()
                .withName(component)
                .withProtocol("TCP")
                .withPort(component.equals(Labels.SENTINEL) ? RedisPorts.SENTINEL : RedisPorts.REDIS)
                .withTargetPort(new IntOrString(component))
                .build();
    }
}
