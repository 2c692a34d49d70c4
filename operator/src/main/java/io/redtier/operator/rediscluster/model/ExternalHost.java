package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.HostIP;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.externalredis.ExternalAddresses;
import io.redtier.crds.rediscluster.EndpointsStatus;
import io.redtier.crds.rediscluster.ExternalAccessSpec;
import io.redtier.crds.rediscluster.ExternalAccessType;
import io.redtier.crds.rediscluster.IpFamily;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.RedisPorts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The host by which clients outside Kubernetes reach a RedisCluster. Stateless. */
public final class ExternalHost {

    private ExternalHost() {}

    /** {@return the host, as long as clients are let in and there is one} */
    public static Optional<String> of(RedisCluster cluster, Context<RedisCluster> context) {
        ExternalAccessSpec spec = cluster.getSpec().getExternalAccess();
        if (spec == null) {
            return Optional.empty();
        }
        if (spec.getHost() != null) {
            return Optional.of(spec.getHost());
        }
        Optional<String> before = previous(cluster, spec.getType());
        if (spec.getType() == ExternalAccessType.LoadBalancer) {
            return service(cluster, context).flatMap(ExternalHost::balancer).or(() -> before);
        }
        List<String> nodes = context.getSecondaryResourcesAsStream(Pod.class)
                .filter(pod -> pod.getStatus() != null && pod.getStatus().getHostIP() != null)
                .flatMap(pod -> nodeAddress(pod.getStatus(), spec).stream())
                .sorted()
                .toList();
        // Any node will do, but another one means another certificate and other addresses for clients.
        return before.filter(host -> hasFamily(host, spec))
                .filter(host -> nodes.isEmpty() || nodes.contains(host) || isNode(host, context))
                .or(() -> nodes.stream().findFirst());
    }

    /** Returns the first address of the pod's Kubernetes node on which the Service has its node ports. */
    private static Optional<String> nodeAddress(PodStatus pod, ExternalAccessSpec spec) {
        return Stream.concat(
                        Stream.of(pod.getHostIP()), pod.getHostIPs().stream().map(HostIP::getIp))
                .filter(address -> hasFamily(address, spec))
                .findFirst();
    }

    private static boolean hasFamily(String address, ExternalAccessSpec spec) {
        return spec.getIpFamilies() == null
                || spec.getIpFamilies().contains(address.contains(":") ? IpFamily.IPv6 : IpFamily.IPv4);
    }

    /** That of the other type is of no use; it is known by its port, for only load balancers have Redis' own. */
    private static Optional<String> previous(RedisCluster cluster, ExternalAccessType type) {
        boolean balanced = type == ExternalAccessType.LoadBalancer;
        return Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getEndpoints)
                .map(EndpointsStatus::getExternal)
                .filter(endpoint -> endpoint.endsWith(":" + RedisPorts.REDIS) == balanced)
                .map(ExternalAddresses::host);
    }

    /** Returns whether a Kubernetes node has the address, or true if the operator may not list the nodes. */
    private static boolean isNode(String host, Context<RedisCluster> context) {
        try {
            return context.getClient().nodes().list().getItems().stream()
                    .flatMap(node -> node.getStatus().getAddresses().stream())
                    .anyMatch(address -> address.getAddress().equals(host));
        } catch (KubernetesClientException e) {
            return true;
        }
    }

    /** {@return the Service by which they get in, once it is there} */
    public static Optional<Service> service(RedisCluster cluster, Context<RedisCluster> context) {
        return context.getSecondaryResourcesAsStream(Service.class)
                .filter(service -> service.getMetadata().getName().equals(ClusterNames.external(cluster)))
                .findFirst();
    }

    private static Optional<String> balancer(Service service) {
        return Stream.ofNullable(service.getStatus())
                .flatMap(status -> Stream.ofNullable(status.getLoadBalancer()))
                .flatMap(balancer -> balancer.getIngress().stream())
                .map(ExternalHost::host)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> host(LoadBalancerIngress ingress) {
        return Optional.ofNullable(ingress.getHostname())
                .filter(name -> !name.isEmpty())
                .or(() -> Optional.ofNullable(ingress.getIp()));
    }
}
