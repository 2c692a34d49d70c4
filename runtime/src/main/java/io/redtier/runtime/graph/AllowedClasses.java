package io.redtier.runtime.graph;

import com.fasterxml.jackson.databind.JavaType;
import io.redtier.runtime.json.JsonShape;
import io.redtier.runtime.reflect.InstanceFields;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The classes that an unsigned entry may name: JDK values and collections, classes that the declared type leads to and
 * their subclasses, and classes that this process has itself stored in the cache. Thread-safe.
 */
public final class AllowedClasses {
    private static final Set<String> JDK_PACKAGES = Set.of("java.math", "java.time", "java.util");
    private static final Set<String> JDK_CLASSES = Set.of(
            "java.lang.Object",
            "java.lang.Number",
            "java.lang.Enum",
            "java.lang.Record",
            "java.lang.String$CaseInsensitiveComparator",
            "java.net.URI",
            "java.sql.Date",
            "java.sql.Time",
            "java.sql.Timestamp");
    private static final int MAX_DEPTH = 32;

    private final JavaType declared;
    private final Set<Class<?>> stored;
    private volatile Set<Class<?>> reachable;

    /** Creates the rules of a cache whose values have no declared type. */
    public AllowedClasses() {
        this(null, ConcurrentHashMap.newKeySet());
    }

    private AllowedClasses(JavaType declared, Set<Class<?>> stored) {
        this.declared = declared;
        this.stored = stored;
    }

    /** Returns the rules of the same cache for a reader of one type. */
    public AllowedClasses forType(JavaType type) {
        return new AllowedClasses(type, stored);
    }

    void addStored(Class<?> type) {
        stored.add(type);
    }

    boolean allows(Class<?> type) {
        if (stored.contains(type)
                || type.isEnum() && InstanceFields.isJdk(type)
                || type.getNestHost() == Substitutes.class) {
            return true;
        }
        if (InstanceFields.isJdk(type)) {
            return JDK_PACKAGES.contains(type.getPackageName()) || JDK_CLASSES.contains(type.getName());
        }
        Set<Class<?>> known = reachable();
        return known.contains(type)
                || known.stream().anyMatch(other -> other.isAssignableFrom(type) || type.isAssignableFrom(other));
    }

    private Set<Class<?>> reachable() {
        Set<Class<?>> classes = reachable;
        if (classes == null) {
            classes = new HashSet<>();
            collect(declared, classes, new HashSet<>(), 0);
            reachable = classes;
        }
        return classes;
    }

    /** JDK types are left out: everything is a subclass of Object, and much is one of Serializable or Comparable. */
    private static void collect(JavaType type, Set<Class<?>> classes, Set<JavaType> seen, int depth) {
        if (type == null || depth > MAX_DEPTH || !seen.add(type)) {
            return;
        }
        collect(type.getContentType(), classes, seen, depth + 1);
        type.getBindings().getTypeParameters().forEach(parameter -> collect(parameter, classes, seen, depth + 1));
        Class<?> raw = type.getRawClass();
        if (raw.isArray() || InstanceFields.isJdk(raw)) {
            return;
        }
        classes.add(raw);
        for (Field field : InstanceFields.of(raw)) {
            if (!Modifier.isTransient(field.getModifiers())) {
                collect(JsonShape.typeOf(field, type), classes, seen, depth + 1);
            }
        }
    }
}
