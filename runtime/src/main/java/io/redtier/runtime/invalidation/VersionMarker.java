package io.redtier.runtime.invalidation;

import io.redtier.runtime.CacheSteps;

/** A marker that invalidates other values by getting a version that it never had before. */
public interface VersionMarker<T> extends CacheSteps.Marker {
    /** Returns a marker with a new version. Storing the same version again could make invalidated values valid. */
    T renewed();
}
