package io.redtier.runtime.method;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.io.Serializable;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Reads nested properties of a value as text. It passes through each element of a collection, array or Optional. Thread-safe.
 *
 * @param names of the properties, outermost first
 */
record ValuePath(List<String> names) {
    /** Declared types that say nothing about the value. */
    private static final Set<Class<?>> UNSPECIFIC = Set.of(Object.class, Serializable.class, Comparable.class);

    private static final Set<String> REACTIVE =
            Set.of("reactor.core.publisher", "io.smallrye.mutiny", "kotlinx.coroutines.flow");
    private static final ClassValue<Map<String, AccessibleObject>> PROPERTIES = new ClassValue<>() {
        @Override
        protected Map<String, AccessibleObject> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    /** @throws IllegalArgumentException if the path does not lead to text in values of this type */
    void check(JavaType declared) {
        JavaType type = element(declared);
        if (type.isFinal()) {
            checkFinal(type.getRawClass());
        }
        for (String name : names) {
            if (UNSPECIFIC.contains(type.getRawClass())) {
                return;
            }
            AccessibleObject property = property(type.getRawClass(), name);
            type = element(TypeFactory.defaultInstance()
                    .resolveMemberType(
                            property instanceof Method getter
                                    ? getter.getGenericReturnType()
                                    : ((Field) property).getGenericType(),
                            type.getBindings()));
        }
        if (!UNSPECIFIC.contains(type.getRawClass())) {
            requireScalar(type.getRawClass());
        }
    }

    private void checkFinal(Class<?> type) {
        try {
            if (names.isEmpty()) {
                requireScalar(type);
            } else {
                property(type, names.get(0));
            }
        } catch (IllegalArgumentException invalid) {
            throw new FinalTypeException(invalid);
        }
    }

    private static JavaType element(JavaType type) {
        if (type.isArrayType()) {
            return element(type.getContentType());
        }
        if (type.isTypeOrSubTypeOf(Iterable.class)) {
            JavaType element = type.findSuperType(Iterable.class).containedTypeOrUnknown(0);
            return element.hasRawClass(type.getRawClass()) && !element.hasGenericTypes() ? element : element(element);
        }
        boolean wraps = type.hasRawClass(Optional.class)
                || type.isTypeOrSubTypeOf(CompletionStage.class)
                || REACTIVE.contains(type.getRawClass().getPackageName());
        return wraps ? element(type.containedTypeOrUnknown(0)) : type;
    }

    /** @throws IllegalArgumentException if the value lacks a property, or the path does not lead to text */
    void read(Object value, Consumer<String> texts) {
        read(value, 0, texts);
    }

    private void read(Object value, int depth, Consumer<String> texts) {
        if (value == null) {
            return;
        }
        if (value instanceof Optional<?> optional) {
            read(optional.orElse(null), depth, texts);
        } else if (value instanceof Iterable<?> elements) {
            elements.forEach(element -> read(element, depth, texts));
        } else if (value.getClass().isArray()) {
            for (int i = 0; i < Array.getLength(value); i++) {
                read(Array.get(value, i), depth, texts);
            }
        } else if (depth < names.size()) {
            read(get(value, names.get(depth)), depth + 1, texts);
        } else {
            requireScalar(value.getClass());
            texts.accept(value instanceof Enum<?> constant ? constant.name() : value.toString());
        }
    }

    private static Object get(Object value, String name) {
        AccessibleObject property = property(value.getClass(), name);
        try {
            return property instanceof Method getter ? getter.invoke(value) : ((Field) property).get(value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "cannot read the property \"" + name + "\" of "
                            + value.getClass().getName(),
                    e);
        }
    }

    private static void requireScalar(Class<?> type) {
        boolean scalar = type.isPrimitive() && type != void.class
                || CharSequence.class.isAssignableFrom(type)
                || Number.class.isAssignableFrom(type)
                || Enum.class.isAssignableFrom(type)
                || type == Boolean.class
                || type == Character.class
                || type == UUID.class
                || type.getPackageName().equals("java.time");
        if (!scalar) {
            throw new IllegalArgumentException(
                    "a " + type.getName() + " cannot be part of a tag or TTL; name a property of it, such as .id");
        }
    }

    private static AccessibleObject property(Class<?> type, String name) {
        return PROPERTIES.get(type).computeIfAbsent(name, missing -> {
            AccessibleObject found = getter(type, name)
                    .or(() -> field(type, name))
                    .orElseThrow(() -> new IllegalArgumentException(
                            type.getName() + " has no property \"" + name + "\"; name a getter or a field"));
            found.trySetAccessible();
            return found;
        });
    }

    private static Optional<AccessibleObject> getter(Class<?> type, String name) {
        String capitalized = Character.toUpperCase(name.charAt(0)) + name.substring(1);
        List<String> candidates = List.of(name, "get" + capitalized, "is" + capitalized);
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getParameterCount() == 0 && candidates.contains(method.getName()))
                .min(Comparator.comparing(Method::isBridge))
                .map(AccessibleObject.class::cast);
    }

    private static Optional<AccessibleObject> field(Class<?> type, String name) {
        return type == null
                ? Optional.empty()
                : Arrays.stream(type.getDeclaredFields())
                        .filter(field -> field.getName().equals(name))
                        .findFirst()
                        .map(AccessibleObject.class::cast)
                        .or(() -> field(type.getSuperclass(), name));
    }
}
