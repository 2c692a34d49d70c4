package io.redtier.operator.migration.follow;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.redtier.crds.conditions.MigrationConditions.SourceFollowing;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.PodParts;
import io.redtier.operator.SecretData;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.admission.ResourceFit;
import io.redtier.operator.image.ImageSettings;
import io.redtier.operator.image.SidecarImage;
import io.redtier.operator.mesh.MeshSettings;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.metadata.MeshMembership;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.resources.OwnedMetadata;
import io.redtier.operator.rediscluster.resources.PodSpecs;
import io.redtier.operator.rediscluster.tls.TlsPolicy;
import io.redtier.relay.api.RelayConfig;
import io.redtier.runtime.contract.AddressRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds the Kubernetes objects of the relay. Its pod lacks the label of the RedisCluster, so no component mistakes it
 * for a Redis node. Pure.
 */
final class RelayObjects {

    static final String LABEL = "redtier.io/relay";
    static final String CONFIG_FILE = "relay.json";
    static final String CERTIFICATE_DIRECTORY = "/etc/redtier/tls";

    private static final String COMPONENT = "relay";
    private static final String CONFIG_DIRECTORY = "/etc/redtier/relay";

    private RelayObjects() {}

    static ObjectMeta metadata(RedisCluster cluster, String name) {
        return OwnedMetadata.withOwner(cluster, name, COMPONENT);
    }

    static boolean isOwned(HasMetadata object, RedisCluster cluster) {
        return object.hasOwnerReferenceFor(cluster.getMetadata().getUid());
    }

    static void requireOwned(HasMetadata object, RedisCluster cluster) {
        if (!isOwned(object, cluster)) {
            throw new FollowException(
                    SourceFollowing.NAME_TAKEN,
                    object.getKind() + " " + object.getMetadata().getName() + " does not belong to this RedisCluster;"
                            + " delete or rename that object, or create the RedisCluster under another name");
        }
    }

    static Secret secret(RedisCluster cluster, RelayConfig config) {
        return new SecretBuilder()
                .withMetadata(metadata(cluster, ClusterNames.relay(cluster)))
                .withType("Opaque")
                .addToData(CONFIG_FILE, SecretData.encode(config.toJson()))
                .build();
    }

    /** @param address the address that the Redis nodes know; a Service that was deleted gets it again */
    static Service service(RedisCluster cluster, int shards, Optional<String> address) {
        return new ServiceBuilder()
                .withMetadata(metadata(cluster, ClusterNames.relay(cluster)))
                .withNewSpec()
                .withType("ClusterIP")
                .withClusterIP(address.orElse(null))
                .withPublishNotReadyAddresses(true) // Redis nodes retry more often than the kubelet probes
                .withSelector(selector(cluster))
                .withPorts(ports(shards)
                        .map(port -> new ServicePortBuilder()
                                .withName("tcp-" + port)
                                .withProtocol("TCP")
                                .withPort(port)
                                .withTargetPort(new IntOrString(port))
                                .build())
                        .toList())
                .endSpec()
                .build();
    }

    /**
     * Allows the peers that may connect to the Redis nodes. These include clients, which a Redis Cluster redirects to the
     * relay if they write before the promotion.
     *
     * @param nodes the NetworkPolicy of the Redis nodes
     */
    static NetworkPolicy networkPolicy(RedisCluster cluster, int shards, NetworkPolicy nodes) {
        List<NetworkPolicyPort> ports = Stream.concat(ports(shards), MeshMembership.tunnelPort(cluster).stream())
                .map(port -> new NetworkPolicyPort(null, new IntOrString(port), "TCP"))
                .toList();
        List<NetworkPolicyIngressRule> rules = nodes.getSpec().getIngress().stream()
                .filter(rule -> rule.getPorts().stream()
                        .anyMatch(port -> new IntOrString(RedisPorts.REDIS).equals(port.getPort())))
                .map(rule -> new NetworkPolicyIngressRuleBuilder(rule)
                        .withPorts(ports)
                        .build())
                .toList();
        return new NetworkPolicyBuilder()
                .withMetadata(metadata(cluster, ClusterNames.relay(cluster)))
                .withNewSpec()
                .withNewPodSelector()
                .withMatchLabels(selector(cluster))
                .endPodSelector()
                .withPolicyTypes("Ingress")
                .withIngress(rules)
                .addAllToIngress(
                        MeshMembership.of(cluster)
                                .flatMap(mesh -> MeshSettings.probeRule(mesh, Following.relayPort(0)))
                                .stream()
                                .toList())
                .endSpec()
                .build();
    }

    static Deployment deployment(RedisCluster cluster, boolean tls, ImageSettings settings, NamespaceLimits limits) {
        Map<String, String> labels = new TreeMap<>(selector(cluster));
        labels.put("app.kubernetes.io/name", "redtier");
        labels.put("app.kubernetes.io/component", COMPONENT);
        List<Volume> volumes = new ArrayList<>(List.of(PodParts.secretVolume(COMPONENT, ClusterNames.relay(cluster))));
        if (tls) {
            volumes.add(PodParts.secretVolume("tls", ClusterNames.certificateSecret(cluster)));
        }
        Deployment deployment = new DeploymentBuilder()
                .withMetadata(metadata(cluster, ClusterNames.relay(cluster)))
                .withNewSpec()
                .withReplicas(1)
                .withNewStrategy()
                .withType("Recreate") // one process knows all links and decides about full resynchronizations
                .endStrategy()
                .withNewSelector()
                .withMatchLabels(selector(cluster))
                .endSelector()
                .withNewTemplate()
                .withMetadata(MeshMembership.podMetadata(labels, cluster))
                .withNewSpecLike(PodSpecs.pod(cluster))
                .withImagePullSecrets(SidecarImage.pullSecrets(settings))
                .withContainers(container(cluster, tls, settings))
                .withVolumes(volumes)
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
        new ResourceFit(limits, cluster.getSpec().getSource().getResources(), SidecarImage.fallback(settings))
                .applyTo(deployment.getSpec().getTemplate().getSpec(), COMPONENT);
        return deployment;
    }

    private static Container container(RedisCluster cluster, boolean tls, ImageSettings settings) {
        ContainerBuilder container = SidecarImage.server(
                        COMPONENT, PodParts.port(COMPONENT, Following.relayPort(0)), settings)
                .withEnv(
                        new EnvVar(RelayConfig.VARIABLE, CONFIG_DIRECTORY + "/" + CONFIG_FILE, null),
                        new EnvVar("REDTIER_LOG_FORMAT", settings.logFormat().name(), null))
                .withVolumeMounts(PodParts.mount(COMPONENT, CONFIG_DIRECTORY, true));
        if (tls) {
            container.addToVolumeMounts(PodParts.mount("tls", CERTIFICATE_DIRECTORY, true));
            container.addAllToEnv(TlsPolicy.jvmEnvironment(cluster));
        }
        settings.egress().ifPresent(rule -> container.addToEnv(new EnvVar(AddressRule.VARIABLE, rule, null)));
        ResourceRequirements given = cluster.getSpec().getSource().getResources();
        return (given == null ? container : container.withResources(given)).build();
    }

    private static Stream<Integer> ports(int shards) {
        return IntStream.range(0, shards).mapToObj(Following::relayPort);
    }

    private static Map<String, String> selector(RedisCluster cluster) {
        return Map.of(LABEL, cluster.getMetadata().getName());
    }
}
