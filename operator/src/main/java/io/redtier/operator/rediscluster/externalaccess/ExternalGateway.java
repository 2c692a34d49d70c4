package io.redtier.operator.rediscluster.externalaccess;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.BooleanWithUndefined;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.PodParts;
import io.redtier.operator.admission.NamespaceLimitsCache;
import io.redtier.operator.admission.ResourceFit;
import io.redtier.operator.image.ImageSettings;
import io.redtier.operator.image.ProgramConfiguration;
import io.redtier.operator.image.SidecarImage;
import io.redtier.operator.rediscluster.externalaccess.ExternalPorts.ExternalPort;
import io.redtier.operator.rediscluster.inputs.DesiredState;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.metadata.MeshMembership;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ExternalHost;
import io.redtier.operator.rediscluster.resources.OwnedMetadata;
import io.redtier.operator.rediscluster.resources.OwnedResource;
import io.redtier.operator.rediscluster.resources.PodSpecs;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import io.redtier.operator.rediscluster.tls.TlsPolicy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Deployment of the gateway: Redis tells all clients the same addresses, and those of pods are of no use outside. Its pods
 * lack the label of the RedisCluster, so they are no nodes for anybody.
 */
@KubernetesDependent(useSSA = BooleanWithUndefined.TRUE)
public class ExternalGateway extends OwnedResource<Deployment> {

    static final String COMPONENT = "gateway";
    static final String VARIABLE = "REDTIER_GATEWAY";

    private static final String LABEL = "redtier.io/gateway";
    private static final String CERTIFICATE = "/etc/redtier/tls";

    private final ImageSettings settings;
    private final NamespaceLimitsCache limits;

    public ExternalGateway(ImageSettings settings, NamespaceLimitsCache limits) {
        super(Deployment.class, ClusterNames::external);
        this.settings = settings;
        this.limits = limits;
    }

    /** The labels that select its pods. */
    static Map<String, String> selector(RedisCluster cluster) {
        return Map.of(LABEL, cluster.getMetadata().getName());
    }

