package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.AccessSpec;
import io.redtier.crds.rediscluster.AllowedNamespaces;
import io.redtier.crds.rediscluster.NamespacesFrom;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.Labels;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.network.Cidrs;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.metadata.MeshMembership;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.podtemplate.AddedPorts;
import io.redtier.operator.rediscluster.podtemplate.PodTemplateRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * NetworkPolicy for connections to the pods of a RedisCluster; their outgoing ones are left open. The kubelet needs no
 * rule, nor does a pod that connects to itself.
 */
@KubernetesDependent
public class ClientNetworkPolicy extends OwnedResource<NetworkPolicy> {

    /** Kubernetes puts it on every namespace. */
    private static final String NAMESPACE_NAME = "kubernetes.io/metadata.name";

    private static final LabelSelector ALL = new LabelSelector();

    private final OperatorConfig config;

    public ClientNetworkPolicy(OperatorConfig config) {
        super(NetworkPolicy.class, ClusterNames::networkPolicy);
        this.config = config;
    }

    @Override
    protected NetworkPolicy desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        return desired(cluster, config, context);
    }

    /** Returns the NetworkPolicy that the spec and the operator's configuration ask for. */
    public static NetworkPolicy desired(RedisCluster cluster, OperatorConfig config, Context<RedisCluster> context) {
        // An operator without a Lease may run in a pod all the same; its client then has the namespace of that.
        Optional<String> own = config.lease()
                .namespace()
                .or(() -> Optional.ofNullable(context.getClient().getNamespace()));
        return desired(cluster, own, config.rediscluster().operatorNetworks().orElse(List.of()));
    }

    /** @param operatorNamespace where the operator runs; empty outside of the Kubernetes cluster */
    public static NetworkPolicy desired(RedisCluster cluster, Optional<String> operatorNamespace) {
        return desired(cluster, operatorNamespace, List.of());
    }

    /** @param operatorNetworks CIDRs from which an operator on the host network connects */
    static NetworkPolicy desired(
            RedisCluster cluster, Optional<String> operatorNamespace, List<String> operatorNetworks) {
        List<NetworkPolicyIngressRule> rules = new ArrayList<>();
        List<NetworkPolicyPort> ports = new ArrayList<>(clientPorts(cluster));
        MeshMembership.tunnelPort(cluster).ifPresent(tunnel -> ports.add(port("TCP", tunnel)));
        rules.add(rule(clients(cluster, operatorNamespace), ports));
        if (!operatorNetworks.isEmpty()) {
            rules.add(rule(operatorNetworks.stream().map(Cidrs::peer).toList(), clientPorts(cluster)));
        }
        if (ClusterSpec.isSharded(cluster)) {
            // Who reaches the bus can join the nodes and claim slots: Redis asks for no password there.
            NetworkPolicyPeer nodes = new NetworkPolicyPeerBuilder()
                    .withPodSelector(
                            labels(Labels.selector(cluster.getMetadata().getName(), Labels.REDIS)))
                    .build();
            rules.add(rule(List.of(nodes), List.of(port("TCP", RedisPorts.CLUSTER_BUS))));
        }
        List<NetworkPolicyPort> added =
                new ArrayList<>(AddedPorts.of(cluster.getSpec().getPodTemplate()).stream()
                        .map(port -> port(port.getProtocol(), port.getContainerPort()))
                        .toList());
        NetworkPolicyPort metrics = port("TCP", RedisPorts.METRICS);
        if (ClusterSpec.hasExporter(cluster) && !added.contains(metrics)) {
            added.add(metrics);
        }
        if (!added.isEmpty()) {
            // Nobody says where the monitoring runs.
            rules.add(rule(List.of(namespaces(ALL)), added));
        }
        return new NetworkPolicyBuilder()
                .withMetadata(OwnedMetadata.of(cluster, ClusterNames.networkPolicy(cluster), Labels.REDIS))
                .withNewSpec()
                .withPodSelector(
                        labels(Map.of(Labels.CLUSTER, cluster.getMetadata().getName())))
                .withPolicyTypes("Ingress")
                .withIngress(rules)
                .endSpec()
                .build();
    }

    /** Returns the desired NetworkPolicy, without the ports of an invalid {@code spec.podTemplate}. */
    public static NetworkPolicy withValidPorts(
            RedisCluster cluster, OperatorConfig config, Context<RedisCluster> context) {
        if (cluster.getSpec().getPodTemplate() == null
                || PodTemplateRules.faults(cluster.getSpec().getPodTemplate()).isEmpty()) {
            return desired(cluster, config, context);
        }
        RedisCluster plain = Serialization.clone(cluster);
        plain.getSpec().setPodTemplate(null);
        return desired(plain, config, context);
    }

    /** Returns the NetworkPolicy that the RedisCluster has. */
    public static Optional<NetworkPolicy> find(RedisCluster cluster, Context<RedisCluster> context) {
        return context.getSecondaryResourcesAsStream(NetworkPolicy.class)
                .filter(policy -> policy.getMetadata().getName().equals(ClusterNames.networkPolicy(cluster)))
                .findFirst();
    }

    /** Nodes and sentinels are in the first of these namespaces. */
    private static List<NetworkPolicyPeer> clients(RedisCluster cluster, Optional<String> operatorNamespace) {
        AllowedNamespaces allowed = Optional.ofNullable(cluster.getSpec().getAccess())
                .map(AccessSpec::getAllowedNamespaces)
                .orElseGet(AllowedNamespaces::new);
        if (allowed.getFrom() == NamespacesFrom.All) {
            return List.of(namespaces(ALL));
        }
        List<NetworkPolicyPeer> peers = new ArrayList<>();
        peers.add(new NetworkPolicyPeerBuilder().withPodSelector(ALL).build());
        if (allowed.getFrom() == NamespacesFrom.Selector) {
            peers.add(namespaces(allowed.getSelector()));
        }
        operatorNamespace.ifPresent(name -> peers.add(namespaces(labels(Map.of(NAMESPACE_NAME, name)))));
        return peers;
    }

    private static List<NetworkPolicyPort> clientPorts(RedisCluster cluster) {
        NetworkPolicyPort redis = port("TCP", RedisPorts.REDIS);
        return ClusterSpec.hasSentinels(cluster) ? List.of(redis, port("TCP", RedisPorts.SENTINEL)) : List.of(redis);
    }

    private static NetworkPolicyIngressRule rule(List<NetworkPolicyPeer> from, List<NetworkPolicyPort> ports) {
        return new NetworkPolicyIngressRuleBuilder()
                .withFrom(from)
                .withPorts(ports)
                .build();
    }

    private static NetworkPolicyPeer namespaces(LabelSelector selector) {
        return new NetworkPolicyPeerBuilder().withNamespaceSelector(selector).build();
    }

    private static LabelSelector labels(Map<String, String> labels) {
        return new LabelSelectorBuilder().withMatchLabels(labels).build();
    }

    private static NetworkPolicyPort port(String protocol, int port) {
        return new NetworkPolicyPort(null, new IntOrString(port), protocol);
    }
}
