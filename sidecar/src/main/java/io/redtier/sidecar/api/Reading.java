package io.redtier.sidecar.api;

import io.redtier.runtime.RawJson;
import io.redtier.runtime.cache.handle.PolicySteps;
import io.redtier.runtime.document.CacheEntry;

/** A call that reads one cached value. */
record Reading(Call call, String key, CacheEntry policy, PolicySteps<RawJson> steps, boolean lease, boolean refresh) {

    String sizeKey() {
        return call.name() + '/' + key;
    }

    /** Only a claim finds a change that waits to be written behind. */
    boolean claims() {
        return lease || policy.writeBehind() != null;
    }
}
