package io.redtier.runtime.graph;

import io.redtier.runtime.reflect.Constants;
import io.redtier.runtime.reflect.InstanceFields;
import java.io.Serializable;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/** Replaces objects that cannot be written as they are, and restores them. Pure. */
final class Substitutes {
    /** Stands for a singleton, see {@link Constants}. */
    record Constant(Class<?> type, String name) implements Serializable {}

    /** Stands for a {@code new Object()}, which classes use as a monitor. */
    record Monitor() implements Serializable {}

    private Substitutes() {}

    /** Returns whether a value is a JDK view, such as {@code subList} or {@code keySet}, that a copy can stand in for. */
    static boolean isView(Object value) {
        return !(value instanceof Serializable)
                && (value instanceof Collection || value instanceof Map || value instanceof Map.Entry)
                && !(value instanceof SortedSet || value instanceof SortedMap || value instanceof Queue)
                && InstanceFields.isJdk(value.getClass());
    }

    static Object replace(Object value) {
        if (value.getClass() == Object.class) {
            return new Monitor();
        }
        if (isView(value)) {
            return copy(value);
        }
        String constant = Constants.nameOf(value);
        return constant == null ? value : new Constant(value.getClass(), constant);
    }

    private static Object copy(Object view) {
        if (view instanceof Map.Entry<?, ?> entry) {
            return new AbstractMap.SimpleImmutableEntry<>(entry);
        }
        if (view instanceof Map<?, ?> map) {
            return new LinkedHashMap<>(map);
        }
        return view instanceof Set<?> set ? new LinkedHashSet<>(set) : new ArrayList<>((Collection<?>) view);
    }

    static Object restore(Object value) {
        if (value instanceof Constant constant) {
            return Constants.named(constant.type(), constant.name());
        }
        return value instanceof Monitor ? new Object() : value;
    }
}
