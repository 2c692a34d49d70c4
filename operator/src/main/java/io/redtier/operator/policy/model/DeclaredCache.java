package io.redtier.operator.policy.model;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.Workload;

/**
 * A cache as the policy document of one workload declares it.
 *
 * @param generation of the document
 */
public record DeclaredCache(Workload workload, long generation, String name, CacheEntry entry) {

    /** Returns the start of all keys of this cache, {@code <keyPrefix><cache>:}. */
    public String stem() {
        return entry.keyPrefix() + name + ":";
    }

    /** Returns whether Redis may hold the only copy of the values. */
    public boolean holdsOnlyCopy() {
        return entry.holdsOnlyCopy();
    }
}
