package io.redtier.runtime.document;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * The settings of a cache that were added after version 1.2.0. This record is not public, so a new component changes no
 * released constructor. {@link CacheEntry} has an accessor for each component, and JSON has them as fields of the cache.
 * An absent setting is null, so that existing documents keep their revision.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record CacheOptions() {
    static final CacheOptions NONE = new CacheOptions();
}
