package io.redtier.manifests.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.compiler.injection.InjectionRules;
import io.redtier.compiler.routes.Route;
import io.redtier.compiler.routes.RouteReader;
import io.redtier.compiler.rules.AllowedListeners;
import io.redtier.crds.UseConsent;
import io.redtier.crds.policy.RouteKind;
import io.redtier.manifests.read.Manifest;
import io.redtier.runtime.document.Workload;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The workloads, Services, namespaces, routes and Secrets of the files. They are not validated. Immutable. */
final class OtherObjects {

    static final String NAME_LABEL = "kubernetes.io/metadata.name";

    private record Key(String group, String kind, String namespace, String name) {}

    private final Map<Key, Manifest> objects = new LinkedHashMap<>();

    OtherObjects(List<Manifest> manifests) {
        manifests.forEach(manifest -> objects.put(
                new Key(
                        manifest.group(),
                        manifest.kind(),
                        manifest.kind().equals("Namespace") ? "" : manifest.namespace(),
                        manifest.name()),
                manifest));
    }

    private Optional<JsonNode> find(String group, String kind, String namespace, String name) {
        return Optional.ofNullable(objects.get(new Key(group, kind, namespace, name)))
                .map(Manifest::json);
    }

    /** Returns whether the files have this workload. */
    boolean has(Workload workload) {
        return Stream.of("apps", "batch")
                .anyMatch(group -> find(group, workload.kind(), workload.namespace(), workload.name())
                        .isPresent());
    }

    List<Manifest> all() {
        return List.copyOf(objects.values());
    }

    List<Manifest> services(String namespace) {
        return objects.values().stream()
                .filter(object -> object.group().isEmpty()
                        && object.kind().equals("Service")
                        && object.namespace().equals(namespace))
                .toList();
    }

    boolean asksForSidecar(Workload workload) {
        return withSidecar(workload).findAny().isPresent();
    }

    /** Returns the manifests of a workload whose pods ask for the sidecar. */
    Stream<Manifest> withSidecar(Workload workload) {
        return objects.values().stream()
                .filter(object -> workload.equals(new Workload(object.namespace(), object.kind(), object.name())))
                .filter(object -> InjectionRules.asksForSidecar(
                        PodTemplate.of(object).label().asText()));
    }

    boolean hasNamespace(String name) {
        return find("", "Namespace", "", name).isPresent();
    }

    /** Returns the labels of a namespace, including the label that the API server gives each namespace. */
    Map<String, String> namespaceLabels(String name) {
        Map<String, String> labels = new HashMap<>();
        find("", "Namespace", "", name)
                .ifPresent(namespace -> labels.putAll(strings(namespace.at("/metadata/labels"))));
        labels.put(NAME_LABEL, name);
        return labels;
    }

    boolean hasSecret(String namespace, String name) {
        return find("", "Secret", namespace, name).isPresent();
    }

    /** Returns a Secret that has the opt-in label, or null. */
    Secret usableSecret(String namespace, String name) {
        return find("", "Secret", namespace, name)
                .filter(json -> UseConsent.ALLOWED.equals(
                        json.at("/metadata/labels").path(UseConsent.LABEL).asText()))
                .map(json -> {
                    Map<String, String> data = strings(json.path("data"));
                    data.replaceAll((key, value) -> value.replace("\n", ""));
                    strings(json.path("stringData"))
                            .forEach((key, value) -> data.put(
                                    key, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8))));
                    Secret secret = new Secret();
                    secret.setData(data);
                    return secret;
                })
                .orElse(null);
    }

    /** Returns the manifests of a namespace's routes of one kind. */
    List<Manifest> routes(String namespace, RouteKind kind) {
        return objects.values().stream()
                .filter(object -> object.namespace().equals(namespace)
                        && RouteKind.of(object.group(), object.kind()).equals(Optional.of(kind)))
                .toList();
    }

    Route read(RouteKind kind, Manifest route) {
        String namespace = route.namespace();
        return RouteReader.read(kind, inNamespace(route.json(), namespace), (place, name) -> find(
                        RouteKind.GATEWAY_API, RouteKind.Gateway.name(), place, name)
                .map(gateway -> AllowedListeners.of(inNamespace(gateway, place), namespace, namespaceLabels(namespace)))
                .orElse(MissingNode.getInstance()));
    }

    private static JsonNode inNamespace(JsonNode object, String namespace) {
        JsonNode copy = object.deepCopy();
        if (copy.get("metadata") instanceof ObjectNode metadata) {
            metadata.put("namespace", namespace);
        }
        return copy;
    }

    private static Map<String, String> strings(JsonNode map) {
        Map<String, String> strings = new HashMap<>();
        map.properties()
                .forEach(entry -> strings.put(entry.getKey(), entry.getValue().asText("")));
        return strings;
    }
}
