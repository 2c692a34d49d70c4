package io.redtier.compiler.injection;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The proxy that a service mesh has injected into a pod. API servers call webhooks in the order of their names, so the
 * meshes have already run, and they are not called again for our sidecar.
 */
public enum MeshProxy {
    ISTIO("traffic.sidecar.istio.io/excludeInboundPorts", "-d", "istio-proxy", "istio-init", "istio-validation"),
    LINKERD(
            "config.linkerd.io/skip-inbound-ports",
            "--inbound-ports-to-ignore",
            "linkerd-proxy",
            "linkerd-init",
            "linkerd-network-validator");

    private final String annotation;
    private final String option;
    private final String proxy;
    private final String setup;
    private final String validation;

    /**
     * @param annotation lists the inbound ports that bypass the proxy, for the mesh's CNI plugin
     * @param option the same list as an option of the container {@code setup}, which is used without that plugin
     */
    MeshProxy(String annotation, String option, String proxy, String setup, String validation) {
        this.annotation = annotation;
        this.option = option;
        this.proxy = proxy;
        this.setup = setup;
        this.validation = validation;
    }

    /** Returns whether a mesh has injected this container. */
    static boolean isPartOfMesh(Container container) {
        return Stream.of(values()).anyMatch(mesh -> mesh.owns(container));
    }

    /** Returns the first position among the init containers at which the mesh has set up the pod's network. */
    public static int positionAfterMesh(List<Container> initContainers) {
        int position = initContainers.size();
        while (position > 0 && !isPartOfMesh(initContainers.get(position - 1))) {
            position--;
        }
        return position;
    }

    /**
     * Lets connections to {@code port} bypass the proxy, if the pod has one. The kubelet's probes and hooks use no mTLS,
     * and a proxy that is a regular container does not even run until our sidecar has passed its startup probe.
     */
    public static void bypass(Pod pod, int port) {
        for (MeshProxy mesh : values()) {
            if (Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                    .anyMatch(mesh::owns)) {
                mesh.exclude(pod, String.valueOf(port));
            }
        }
    }

    private boolean owns(Container container) {
        return container.getName() != null && Set.of(proxy, setup, validation).contains(container.getName());
    }

    private void exclude(Pod pod, String port) {
        Map<String, String> annotations =
                new LinkedHashMap<>(Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of()));
        annotations.put(annotation, with(annotations.getOrDefault(annotation, ""), port));
        pod.getMetadata().setAnnotations(annotations);
        for (Container container : pod.getSpec().getInitContainers()) {
            List<String> arguments = new ArrayList<>(container.getArgs());
            int value = arguments.indexOf(option) + 1;
            if (setup.equals(container.getName()) && value > 0 && value < arguments.size()) {
                arguments.set(value, with(arguments.get(value), port));
                container.setArgs(arguments);
            }
        }
    }

    private static String with(String ports, String port) {
        if (ports.isBlank()) {
            return port;
        }
        return Stream.of(ports.split(",")).map(String::strip).anyMatch(port::equals) ? ports : ports + "," + port;
    }
}
