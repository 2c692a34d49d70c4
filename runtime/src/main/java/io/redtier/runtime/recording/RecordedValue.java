package io.redtier.runtime.recording;

import io.redtier.runtime.document.CacheEntry;

/** A cached value whose stored form differs at every load, such as an HTTP response with its date. */
public interface RecordedValue {
    /** Returns a checksum of the parts that change only when the origin changes. */
    int contentChecksum();

    /** Returns a number that changes when the value is invalidated other than by its key, a tag or a purge. */
    int contentVersion();

    /** Returns how long the value is usable even if the policy's {@code ttl} is longer; {@link Long#MAX_VALUE} for no bound. */
    long maxTtlMillis(CacheEntry policy);
}
