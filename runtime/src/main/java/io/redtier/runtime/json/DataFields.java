package io.redtier.runtime.json;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.redtier.runtime.reflect.InstanceFields;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Decides which fields of a payload must arrive. Pure functions. */
final class DataFields {
    private DataFields() {}

    /** Compilers and tools put {@code $} into the names of their own fields, such as the delegate of a lazy Kotlin property. */
    static boolean holdsData(Field field) {
        return !Modifier.isTransient(field.getModifiers())
                && !field.getName().contains("$")
                && field.trySetAccessible();
    }

    /**
     * Returns the properties that a subclass of a JDK collection or map has added, of which Jackson writes none. Other
     * implementations of these interfaces keep their elements in their fields, so they have no such properties.
     */
    static List<Field> ofContainer(ObjectMapper json, Object value) {
        Class<?> type = value.getClass();
        if (!(value instanceof Collection<?> || value instanceof Map<?, ?>) || InstanceFields.isJdk(type)) {
            return List.of();
        }
        Class<?> base = type;
        while (!InstanceFields.isJdk(base)) {
            base = base.getSuperclass();
        }
        if (base == Object.class || Modifier.isAbstract(base.getModifiers())) {
            return List.of();
        }
        List<String> properties =
                json.getSerializationConfig().introspect(json.constructType(type)).findProperties().stream()
                        .filter(BeanPropertyDefinition::couldSerialize)
                        .map(BeanPropertyDefinition::getInternalName)
                        .toList();
        return InstanceFields.of(type).stream()
                .filter(field -> holdsData(field) && properties.contains(field.getName()))
                .toList();
    }

    /** Returns the name that a naming strategy has made of a property's name; null if none of the names is similar. */
    static String renamed(String property, Collection<?> names) {
        return names.contains(property)
                ? property
                : names.stream()
                        .map(String::valueOf)
                        .filter(name -> name.replaceAll("[-_.]", "").equalsIgnoreCase(property))
                        .findFirst()
                        .orElse(null);
    }

    /** Returns whether the application has declared that a field is not part of the value. */
    static boolean isIgnored(ObjectMapper json, Field field, Class<?> owner) {
        JsonIgnore annotation = field.getAnnotation(JsonIgnore.class);
        if (annotation != null && annotation.value()) {
            return true;
        }
        BeanDescription writing = json.getSerializationConfig().introspect(json.constructType(owner));
        if (json.getSerializationConfig()
                .getDefaultPropertyIgnorals(owner, writing.getClassInfo())
                .findIgnoredForSerialization()
                .contains(field.getName())) {
            return true;
        }
        // Only the description for reading lists ignored getters, and only after it has collected its properties.
        BeanDescription reading = json.getDeserializationConfig().introspect(writing.getType());
        List<BeanPropertyDefinition> unused = reading.findProperties();
        return reading.getIgnoredPropertyNames().contains(field.getName())
                && writing.findProperties().stream()
                        .noneMatch(property -> property.getInternalName().equals(field.getName()));
    }
}
