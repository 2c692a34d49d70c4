package io.redtier.runtime.json;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Creates the mapper that reads the library's JSON into classes which were written for Kotlin or Jackson 3. */
final class ReadingMapper {
    static final boolean HAS_JACKSON_3 = isPresent("tools.jackson.databind.annotation.JsonPOJOBuilder");
    private static final boolean HAS_KOTLIN_REFLECT = isPresent("kotlin.reflect.full.KClasses");

    private ReadingMapper() {}

    /** Returns an extended copy of the library's mapper; null if the class path has nothing that needs one. */
    static ObjectMapper of(ObjectMapper library) {
        boolean kotlin = HAS_KOTLIN_REFLECT
                && library.getRegisteredModuleIds().stream()
                        .noneMatch(id -> id.toString().toLowerCase(Locale.ROOT).contains("kotlin"));
        if (!kotlin && !HAS_JACKSON_3) {
            return null;
        }
        return library.copy().registerModule(new SimpleModule("redtier-reading") {
            @Override
            public void setupModule(SetupContext context) {
                if (HAS_JACKSON_3) {
                    Jackson3Annotations.addTo(context, library);
                }
                if (kotlin) {
                    KotlinClasses.addTo(context, library);
                }
            }
        });
    }

    /** Returns the declared aliases of a member, and the name with which the library writes the property of a class. */
    static List<PropertyName> aliases(ObjectMapper library, Annotated member, Class<?> owner, String property) {
        List<PropertyName> aliases = new ArrayList<>(Objects.requireNonNullElse(
                library.getDeserializationConfig().getAnnotationIntrospector().findPropertyAliases(member), List.of()));
        aliases.add(PropertyName.construct(writtenName(library, owner, property)));
        return aliases;
    }

    /** Returns the name with which the library writes a property, such as {@code active} for {@code isActive}. */
    static String writtenName(ObjectMapper library, Class<?> owner, String property) {
        String getter = "get" + Character.toUpperCase(property.charAt(0)) + property.substring(1);
        return library.getSerializationConfig().introspect(library.constructType(owner)).findProperties().stream()
                .filter(written -> written.hasGetter()
                        && List.of(getter, property)
                                .contains(withoutSuffix(written.getGetter().getName())))
                .map(BeanPropertyDefinition::getName)
                .findFirst()
                .orElse(property);
    }

    /** Removes what Kotlin appends to a method's name: a hash for value classes, and the module for internal members. */
    static String withoutSuffix(String method) {
        return method.replaceFirst("[-$].*", "");
    }

    private static boolean isPresent(String name) {
        try {
            Class.forName(name, false, ReadingMapper.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException | LinkageError absent) {
            return false;
        }
    }
}
