package io.redtier.kubectl.rollback;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.crds.ApiVersions;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Removes the version {@code v1} from the managed fields of an object. The API server fails every server-side apply, such
 * as the operator's status updates, while a field manager names a version that the CRD no longer has. Pure.
 */
public final class ManagedFields {

    private static final String STABLE = "redtier.io/" + ApiVersions.STABLE;
    private static final String STORAGE = "redtier.io/" + ApiVersions.STORAGE;
    private static final String ENTRIES = "/metadata/managedFields/";

    private ManagedFields() {}

    /**
     * Returns a JSON patch that moves the entries of {@code v1} to {@code v1alpha1}; empty if there are none. Each manager
     * keeps its fields, so a later apply still removes a field that its manifest no longer has.
     */
    public static Optional<String> patch(JsonNode object) {
        ArrayNode patch = JsonNodeFactory.instance.arrayNode();
        JsonNode entries = object.at("/metadata/managedFields");
        ArrayNode removals = patch.arrayNode();
        for (int i = 0; i < entries.size(); i++) {
            JsonNode entry = entries.get(i);
            if (!entry.path("apiVersion").asText().equals(STABLE)) {
                continue;
            }
            OptionalInt stored = storedEntryOfSameManager(entries, entry);
            if (stored.isEmpty()) {
                replace(patch, ENTRIES + i + "/apiVersion").put("value", STORAGE);
            } else {
                // The API server would keep only one of two entries with the same manager and version.
                replace(patch, ENTRIES + stored.getAsInt() + "/fieldsV1")
                        .set("value", union(entries.get(stored.getAsInt()).path("fieldsV1"), entry.path("fieldsV1")));
                removals.insertObject(0).put("op", "remove").put("path", ENTRIES + i);
            }
        }
        if (patch.isEmpty()) {
            return Optional.empty();
        }
        patch.addAll(removals);
        // The indexes are valid only for this state of the object.
        replace(patch, "/metadata/resourceVersion").set("value", object.at("/metadata/resourceVersion"));
        return Optional.of(patch.toString());
    }

    private static OptionalInt storedEntryOfSameManager(JsonNode entries, JsonNode entry) {
        return IntStream.range(0, entries.size())
                .filter(i -> entries.get(i).path("apiVersion").asText().equals(STORAGE)
                        && Stream.of("manager", "operation", "subresource")
                                .allMatch(key -> entries.get(i).path(key).equals(entry.path(key))))
                .findFirst();
    }

    /** In a field set, an owned field is {@code {}}, or has the key {@code "."} if fields below it are owned too. */
    private static JsonNode union(JsonNode one, JsonNode other) {
        if (one.isMissingNode() || one.equals(other)) {
            return other;
        }
        ObjectNode union = one.deepCopy();
        if (one.isEmpty() || other.isEmpty()) {
            union.putObject(".");
        }
        other.forEachEntry((key, fields) -> union.set(key, union(one.path(key), fields)));
        return union;
    }

    /** Returns whether the last client-side or server-side apply of some tool used a manifest of {@code v1}. */
    public static boolean hasV1Manifest(JsonNode object) {
        String lastApplied = object.at("/metadata/annotations")
                .path("kubectl.kubernetes.io/last-applied-configuration")
                .asText();
        return lastApplied.startsWith("{\"apiVersion\":\"" + STABLE + '"')
                || object.at("/metadata/managedFields")
                        .valueStream()
                        .anyMatch(entry -> entry.path("apiVersion").asText().equals(STABLE)
                                && entry.path("operation").asText().equals("Apply"));
    }

    private static ObjectNode replace(ArrayNode patch, String path) {
        return patch.addObject().put("op", "replace").put("path", path);
    }
}
