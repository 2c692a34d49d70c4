package io.redtier.compiler.advice;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.recording.format.CacheEvent;
import io.redtier.runtime.recording.format.CacheEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Compares consecutive loads of a key between which nobody has invalidated it. Pure.
 *
 * @param changed            how many of the compared reloads found another value
 * @param maxStalenessMicros the longest time for which such an old value was cached
 */
record MissingInvalidations(long compared, long changed, long maxStalenessMicros) {
    /** An application changes the origin first and invalidates a little later, and the instances' times differ slightly. */
    private static final long GRACE_MICROS = 2_000_000;

    static MissingInvalidations find(List<List<CacheEvent>> keys, CacheEntry cache, long durationMicros) {
        // An invalidation by tag or by path shows only in the version of a later load.
        boolean needsLaterLoad = cache.hasTags() || cache.http() != null;
        long compared = 0;
        long changed = 0;
        long staleness = 0;
        for (List<CacheEvent> events : keys) {
            List<CacheEvent> loads = new ArrayList<>();
            TreeSet<Long> invalidations = new TreeSet<>();
            for (CacheEvent event : events) {
                if (event.kind() == Kind.LOAD) {
                    loads.add(event);
                } else if (event.kind() == Kind.INVALIDATION || event.kind() == Kind.WRITE) {
                    invalidations.add(event.micros());
                }
            }
            for (int i = 1; i < loads.size() - (needsLaterLoad ? 1 : 0); i++) {
                CacheEvent before = loads.get(i - 1);
                CacheEvent reload = loads.get(i);
                CacheEvent later = loads.get(Math.min(i + 1, loads.size() - 1));
                long from = before.micros() - GRACE_MICROS;
                long to = reload.micros() + 1_000L * Math.max(0, reload.value().loadMillis()) + GRACE_MICROS;
                if (from < 0
                        || to > durationMicros
                        || !invalidations.subSet(from, to).isEmpty()
                        || before.value().version() != reload.value().version()
                        || later.value().version() != reload.value().version()) {
                    continue;
                }
                compared++;
                if (before.value().digest() != reload.value().digest()) {
                    changed++;
                    long ttl = 1_000
                            * Math.min(cache.ttl().toMillis(), before.value().maxTtlMillis());
                    staleness = Math.max(staleness, Math.min(ttl, reload.micros() - before.micros()));
                }
            }
        }
        return new MissingInvalidations(compared, changed, staleness);
    }
}
