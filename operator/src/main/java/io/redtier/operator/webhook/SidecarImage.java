package io.redtier.operator.webhook;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.redtier.operator.admission.ResourceFit;

/** The image of the sidecar, which is also that of the gateway, and what it needs to run. Pure. */
public final class SidecarImage {

    private static final long USER = 1001;

    private SidecarImage() {}

    /** A container with this image. */
    public static ContainerBuilder container(String name, InjectionSettings settings) {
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
    public static ResourceRequirements fallback(InjectionSettings settings) {
        return ResourceFit.fallback(
                settings.cpuRequest(), settings.cpuLimit(), settings.memoryRequest(), settings.memoryLimit());
    }
}
