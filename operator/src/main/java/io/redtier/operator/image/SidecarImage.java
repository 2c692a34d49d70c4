package io.redtier.operator.image;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.redtier.operator.admission.ResourceFit;
import java.util.List;

/** Builds the resources and the security context of a container that runs the sidecar image. Pure. */
public final class SidecarImage {

    private static final long USER = 1001;

    private SidecarImage() {}

    /** A container with this image. */
    public static ContainerBuilder container(String name, ImageSettings settings) {
        return new ContainerBuilder()
                .withName(name)
                .withImage(settings.image())
                .withNewResources()
                .addToRequests("cpu", new Quantity(settings.cpuRequest()))
                .addToRequests("memory", new Quantity(settings.memoryRequest()))
                .addToLimits("memory", new Quantity(settings.memoryLimit()))
                .endResources()
                .withNewSecurityContext()
                .withRunAsNonRoot(true)
                .withRunAsUser(settings.fixedUser() ? USER : null)
                .withReadOnlyRootFilesystem(true)
                .withAllowPrivilegeEscalation(false)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .endSecurityContext();
    }

    /** Returns the resources of a sidecar or gateway in a namespace that requires requests and limits. */
    public static ResourceRequirements fallback(ImageSettings settings) {
        return ResourceFit.fallback(
                settings.cpuRequest(), settings.cpuLimit(), settings.memoryRequest(), settings.memoryLimit());
    }

    /** Returns a container that runs the program {@code component}, and is ready once its port accepts connections. */
    public static ContainerBuilder server(String component, ContainerPort port, ImageSettings settings) {
        return container(component, settings)
                .withArgs(component)
                .withPorts(port)
                .withNewReadinessProbe()
                .withNewTcpSocket()
                .withNewPort(port.getName())
                .endTcpSocket()
                .withPeriodSeconds(5)
                .endReadinessProbe();
    }

    /** Returns a probe of a health endpoint of the sidecar or the rate limit service. */
    public static Probe probe(int port, String path, int periodSeconds, int timeoutSeconds, int failures) {
        return new ProbeBuilder()
                .withNewHttpGet()
                .withPath(path)
                .withNewPort(port)
                .endHttpGet()
                .withPeriodSeconds(periodSeconds)
                .withTimeoutSeconds(timeoutSeconds)
                .withFailureThreshold(failures)
                .build();
    }

    public static List<LocalObjectReference> pullSecrets(ImageSettings settings) {
        return settings.imagePullSecrets().orElse(List.of()).stream()
                .map(LocalObjectReference::new)
                .toList();
    }
}
