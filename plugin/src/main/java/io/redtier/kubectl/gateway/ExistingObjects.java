package io.redtier.kubectl.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.kube.Kubectl;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The Kubernetes objects that a gateway's configuration has to coexist with. */
@FunctionalInterface
public interface ExistingObjects {

    /** Stands for all namespaces. */
    String EVERYWHERE = "";

    /**
     * Returns the objects of a resource in a namespace. The list is empty if the CRD is not installed.
     *
     * @param resource the plural name with the API group
     * @return empty if the user may not list the objects
     */
    Optional<List<JsonNode>> list(String resource, String namespace);

    /** Returns the object of this name; empty if it is missing or cannot be read. */
    default Optional<JsonNode> find(String resource, String namespace, String name) {
        return list(resource, namespace).orElse(List.of()).stream()
                .filter(object -> Kubectl.name(object).equals(name))
                .findFirst();
    }

    /** Returns the objects that kubectl can read. Each list is requested once. */
    static ExistingObjects of(Kubectl kubectl) {
        Map<List<String>, Optional<List<JsonNode>>> lists = new HashMap<>();
        return (resource, namespace) -> lists.computeIfAbsent(
                List.of(resource, namespace),
                key -> (namespace.equals(EVERYWHERE) ? kubectl.inAllNamespaces() : kubectl.inNamespace(namespace))
                        .listIfAllowed(resource));
    }
}
