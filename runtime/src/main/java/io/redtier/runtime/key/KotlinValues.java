package io.redtier.runtime.key;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes Kotlin's data classes and value classes by their generated methods, without Kotlin's libraries. Thread-safe. */
final class KotlinValues {
    private static final ClassValue<Optional<Accessors>> ACCESSORS = new ClassValue<>() {
        @Override
        protected Optional<Accessors> computeValue(Class<?> type) {
            boolean isKotlin = Arrays.stream(type.getDeclaredAnnotations())
                    .anyMatch(
                            annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"));
            return isKotlin ? valueClass(type).or(() -> dataClass(type)) : Optional.empty();
        }
    };

    /**
     * The methods that read the properties of a class's primary constructor.
     *
     * @param methods in the order of the declaration; a value class has one
     */
    record Accessors(List<Method> methods, boolean isValueClass) {}

    private KotlinValues() {}

    /** Returns the accessors of a data class or value class; empty for any other object, and for null. */
    static Optional<Accessors> accessors(Object value) {
        return value == null ? Optional.empty() : ACCESSORS.get(value.getClass());
    }

    private static Optional<Accessors> valueClass(Class<?> type) {
        return getter(type, "unbox-impl").map(unbox -> new Accessors(List.of(unbox), true));
    }

    private static Optional<Accessors> dataClass(Class<?> type) {
        List<Method> components = new ArrayList<>();
        Optional<Method> next = getter(type, "component1");
        while (next.isPresent()) {
            components.add(next.get());
            next = getter(type, "component" + (components.size() + 1));
        }
        // Any class can declare component functions, but only those of a data class identify an instance.
        boolean isDataClass = methods(type, "copy")
                .anyMatch(copy -> copy.getParameterCount() > 0 && copy.getParameterCount() <= components.size());
        return isDataClass ? Optional.of(new Accessors(List.copyOf(components), false)) : Optional.empty();
    }

    private static Optional<Method> getter(Class<?> type, String name) {
        return methods(type, name)
                .filter(method -> method.getParameterCount() == 0)
                .findFirst();
    }

    /** The compiler appends {@code -hash} to a name if the signature has a value class, and {@code $module} if it is internal. */
    private static Stream<Method> methods(Class<?> type, String name) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> !method.isBridge() && !Modifier.isStatic(method.getModifiers()))
                .filter(method -> method.getName().matches(name + "([-$].*)?"));
    }
}
