package io.redtier.runtime.invalidation;

import io.redtier.runtime.proxy.CacheSteps;

/** A marker that invalidates other values by getting a version that it never had before. */
public interface VersionMarker<T> extends CacheSteps.Marker {
    /** Returns a marker with a new version. Storing the same version again could make invalidated values valid. */
    T renewed();

    Role role();

    /** Why a version is stored, which decides how much memory it may take. */
    enum Role {
        /** A load needs a version, and there is none. It invalidates nothing, so it is stored and evicted like a value. */
        INITIAL,
        /** An invalidation. It adds a key only while there is room, because a missing version is a miss. */
        OPTIONAL
    }

    /** Returns the role of a marker; null for any other value. */
    static Role roleOf(Object value) {
        return value instanceof VersionMarker<?> version ? version.role() : null;
    }
}
