package io.redtier.compiler.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.redtier.compiler.rules.ClusterFacts.NamespaceAccess;
import java.util.Map;

/** Reduces a Gateway to the listeners whose host names a namespace may know. Pure. */
public final class AllowedListeners {

    private static final ObjectMapper JSON = new ObjectMapper();

    private AllowedListeners() {}

    /** Returns a Gateway with only those listeners whose {@code allowedRoutes} include the namespace. */
    public static JsonNode of(JsonNode gateway, String namespace, Map<String, String> labels) {
        String owner = gateway.at("/metadata/namespace").asText();
        ObjectNode visible = JSON.createObjectNode();
        visible.putObject("spec")
                .putArray("listeners")
                .addAll(gateway.at("/spec/listeners")
                        .valueStream()
                        .filter(listener ->
                                access(listener.at("/allowedRoutes/namespaces")).admits(owner, namespace, labels))
                        .toList());
        return visible;
    }

    private static NamespaceAccess access(JsonNode namespaces) {
        return switch (namespaces.path("from").asText()) {
            case "All" -> NamespaceAccess.ALL;
            case "Selector" ->
                NamespaceAccess.matching(JSON.convertValue(namespaces.get("selector"), LabelSelector.class));
            default -> NamespaceAccess.SAME;
        };
    }
}
