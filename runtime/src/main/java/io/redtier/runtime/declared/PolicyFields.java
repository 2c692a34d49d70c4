package io.redtier.runtime.declared;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.document.QueueEntry;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The fields that properties can set, derived from the records of the policy document. Pure. */
public final class PolicyFields {
    private static final Map<String, Class<?>> SECTIONS = Map.of(
            "caches",
            CacheEntry.class,
            "locks",
            LockEntry.class,
            "queues",
            QueueEntry.class,
            "limits",
            LimitEntry.class);
    /** Set by the operator, read only by the sidecar, or dependent on the token issuers of a RateLimitPolicy. */
    private static final Set<String> NOT_DECLARABLE =
            Set.of("cluster", "policy", "http", "forwardHeaders", "overBudget", "jwt", "claims", "authenticated");

    /**
     * One field.
     *
     * @param path   the names that lead to it in the document
     * @param type   of its value, or of its elements if it is a list
     * @param isList whether it is a list
     */
    public record Field(List<String> path, Class<?> type, boolean isList) {
        /** Returns its name as a property, such as {@code near-cache.max-entries}. */
        public String property() {
            return kebab(String.join(".", path));
        }

        /** Returns whether its elements are objects, such as the parts of a limit's key. */
        boolean hasObjects() {
            return isList && type.isRecord() && type != Network.class;
        }
    }

    private PolicyFields() {}

    /** Returns the names of the sections, such as {@code caches}. */
    public static Set<String> sections() {
        return SECTIONS.keySet();
    }

    /** Returns the fields of an entry of a section. */
    public static List<Field> of(String section) {
        List<Field> fields = new ArrayList<>();
        collect(SECTIONS.get(section), List.of(), fields);
        return fields;
    }

    private static void collect(Class<?> type, List<String> parent, List<Field> fields) {
        for (RecordComponent component : type.getRecordComponents()) {
            if (NOT_DECLARABLE.contains(component.getName())) {
                continue;
            }
            List<String> path = new ArrayList<>(parent);
            path.add(component.getName());
            if (component.getGenericType() instanceof ParameterizedType list) {
                fields.add(new Field(path, (Class<?>) list.getActualTypeArguments()[0], true));
            } else if (component.getType().isRecord()) {
                collect(component.getType(), path, fields);
            } else {
                fields.add(new Field(path, component.getType(), false));
            }
        }
    }

    /** Converts a property's text. What does not fit its type stays text, for the document's validation to report. */
    static JsonNode value(Class<?> type, String written) {
        String text = written.strip();
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        if (type.isEnum()) {
            return nodes.textNode(Arrays.stream(type.getEnumConstants())
                    .map(Object::toString)
                    .filter(constant -> relaxed(constant).equals(relaxed(text)))
                    .findFirst()
                    .orElse(text));
        }
        if (type == boolean.class && Set.of("true", "false").contains(text.toLowerCase(Locale.ROOT))) {
            return nodes.booleanNode(Boolean.parseBoolean(text));
        }
        boolean numeric = type.isPrimitive() && type != boolean.class || type == Long.class || type == Integer.class;
        if (numeric && text.matches("-?[0-9]{1,18}")) {
            return nodes.numberNode(Long.parseLong(text));
        }
        return numeric && text.matches("-?[0-9]+\\.[0-9]+")
                ? nodes.numberNode(new BigDecimal(text))
                : nodes.textNode(text);
    }

    /** Returns a name without case and separators, so that kebab case, camel case and environment variables match. */
    static String relaxed(String name) {
        return name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
    }

    static String kebab(String name) {
        return name.replaceAll("([a-z])([A-Z])", "$1-$2").toLowerCase(Locale.ROOT);
    }

    static String names(String section) {
        return of(section).stream().map(Field::property).collect(Collectors.joining(", "));
    }
}
