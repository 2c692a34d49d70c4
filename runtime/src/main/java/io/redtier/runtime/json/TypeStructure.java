package io.redtier.runtime.json;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.reflect.InstanceFields;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * Describes a type by the names and types of its JSON properties. The names of the application's classes are left out, so
 * a renamed class, or the same class in another application, has the same structure. Not thread-safe.
 */
public final class TypeStructure {
    /** Ends generic types that expand without end. */
    private static final int MAX_CLASSES = 200;

    private final ObjectMapper json;
    private final StringBuilder text = new StringBuilder();
    private final Map<JavaType, Integer> described = new HashMap<>();

    private TypeStructure(ObjectMapper json) {
        this.json = json;
    }

    /** Returns the structure of a type. A change to this text turns all labeled entries into misses. */
    public static String of(ObjectMapper json, JavaType type) {
        TypeStructure structure = new TypeStructure(json);
        structure.add(type);
        return structure.text.toString();
    }

    /** Returns whether a type has only strings, booleans, trees and untyped values, which take JSON as it is. */
    public static boolean isPlain(JavaType type) {
        if (type.isContainerType() || type.isReferenceType()) {
            return isPlain(type.getContentType());
        }
        Class<?> raw = JsonShape.boxed(type.getRawClass());
        return raw == String.class || raw == Boolean.class || isUntyped(raw);
    }

    private static boolean isUntyped(Class<?> type) {
        return type == Object.class
                || type == RawJson.class
                || JsonNode.class.isAssignableFrom(type)
                || Jackson3Trees.isTree(type);
    }

    private void add(JavaType type) {
        Class<?> raw = JsonShape.boxed(type.getRawClass());
        if (isUntyped(raw)) {
            text.append('?');
        } else if (raw.isEnum()) {
            Arrays.stream(raw.getEnumConstants())
                    .forEach(constant -> text.append('|').append(((Enum<?>) constant).name()));
        } else if (type.isReferenceType()) {
            add(type.getContentType());
        } else if (InstanceFields.isJdk(raw) && !type.isContainerType()) {
            text.append(raw.getName());
        } else if (type.isArrayType() || InstanceFields.isJdk(raw)) {
            addContainer(type);
        } else if (described.containsKey(type) || described.size() >= MAX_CLASSES) {
            text.append('#').append(described.get(type));
        } else {
            described.put(type, described.size());
            if (type.isContainerType()) {
                addContainer(type);
            } else {
                addClass(type);
            }
        }
    }

    private void addContainer(JavaType type) {
        text.append('[');
        if (type.isMapLikeType()) {
            add(type.getKeyType());
            text.append(':');
        }
        add(type.getContentType());
        text.append(']');
    }

    private void addClass(JavaType type) {
        BeanDescription bean = json.getSerializationConfig().introspect(type);
        if (bean.findJsonValueAccessor() != null) {
            add(bean.findJsonValueAccessor().getType());
            return;
        }
        text.append('{');
        bean.findProperties().stream()
                .filter(BeanPropertyDefinition::couldSerialize)
                .sorted(Comparator.comparing(BeanPropertyDefinition::getName))
                .forEach(property -> {
                    text.append(property.getName()).append(':');
                    add(property.getAccessor().getType());
                    text.append(',');
                });
        JsonSubTypes subtypes = type.getRawClass().getAnnotation(JsonSubTypes.class);
        if (subtypes != null) {
            Arrays.stream(subtypes.value()).forEach(subtype -> add(json.constructType(subtype.value())));
        }
        text.append('}');
    }
}
