package io.redtier.runtime.key;

import io.redtier.runtime.reflect.InstanceFields;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jboss.marshalling.reflect.SerializableClassRegistry;

/**
 * Finds the fields that a class's {@code equals} depends on. It clears the fields of a copy one by one, and restores those
 * without which the copy is not equal to the original. An entity that compares only its id is thus identified by its id,
 * and a cached hash code is ignored. Thread-safe.
 */
final class ValueObjects {
    private static final ClassValue<Boolean> HAS_EQUALS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            try {
                return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException("every class has equals", e);
            }
        }
    };

    private ValueObjects() {}

    static boolean hasEquals(Class<?> type) {
        return HAS_EQUALS.get(type);
    }

    /** Returns the fields that identify a key, by name. Fields that are null or 0 are omitted. */
    static Map<String, Object> identifyingFields(Object key) throws UnstableKeyException {
        Class<?> type = key.getClass();
        try {
            Object copy = SerializableClassRegistry.getInstance().lookup(type).callNonInitConstructor(Object.class);
            for (Field field : InstanceFields.of(type)) {
                field.set(copy, field.get(key));
            }
            if (!isEqual(key, copy)) {
                throw new UnstableKeyException(type, "is not equal to a copy of itself", false);
            }
            Map<String, Object> identifying = new LinkedHashMap<>();
            for (Field field : InstanceFields.of(type)) {
                Object value = field.get(key);
                Object blank =
                        field.getType().isPrimitive() ? Array.get(Array.newInstance(field.getType(), 1), 0) : null;
                if (!Objects.equals(blank, value)) {
                    field.set(copy, blank);
                    if (!isEqual(key, copy)) {
                        field.set(copy, value);
                        identifying.put(field.getDeclaringClass().getName() + '.' + field.getName(), value);
                    }
                }
            }
            return identifying;
        } catch (IllegalAccessException | RuntimeException | LinkageError e) {
            throw new UnstableKeyException(type, "has fields that cannot be read", true);
        }
    }

    private static boolean isEqual(Object key, Object copy) {
        try {
            return key.equals(copy) && copy.equals(key);
        } catch (RuntimeException needsTheClearedField) {
            return false;
        }
    }
}
