package io.redtier.runtime.reflect;

import java.lang.reflect.Method;
import java.util.Optional;

/** Asks Hibernate, if the application has it, what an entity has not loaded yet. Thread-safe. */
public final class LazyLoading {
    private static final String PACKAGE = "org.hibernate.";

    private static final ClassValue<Optional<LazyLoading>> OF_CLASS = new ClassValue<>() {
        @Override
        protected Optional<LazyLoading> computeValue(Class<?> type) {
            try {
                return isManaged(type)
                        ? Optional.of(
                                new LazyLoading(Class.forName(PACKAGE + "Hibernate", true, type.getClassLoader())))
                        : Optional.empty();
            } catch (ReflectiveOperationException onlyAnotherLibraryOfThatPackage) {
                return Optional.empty();
            }
        }
    };

    private final Method isInitialized;
    private final Method isPropertyInitialized;
    private final Method unproxy;

    private LazyLoading(Class<?> hibernate) throws NoSuchMethodException {
        this.isInitialized = hibernate.getMethod("isInitialized", Object.class);
        this.isPropertyInitialized = hibernate.getMethod("isPropertyInitialized", Object.class, String.class);
        this.unproxy = hibernate.getMethod("unproxy", Object.class);
    }

    /** Returns the checks for Hibernate's collections, proxies and enhanced entities; empty for other classes. */
    public static Optional<LazyLoading> of(Class<?> type) {
        return OF_CLASS.get(type);
    }

    /** Returns whether a class is Hibernate's own. Its transient fields tie it to a session and are not data. */
    public static boolean isHibernate(Class<?> type) {
        return type.getName().startsWith(PACKAGE);
    }

    private static boolean isManaged(Class<?> type) {
        if (type == null) {
            return false;
        }
        for (Class<?> implemented : type.getInterfaces()) {
            if (isHibernate(implemented)) {
                return true;
            }
        }
        return isManaged(type.getSuperclass());
    }

    public boolean isLoaded(Object value) {
        return (Boolean) call(isInitialized, value);
    }

    public boolean isLoaded(Object entity, String property) {
        return (Boolean) call(isPropertyInitialized, entity, property);
    }

    /** Returns the entity behind a loaded proxy, and any other value unchanged. */
    public Object unproxied(Object value) {
        return call(unproxy, value);
    }

    private static Object call(Method method, Object... arguments) {
        try {
            return method.invoke(null, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("Hibernate." + method.getName() + " failed", e);
        }
    }
}
