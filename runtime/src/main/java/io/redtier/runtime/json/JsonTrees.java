package io.redtier.runtime.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Compares stored JSON with the JSON of the value that was read from it. Pure functions. */
final class JsonTrees {
    private JsonTrees() {}

    /** Returns whether {@code whole} has every property of {@code part}, with the same value. */
    static boolean contains(JsonNode whole, JsonNode part) {
        if (whole.isObject() && part.isObject()) {
            for (Map.Entry<String, JsonNode> property : part.properties()) {
                if (!contains(whole.path(property.getKey()), property.getValue())) {
                    return false;
                }
            }
            return true;
        }
        if (whole.isArray() && part.isArray()) {
            boolean same = whole.size() == part.size();
            for (int i = 0; same && i < whole.size(); i++) {
                same = contains(whole.get(i), part.get(i));
            }
            return same;
        }
        return whole.equals(part);
    }

    /** Returns the paths of the properties that have data in {@code stored}, and that {@code other} lacks. */
    static Set<String> skipped(JsonNode stored, JsonNode other) {
        Set<String> skipped = new HashSet<>();
        forEachPath(stored, "", skipped::add);
        forEachPath(other, "", skipped::remove);
        return skipped;
    }

    private static void forEachPath(JsonNode node, String path, Consumer<String> action) {
        if (node.isArray()) {
            node.forEach(element -> forEachPath(element, path, action));
        }
        for (Map.Entry<String, JsonNode> property : node.properties()) {
            JsonNode value = property.getValue();
            if (!value.isNull() && !(value.isContainerNode() && value.isEmpty())) {
                String child = path + "." + property.getKey();
                action.accept(child);
                forEachPath(value, child, action);
            }
        }
    }
}
