package io.redtier.runtime.declared;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.declared.PolicyFields.Field;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects properties such as {@code products.near-cache.ttl} into the JSON of a policy document. Not thread-safe. */
final class PolicyTree {
    /** A field, and for a list optionally an index and a field of the element. */
    private static final Pattern FIELD = Pattern.compile("([^\\[\\]]+)(?:\\[([0-9]{1,3})](?:\\.(.+))?)?");

    private final ObjectNode root = JsonNodeFactory.instance.objectNode();

    ObjectNode root() {
        return root;
    }

    /**
     * Sets a property of a section. Names of entries may contain dots, and may be in brackets or quotes.
     *
     * @return false if it names no field
     */
    boolean set(String section, String property, String value) {
        Map<String, Field> fields = new HashMap<>();
        PolicyFields.of(section).forEach(known -> fields.putIfAbsent(PolicyFields.relaxed(known.property()), known));
        for (int dot = property.indexOf('.'); dot > 0; dot = property.indexOf('.', dot + 1)) {
            String name = property.substring(0, dot);
            boolean quoted = name.matches("\\[.*]|\".*\"");
            Matcher rest = FIELD.matcher(property.substring(dot + 1));
            if (!rest.matches() || !quoted && name.matches("[\\[\"].*")) {
                continue;
            }
            Optional<Field> field = Optional.ofNullable(fields.get(PolicyFields.relaxed(rest.group(1))));
            if (field.isPresent()) {
                ObjectNode entry =
                        root.withObjectProperty(section).withObjectProperty(quoted ? unquoted(section, name) : name);
                return set(entry, field.get(), rest.group(2), rest.group(3), value);
            }
        }
        return false;
    }

    private static String unquoted(String section, String quoted) {
        String name = quoted.substring(1, quoted.length() - 1);
        return section.equals("caches") ? KeySchema.cacheName(name) : name;
    }

    private static boolean set(ObjectNode entry, Field field, String index, String part, String value) {
        ObjectNode parent = entry;
        for (String step : field.path().subList(0, field.path().size() - 1)) {
            parent = parent.withObjectProperty(step);
        }
        String name = field.path().get(field.path().size() - 1);
        if (!field.isList()) {
            parent.set(name, PolicyFields.value(field.type(), value));
            return index == null;
        }
        if (index != null) {
            return setElement(parent.withArrayProperty(name), Integer.parseInt(index), field, part, value);
        }
        ArrayNode list = parent.putArray(name);
        Arrays.stream(value.split(",", -1))
                .filter(element -> !element.isBlank())
                .forEach(element -> setElement(list, list.size(), field, null, element));
        return true;
    }

    private static boolean setElement(ArrayNode list, int index, Field field, String part, String value) {
        while (list.size() <= index) {
            list.add(field.hasObjects() ? list.objectNode() : list.nullNode());
        }
        if (!field.hasObjects()) {
            list.set(index, PolicyFields.value(field.type(), value));
            return part == null;
        }
        ObjectNode element = (ObjectNode) list.get(index);
        RecordComponent[] components = field.type().getRecordComponents();
        if (part == null) {
            // The short form, such as Header:X-User-Id. Its second value may contain colons.
            String[] values = value.split(":", 2);
            for (int i = 0; i < values.length; i++) {
                if (!values[i].isEmpty() || i == values.length - 1) {
                    setComponent(element, components[i], values[i]);
                }
            }
            return true;
        }
        Optional<RecordComponent> component = Arrays.stream(components)
                .filter(known -> PolicyFields.relaxed(known.getName()).equals(PolicyFields.relaxed(part)))
                .findFirst();
        component.ifPresent(known -> setComponent(element, known, value));
        return component.isPresent();
    }

    private static void setComponent(ObjectNode element, RecordComponent component, String value) {
        if (component.getType() == List.class) {
            ArrayNode list = element.putArray(component.getName());
            Arrays.stream(value.split(",", -1)).map(String::strip).forEach(list::add);
        } else {
            element.set(component.getName(), PolicyFields.value(component.getType(), value));
        }
    }
}
