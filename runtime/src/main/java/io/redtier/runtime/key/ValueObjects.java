package io.redtier.runtime.key;

import io.redtier.runtime.reflect.InstanceFields;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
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
                throw new IllegalStateException("cannot find the equals method of the key's class", e);
            }
        }
    };

    private ValueObjects() {}

    static boolean hasEquals(Class<?> type) {
        return HAS_EQUALS.get(type);
    }

    /**
     * What identifies a key.
     *
     * @param type   the most general class of which an instance can be equal to it
     * @param fields by name; those that are null or 0 are omitted
     */
    record Identity(Class<?> type, Map<String, Object> fields) {}

    static Identity identify(Object key) throws UnstableKeyException {
        try {
            Object copy = mostGeneralCopy(key, key.getClass());
            if (copy == null) {
                throw new UnstableKeyException(key.getClass(), "is not equal to a copy of itself", false);
            }
            Class<?> type = copy.getClass();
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
            return new Identity(type, identifying);
        } catch (IllegalAccessException | RuntimeException | LinkageError e) {
            throw new UnstableKeyException(key.getClass(), "has fields that cannot be read", true);
        }
    }

    /** Returns an equal copy of the given class or a superclass; null if there is none. */
    private static Object mostGeneralCopy(Object key, Class<?> type) throws IllegalAccessException {
        if (InstanceFields.isJdk(type)) {
            return null;
        }
        Object general = mostGeneralCopy(key, type.getSuperclass());
        if (general != null || Modifier.isAbstract(type.getModifiers())) {
            return general;
        }
        Object copy = SerializableClassRegistry.getInstance().lookup(type).callNonInitConstructor(Object.class);
        for (Field field : InstanceFields.of(type)) {
            field.set(copy, field.get(key));
        }
        return isEqual(key, copy) ? copy : null;
    }

    private static boolean isEqual(Object key, Object copy) {
        try {
            return key.equals(copy) && copy.equals(key);
        } catch (RuntimeException needsTheClearedField) {
            return false;
        }
    }
}
