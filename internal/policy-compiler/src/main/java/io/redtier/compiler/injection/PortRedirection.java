package io.redtier.compiler.injection;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.TCPSocketAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Redirects the port of an app to the sidecar: Services that name it as their target reach the sidecar, and the app
 * keeps its number.
 *
 * @param container that has the port; null with a problem
 * @param port      with a name; null with a problem, and in a worker pod, whose sidecar has no proxy
 * @param problem   why there is none, for people; null if there is one
 */
public record PortRedirection(Container container, ContainerPort port, String problem) {
    static final String PORT = "redtier.io/port";
    private static final String USUAL = "http";
    private static final String NONE = "none";

    /** The named port that the annotation {@code redtier.io/port} names, else the only one, else the one named http. */
    public static PortRedirection of(Pod pod) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        String wanted = annotations == null ? null : annotations.get(PORT);
        List<PortRedirection> named = new ArrayList<>();
        for (Container container : pod.getSpec().getContainers()) {
            for (ContainerPort port : container.getPorts()) {
                boolean tcp = port.getProtocol() == null || port.getProtocol().equals("TCP");
                if (port.getName() != null && tcp && !MeshProxy.isPartOfMesh(container)) {
                    named.add(new PortRedirection(container, port, null));
                }
            }
        }
        String names = named.stream().map(found -> found.port().getName()).collect(Collectors.joining(", "));
        boolean worker = wanted == null ? named.isEmpty() : wanted.equals(NONE);
        if (worker && LocalApiAnnotations.isEnabled(pod) && !appContainers(pod).isEmpty()) {
            return new PortRedirection(appContainers(pod).get(0), null, null);
        }
        if (named.isEmpty()) {
            return none("no container has a named port; name the port that Services target, for example ports: [{name:"
                    + " http, containerPort: 8080}], and set their targetPort to that name; for a worker, set the annotation "
                    + LocalApiAnnotations.API);
        }
        if (wanted == null && named.size() == 1) {
            return named.get(0);
        }
        String name = wanted == null ? USUAL : wanted;
        return named.stream()
                .filter(found -> found.port().getName().equals(name))
                .findFirst()
                .orElseGet(() -> none(
                        wanted == null
                                ? "the pod has several named ports (" + names + "); set the annotation " + PORT
                                        + " to the port that the sidecar should take over"
                                : "annotation " + PORT + " names port \"" + wanted
                                        + "\", but the pod's named ports are " + names));
    }

    /** Returns the containers that no mesh has injected. */
    public static List<Container> appContainers(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .filter(container -> !MeshProxy.isPartOfMesh(container))
                .toList();
    }

    private static PortRedirection none(String problem) {
        return new PortRedirection(null, null, problem);
    }

    /**
     * Has the name mean the sidecar's port. What refers to it within the container keeps meaning the app itself. Before
     * Kubernetes 1.33 Services look for names among the ports of usual containers alone, and all containers of a pod
     * share their ports.
     */
    public void takeOver() {
        String name = port.getName();
        IntOrString number = new IntOrString(port.getContainerPort());
        Stream.of(container.getLivenessProbe(), container.getReadinessProbe(), container.getStartupProbe())
                .forEach(probe -> renumber(probe, name, number));
        if (container.getLifecycle() != null) {
            renumber(container.getLifecycle().getPostStart(), name, number);
            renumber(container.getLifecycle().getPreStop(), name, number);
        }
        port.setName(null);
        List<ContainerPort> ports = new ArrayList<>(container.getPorts());
        ports.add(new ContainerPort(SidecarNames.PROXY_PORT, null, null, name, "TCP"));
        container.setPorts(ports);
    }

    private static void renumber(Probe probe, String name, IntOrString number) {
        if (probe != null) {
            renumber(probe.getHttpGet(), name, number);
            renumber(probe.getTcpSocket(), name, number);
        }
    }

    private static void renumber(LifecycleHandler handler, String name, IntOrString number) {
        if (handler != null) {
            renumber(handler.getHttpGet(), name, number);
            renumber(handler.getTcpSocket(), name, number);
        }
    }

    private static void renumber(HTTPGetAction action, String name, IntOrString number) {
        if (action != null
                && action.getPort() != null
                && name.equals(action.getPort().getStrVal())) {
            action.setPort(number);
        }
    }

    private static void renumber(TCPSocketAction action, String name, IntOrString number) {
        if (action != null
                && action.getPort() != null
                && name.equals(action.getPort().getStrVal())) {
            action.setPort(number);
        }
    }
}
