package io.redtier.operator.policy.ratelimitservice;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.operator.Labels;
import io.redtier.operator.PodParts;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.admission.ResourceFit;
import io.redtier.operator.image.ImageSettings;
import io.redtier.operator.image.ProxyEnvironment;
import io.redtier.operator.image.SidecarImage;
import io.redtier.operator.image.TracingEnvironment;
import io.redtier.operator.mesh.MeshSettings;
import io.redtier.runtime.document.Workload;
import java.util.Map;

/** Builds the Deployment of a rate limit service, which runs the sidecar image with the argument {@code ratelimit}. */
final class ServiceDeployment {

    /** The labels that select the pods. Selectors are immutable, so never change them. */
    static final Map<String, String> SELECTOR = Map.of(Labels.COMPONENT, RateLimitService.COMPONENT);

    /** The kubelet and Prometheus are often outside the mesh. */
    private static final MeshSettings MESH = new MeshSettings(String.valueOf(RateLimitService.MANAGEMENT_PORT), "", "");

    private static final String POLICY = "redtier-policy";
    private static final String BINDING = "redtier-binding";

    private ServiceDeployment() {}

    static Deployment of(
            ObjectMeta metadata, ServiceSettings settings, ImageSettings injection, NamespaceLimits limits) {
        PodSpec pod = pod(RateLimitService.workload(metadata.getNamespace()), settings, injection);
        new ResourceFit(limits, settings.resources(), SidecarImage.fallback(injection))
                .applyTo(pod, RateLimitService.COMPONENT);
        ObjectMeta podMetadata = new ObjectMetaBuilder()
                .addToLabels(SELECTOR)
                .addToLabels("app.kubernetes.io/name", "redtier")
                .addToLabels("app.kubernetes.io/component", RateLimitService.COMPONENT)
                .build();
        return new DeploymentBuilder()
                .withMetadata(metadata)
                .withNewSpec()
                .withReplicas(settings.replicas())
                .withNewSelector()
                .withMatchLabels(SELECTOR)
                .endSelector()
                .withNewStrategy()
                .withType("RollingUpdate")
                .withNewRollingUpdate()
                .withNewMaxUnavailable(0)
                .withNewMaxSurge(1)
                .endRollingUpdate()
                .endStrategy()
                .withNewTemplate()
                .withMetadata(MESH.addTo(podMetadata, settings.mesh()))
                .withSpec(pod)
                .endTemplate()
                .endSpec()
                .build();
    }

    /** The service drains its connections on SIGTERM, so it needs no preStop hook. */
    private static PodSpec pod(Workload workload, ServiceSettings settings, ImageSettings injection) {
        return new PodSpecBuilder()
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withImagePullSecrets(SidecarImage.pullSecrets(injection))
                .withTopologySpreadConstraints(spread("kubernetes.io/hostname"), spread(Labels.ZONE))
                .withContainers(container(settings, injection))
                .addNewVolume()
                .withName(POLICY)
                .withNewConfigMap()
                .withName(PublishedNames.configMap(workload))
                .endConfigMap()
                .endVolume()
                .addToVolumes(PodParts.secretVolume(BINDING, PublishedNames.bindingSecret(workload)))
                .build();
    }

    /** Pods that a rollout replaces do not count, or both new pods could end up on the same Kubernetes node. */
    private static TopologySpreadConstraint spread(String topologyKey) {
        return new TopologySpreadConstraintBuilder()
                .withMaxSkew(1)
                .withTopologyKey(topologyKey)
                .withWhenUnsatisfiable("ScheduleAnyway")
                .withNewLabelSelector()
                .withMatchLabels(SELECTOR)
                .endLabelSelector()
                .withMatchLabelKeys("pod-template-hash")
                .build();
    }

    private static Container container(ServiceSettings settings, ImageSettings injection) {
        ContainerBuilder container = SidecarImage.container(RateLimitService.COMPONENT, injection)
                .withArgs("ratelimit")
                .withEnv(new EnvVar("REDTIER_LOG_FORMAT", injection.logFormat().name(), null))
                .addAllToEnv(ProxyEnvironment.of(injection))
                .addAllToEnv(TracingEnvironment.of(injection.tracing(), "redtier-ratelimit"))
                .withPorts(
                        PodParts.port("http", RateLimitService.HTTP_PORT),
                        PodParts.port("grpc", RateLimitService.GRPC_PORT),
                        PodParts.port("redtier-metrics", RateLimitService.MANAGEMENT_PORT))
                .withStartupProbe(probe("/health/live", 1, 120))
                .withLivenessProbe(probe("/health/live", 10, 6))
                .withReadinessProbe(probe("/health/ready", 2, 5))
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withVolumeMounts(
                        PodParts.mount(POLICY, "/etc/redtier/policy", true),
                        PodParts.mount(BINDING, "/etc/redtier/binding", true));
        return settings.resources() == null
                ? container.build()
                : container
                        .editResources()
                        .addToRequests(settings.resources().getRequests())
                        .addToLimits(settings.resources().getLimits())
                        .endResources()
                        .build();
    }

    /** A flood slows all pods down together, and must not take them all out of the Service. */
    private static Probe probe(String path, int periodSeconds, int failures) {
        return SidecarImage.probe(RateLimitService.MANAGEMENT_PORT, path, periodSeconds, 5, failures);
    }
}
