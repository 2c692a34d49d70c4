package io.redtier.sidecar.api;

import io.redtier.runtime.contract.TagNames;
import io.redtier.runtime.document.CacheEntry;
import java.time.Duration;
import java.util.List;

/**
 * The query parameters of a call that stores cached values.
 *
 * @param ttl null for the policy's
 */
record WriteOptions(List<String> tags, Duration ttl) {

    /** Fails if a parameter is invalid, or if the policy does not allow it. */
    static WriteOptions of(Call call, CacheEntry policy) {
        List<String> tags = call.target().values("tag");
        TagNames.checkForValue(tags);
        if (!tags.isEmpty() && !policy.hasTags()) {
            throw ApiException.badRequest(
                    "cache \"" + call.name() + "\" does not enable tags; set tags: {enabled: true} in its policy");
        }
        Duration ttl = call.target().duration("ttl", null);
        if (ttl != null && ttl.isZero()) {
            throw ApiException.badRequest("the parameter ttl is zero; use 1ms or more");
        }
        return new WriteOptions(tags, ttl);
    }
}