    @Override
    protected Deployment desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        DesiredState state = input.state();
        Deployment wanted = desired(
                cluster,
                settings,
                input.access().externalHost().orElseThrow(),
                outsidePorts(ExternalHost.service(cluster, context)),
                state.dataPods(),
                TlsDirectives.areOn(state.config().live())
                        ? Optional.of(state.config().live().get(TlsDirectives.CLIENTS))
                        : Optional.empty(),
                TlsPolicy.read(state.config().live()));
        new ResourceFit(
                        input.track(() -> limits.get(cluster)),
                        cluster.getSpec().getExternalAccess().getResources(),
                        SidecarImage.fallback(settings))
                .applyTo(wanted.getSpec().getTemplate().getSpec(), COMPONENT);
        return wanted;
    }

    /** By which port clients get to each port of the Service. */
    static Map<Integer, Integer> outsidePorts(Optional<Service> service) {
        Map<Integer, Integer> ports = new TreeMap<>();
        service.filter(found -> "NodePort".equals(found.getSpec().getType()))
                .map(found -> found.getSpec().getPorts())
                .orElse(List.<ServicePort>of())
                .forEach(port -> ports.put(port.getPort(), port.getNodePort()));
        return ports;
    }

    /**
     * The Deployment.
     *
     * @param host what clients outside call it
     * @param outsidePorts by which port they get to those of the Service, where it is another one
     * @param dataPods how many there are
     * @param tls where nodes and clients speak TLS: whether clients are asked for a certificate, as Redis is told
     */
    public static Deployment desired(
            RedisCluster cluster,
            ImageSettings settings,
            String host,
            Map<Integer, Integer> outsidePorts,
            int dataPods,
            Optional<String> tls,
            TlsPolicy policy) {
        List<ExternalPort> ports = ExternalPorts.of(cluster, dataPods);
        return new DeploymentBuilder()
                .withMetadata(OwnedMetadata.of(cluster, ClusterNames.external(cluster), COMPONENT))
                .withNewSpec()
                .withReplicas(cluster.getSpec().getExternalAccess().getReplicas())
                .withNewSelector()
                .withMatchLabels(selector(cluster))
                .endSelector()
                .withNewStrategy()
                .withType("RollingUpdate")
                .withNewRollingUpdate()
                .withNewMaxUnavailable(0)
                .withNewMaxSurge(1)
                .endRollingUpdate()
                .endStrategy()
                .withTemplate(template(
                        cluster,
                        settings,
                        ProgramConfiguration.environment(
                                VARIABLE,
                                configuration(cluster, host, outsidePorts, ports, tls, policy),
                                tls.filter(clients -> !policy.gatewaySettings().isEmpty())
                                        .map(clients -> "spec.tls with minVersion or cipherSuites")),
                        tls.isPresent()))
                .endSpec()
                .build();
    }

    /** What the gateway reads. */
    private static String configuration(
            RedisCluster cluster,
            String host,
            Map<Integer, Integer> outsidePorts,
            List<ExternalPort> ports,
            Optional<String> tls,
            TlsPolicy policy) {
        Map<String, Object> configuration = new LinkedHashMap<>();
        configuration.put("host", host);
        tls.ifPresent(clients -> {
            configuration.put("certified", ClusterNames.host(cluster, ClusterNames.primary(cluster)));
            configuration.put("certificate", CERTIFICATE);
            configuration.put("clients", clients);
            configuration.putAll(policy.gatewaySettings());
        });
        configuration.put(
                "routes",
                ports.stream()
                        .map(port -> {
                            Map<String, Object> route = new LinkedHashMap<>();
                            route.put("listen", port.port());
                            route.put("host", port.host());
                            route.put("port", port.target());
                            route.put("outside", outsidePorts.getOrDefault(port.port(), port.port()));
                            route.put("node", port.node());
                            route.put("sentinel", port.sentinel());
                            return route;
                        })
                        .toList());
        return Serialization.asJson(configuration);
    }

    private static PodTemplateSpec template(
            RedisCluster cluster, ImageSettings settings, List<EnvVar> configuration, boolean tls) {
        Map<String, String> labels = new TreeMap<>(selector(cluster));
        labels.put("app.kubernetes.io/name", "redtier");
        labels.put("app.kubernetes.io/component", COMPONENT);
        return new PodTemplateSpecBuilder()
                .withMetadata(MeshMembership.podMetadata(labels, cluster))
                .withNewSpecLike(PodSpecs.pod(cluster))
                .withImagePullSecrets(SidecarImage.pullSecrets(settings))
                .addNewTopologySpreadConstraint()
                .withMaxSkew(1)
                .withTopologyKey("kubernetes.io/hostname")
                .withWhenUnsatisfiable("ScheduleAnyway")
                .withNewLabelSelector()
                .withMatchLabels(selector(cluster))
                .endLabelSelector()
                .endTopologySpreadConstraint()
                .withContainers(container(cluster, settings, configuration, tls))
                .withVolumes(
                        tls
                                ? List.of(PodParts.secretVolume("tls", ClusterNames.certificateSecret(cluster)))
                                : List.of())
                .endSpec()
                .build();
    }

    private static Container container(
            RedisCluster cluster, ImageSettings settings, List<EnvVar> configuration, boolean tls) {
        ContainerBuilder container = SidecarImage.server(COMPONENT, PodParts.port("redis", RedisPorts.REDIS), settings)
                .withEnv(configuration)
                .addToEnv(new EnvVar("REDTIER_LOG_FORMAT", settings.logFormat().name(), null))
                .withVolumeMounts(tls ? List.of(PodParts.mount("tls", CERTIFICATE, true)) : List.of());
        ResourceRequirements given = cluster.getSpec().getExternalAccess().getResources();
        return (given == null ? container : container.withResources(given)).build();
    }
}
