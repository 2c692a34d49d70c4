package io.redtier.kubectl.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.redtier.kubectl.kube.Kubectl;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A route, ListenerSet or Gateway of Gateway API, to which policies of Envoy Gateway attach.
 *
 * @param json a missing node if the object cannot be read
 */
record ApiObject(String kind, String namespace, String name, JsonNode json) {

    static final String GATEWAY = "Gateway";
    static final String LISTENER_SET = "ListenerSet";

    static String resource(String kind) {
        return kind.toLowerCase(Locale.ROOT) + "s.gateway.networking.k8s.io";
    }

    static ApiObject read(ExistingObjects existing, String kind, String namespace, String name) {
        return new ApiObject(
                kind,
                namespace,
                name,
                existing.find(resource(kind), namespace, name).orElse(MissingNode.getInstance()));
    }

    static ApiObject of(String kind, JsonNode json) {
        return new ApiObject(kind, Kubectl.namespace(json), Kubectl.name(json), json);
    }

    /** Returns the Gateways and ListenerSets that this object attaches to, and the Gateways of those ListenerSets. */
    List<ApiObject> ancestors(ExistingObjects existing) {
        return parentRefs()
                .filter(ref ->
                        kindOf(ref).equals(GATEWAY) || (kindOf(ref).equals(LISTENER_SET) && !kind.equals(LISTENER_SET)))
                .map(ref -> read(
                        existing,
                        kindOf(ref),
                        ref.path("namespace").asText(namespace),
                        ref.path("name").asText()))
                .flatMap(parent -> Stream.concat(Stream.of(parent), parent.ancestors(existing).stream()))
                .distinct()
                .toList();
    }

    boolean isChildOf(ApiObject parent) {
        return parentRefs()
                .anyMatch(ref -> kindOf(ref).equals(parent.kind)
                        && ref.path("namespace").asText(namespace).equals(parent.namespace)
                        && ref.path("name").asText().equals(parent.name));
    }

    private Stream<JsonNode> parentRefs() {
        return json.at("/spec/parentRef").isObject()
                ? Stream.of(json.at("/spec/parentRef"))
                : json.at("/spec/parentRefs").valueStream();
    }

    private static String kindOf(JsonNode ref) {
        return ref.path("kind").asText(GATEWAY);
    }

    /** Returns whether a policy attaches to this object, or to one of its listeners or rules. */
    boolean isTargetOf(JsonNode policy) {
        return references(policy).findAny().isPresent() || isSelectedBy(policy);
    }

    /** Returns whether a policy attaches to all of this object. */
    boolean isWholeTargetOf(JsonNode policy) {
        return references(policy).anyMatch(ref -> !ref.has("sectionName")) || isSelectedBy(policy);
    }

    private Stream<JsonNode> references(JsonNode policy) {
        return Stream.concat(
                        Stream.of(policy.at("/spec/targetRef")),
                        policy.at("/spec/targetRefs").valueStream())
                .filter(ref -> Kubectl.namespace(policy).equals(namespace)
                        && ref.path("kind").asText().equals(kind)
                        && ref.path("name").asText().equals(name));
    }

    /** A selector counts as matching an object whose labels are unknown. */
    private boolean isSelectedBy(JsonNode policy) {
        return policy.at("/spec/targetSelectors")
                .valueStream()
                .filter(selector -> selector.path("kind").asText().equals(kind))
                .filter(selector -> Kubectl.namespace(policy).equals(namespace)
                        || !selector.at("/namespaces/from").asText("Same").equals("Same"))
                .anyMatch(selector -> json.isMissingNode() || LabelSelectors.selects(selector, json));
    }

    @Override
    public String toString() {
        return kind + " " + namespace + "/" + name;
    }
}
