package io.redtier.runtime.graph;

import java.io.IOException;
import java.io.InvalidClassException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.marshalling.SimpleClassResolver;
import org.jboss.marshalling.Unmarshaller;

/** Names classes together with their version, and rejects a class that has changed or is not allowed. Thread-safe. */
final class VersionedClasses extends SimpleClassResolver {
    private final AllowedClasses allowed;
    private final boolean restricted;
    private final Map<String, Class<?>> resolved = new ConcurrentHashMap<>();

    /** @param restricted whether only {@code allowed} classes are resolved */
    VersionedClasses(ClassLoader loader, AllowedClasses allowed, boolean restricted) {
        super(true, loader);
        this.allowed = allowed;
        this.restricted = restricted;
    }

    @Override
    public String getClassName(Class<?> type) {
        allowed.addStored(type);
        return ClassTraits.of(type).versionedName();
    }

    @Override
    public Class<?> resolveClass(Unmarshaller unmarshaller, String versionedName, long serialVersionUid)
            throws IOException {
        Class<?> known = resolved.get(versionedName);
        if (known != null) {
            return known;
        }
        int separator = versionedName.indexOf(ClassTraits.VERSION_SEPARATOR);
        Class<?> type;
        try {
            // Without initializing it: no code of the class runs before it is allowed.
            type = Class.forName(
                    separator < 0 ? versionedName : versionedName.substring(0, separator), false, getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new InvalidClassException("the entry refers to a class that is not on this application's class path");
        }
        if (restricted && !allowed.allows(type)) {
            throw new InvalidClassException(type.getName(), "this class is not allowed in an unsigned entry");
        }
        if (!ClassTraits.of(type).versionedName().equals(versionedName)) {
            throw new InvalidClassException(
                    type.getName(), "the fields of the class have changed since the entry was stored");
        }
        resolved.put(versionedName, type);
        return type;
    }

    @Override
    public Class<?> resolveProxyClass(Unmarshaller unmarshaller, String[] interfaces) throws IOException {
        if (restricted) {
            throw new InvalidClassException("an unsigned entry may not contain a dynamic proxy");
        }
        Class<?>[] types = new Class<?>[interfaces.length];
        for (int i = 0; i < types.length; i++) {
            types[i] = resolveClass(unmarshaller, interfaces[i], 0);
        }
        return Proxy.newProxyInstance(getClassLoader(), types, (proxy, method, arguments) -> null)
                .getClass();
    }
}
