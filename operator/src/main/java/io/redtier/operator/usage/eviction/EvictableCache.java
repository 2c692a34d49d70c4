package io.redtier.operator.usage.eviction;

import io.redtier.operator.usage.Owner;

/** A declared cache whose values can be loaded again. */
public record EvictableCache(Owner owner, String keyPrefix) {

    /** Returns the start of all keys of this cache, {@code <keyPrefix><cache>:}. */
    public String stem() {
        return keyPrefix + owner.name() + ":";
    }
}
