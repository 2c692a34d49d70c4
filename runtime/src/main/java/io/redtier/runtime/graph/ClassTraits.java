package io.redtier.runtime.graph;

import io.redtier.runtime.key.Digests;
import io.redtier.runtime.reflect.InstanceFields;
import java.io.Externalizable;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What serialization needs to know of a class.
 *
 * @param isStorable       whether its instances can be serialized
 * @param writesItself     whether it decides what is written, by {@code writeObject}, {@code writeReplace} or {@code
 *                         Externalizable}
 * @param restoresItself   whether it rebuilds its transient state, by {@code readObject} or {@code readResolve}
 * @param isEntity         whether it is a JPA entity, whose getters may query the database
 * @param versionedName    its name and, outside the JDK, a fingerprint of its fields
 */
record ClassTraits(
        boolean isStorable, boolean writesItself, boolean restoresItself, boolean isEntity, String versionedName) {
    static final char VERSION_SEPARATOR = '#';

    private static final Set<Class<?>> OPTIONALS =
            Set.of(Optional.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class);

    private static final ClassValue<ClassTraits> TRAITS = new ClassValue<>() {
        @Override
        protected ClassTraits computeValue(Class<?> type) {
            boolean serializable = Serializable.class.isAssignableFrom(type);
            return new ClassTraits(
                    serializable || OPTIONALS.contains(type) || hasOnlyVisibleState(type),
                    Externalizable.class.isAssignableFrom(type)
                            || serializable && declares(type, Set.of("writeObject", "writeReplace")),
                    serializable && declares(type, Set.of("readObject", "readResolve")),
                    Arrays.stream(type.getAnnotations())
                            .anyMatch(annotation ->
                                    annotation.annotationType().getName().endsWith(".persistence.Entity")),
                    InstanceFields.isJdk(type) ? type.getName() : type.getName() + VERSION_SEPARATOR + version(type));
        }
    };

    static ClassTraits of(Class<?> type) {
        return TRAITS.get(type);
    }

    /** False for threads, streams, sockets and their subclasses, and for lambdas. */
    private static boolean hasOnlyVisibleState(Class<?> type) {
        if (InstanceFields.isJdk(type) || type.isHidden() || type.isInterface()) {
            return false;
        }
        for (Class<?> parent = type.getSuperclass(); parent != null; parent = parent.getSuperclass()) {
            boolean hidesState = InstanceFields.isJdk(parent)
                    && (AutoCloseable.class.isAssignableFrom(parent)
                            || parent == ClassLoader.class
                            || Arrays.stream(parent.getDeclaredFields()).anyMatch(ClassTraits::isPersistent));
            if (hidesState) {
                return false;
            }
        }
        return true;
    }

    private static boolean isPersistent(Field field) {
        return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0;
    }

    private static boolean declares(Class<?> type, Set<String> methods) {
        return type != null
                && !InstanceFields.isJdk(type)
                && (Arrays.stream(type.getDeclaredMethods()).anyMatch(method -> methods.contains(method.getName()))
                        || declares(type.getSuperclass(), methods));
    }

    /** Changes with any field, whatever {@code serialVersionUID} says: a field that an entry lacks would be made up. */
    private static String version(Class<?> type) {
        StringBuilder fields = new StringBuilder();
        for (Field field : InstanceFields.of(type)) {
            if (!InstanceFields.isGenerated(field)) {
                fields.append(field.getDeclaringClass().getName())
                        .append(isPersistent(field) ? '.' : '~')
                        .append(field.getName())
                        .append(':')
                        .append(field.getGenericType().getTypeName())
                        .append(';');
            }
        }
        return Long.toUnsignedString(Digests.fingerprint(fields), Character.MAX_RADIX);
    }
}
