package io.redtier.runtime.reflect;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Lists and reads the fields that hold an object's state. Thread-safe. */
public final class InstanceFields {
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            if (isJdk(type) || type.isInterface()) {
                return List.of();
            }
            List<Field> fields = new ArrayList<>(of(type.getSuperclass()));
            Arrays.stream(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .sorted(Comparator.comparing(Field::getName))
                    .forEach(fields::add);
            fields.forEach(Field::trySetAccessible);
            return List.copyOf(fields);
        }
    };

    private InstanceFields() {}

    /** Returns the instance fields in the order of serialization: superclass first, then by name. Omits those of JDK classes. */
    public static List<Field> of(Class<?> type) {
        return FIELDS.get(type);
    }

    /** Returns whether a class is part of the JDK, whose fields are closed to reflection. */
    public static boolean isJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
    }

    /** Returns whether a field is transient bookkeeping that a tool such as Lombok or Hibernate has added. */
    public static boolean isGenerated(Field field) {
        return Modifier.isTransient(field.getModifiers()) && field.getName().startsWith("$");
    }

    /**
     * Returns the value of a field.
     *
     * @throws IllegalArgumentException if the field's module does not open its package
     */
    public static Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalArgumentException(
                    "module " + field.getDeclaringClass().getModule().getName() + " does not open package "
                            + field.getDeclaringClass().getPackageName(),
                    e);
        }
    }
}
