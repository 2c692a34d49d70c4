package io.redtier.runtime.reflect;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Recognizes objects that their own class holds in a static final field: singletons, Kotlin objects and sentinels. Code
 * compares them by identity, so a copy would not do. Thread-safe.
 */
public final class Constants {
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            if (InstanceFields.isJdk(type) || Enum.class.isAssignableFrom(type)) {
                return List.of();
            }
            return Arrays.stream(type.getDeclaredFields())
                    .filter(field -> Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers()))
                    .filter(field -> field.getType().isAssignableFrom(type) && field.trySetAccessible())
                    .sorted(Comparator.comparing(Field::getName))
                    .toList();
        }
    };

    private Constants() {}

    /** Returns the name of the constant that an object is; null if it is none. */
    @SuppressWarnings("ReferenceEquality")
    public static String nameOf(Object value) {
        for (Field field : FIELDS.get(value.getClass())) {
            if (InstanceFields.read(field, null) == value) {
                return field.getName();
            }
        }
        return null;
    }

    /**
     * Returns a constant by its name.
     *
     * @throws IllegalArgumentException if the class has no such constant
     */
    public static Object named(Class<?> type, String name) {
        return FIELDS.get(type).stream()
                .filter(field -> field.getName().equals(name))
                .map(field -> InstanceFields.read(field, null))
                .filter(type::isInstance)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(type.getName() + " has no such constant"));
    }
}
