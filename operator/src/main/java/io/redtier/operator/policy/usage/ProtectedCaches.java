package io.redtier.operator.policy.usage;

import io.redtier.operator.policy.model.DeclaredCache;
import io.redtier.operator.policy.watch.DeclaredCaches.OnCluster;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The record of the caches that hold, or recently held, the only copy of their values. Immutable.
 *
 * @param fields the content of the hash {@link #KEY}, which dev/stored-formats.md describes
 */
record ProtectedCaches(Map<String, String> fields) {

    static final String KEY = "redtier:protected-caches";

    private static final Pattern FIELD = Pattern.compile("\\S+ ([^/ ]+)/([^/ ]+)/([^/ ]+)");
    private static final Pattern VALUE = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\d{1,18})");

    /** Tells whether a workload may still store values under an earlier document. */
    interface Instances {
        boolean mayRunUpTo(Workload workload, long generation);
    }

    /**
     * @param generation of the last document that declared an only copy
     * @param until when the last such value has expired, in ms since 1970; 0 while more can be stored
     */
    private record Protection(long ttlMillis, long generation, long until) {

        static Optional<Protection> read(String value) {
            return Optional.of(VALUE.matcher(value))
                    .filter(Matcher::matches)
                    .map(parts -> new Protection(
                            Long.parseLong(parts.group(1)),
                            Long.parseLong(parts.group(2)),
                            Long.parseLong(parts.group(3))));
        }

        /** Values that were stored under a longer TTL keep that TTL. */
        Protection including(DeclaredCache cache) {
            return new Protection(
                    Math.max(ttlMillis, cache.entry().ttl().toMillis()), Math.max(generation, cache.generation()), 0);
        }

        String write(long newUntil) {
            return ttlMillis + " " + generation + " " + newUntil;
        }
    }

    /**
     * Returns the record with new declarations, and without expired protections. An unreadable field stays and protects.
     *
     * @param grace how long an instance that does not report may keep its earlier document
     */
    ProtectedCaches next(OnCluster declared, Instances instances, Duration grace, Instant now) {
        Map<String, String> next = new HashMap<>(fields);
        Stream.concat(declared.current().stream(), declared.unrecorded().stream())
                .filter(DeclaredCache::holdsOnlyCopy)
                .forEach(cache -> Protection.read(next.getOrDefault(field(cache), "0 0 0"))
                        .ifPresent(before ->
                                next.put(field(cache), before.including(cache).write(0))));
        Set<String> ended = new HashSet<>(next.keySet());
        declared.current().stream().filter(DeclaredCache::holdsOnlyCopy).forEach(cache -> ended.remove(field(cache)));
        for (String field : ended) {
            Matcher parts = FIELD.matcher(field);
            Protection protection = Protection.read(next.get(field)).orElse(null);
            if (protection == null || !parts.matches()) {
                continue;
            }
            Workload workload = new Workload(parts.group(1), parts.group(2), parts.group(3));
            if (instances.mayRunUpTo(workload, protection.generation())) {
                next.put(field, protection.write(0));
            } else if (protection.until() == 0) {
                next.put(field, protection.write(now.plus(grace).toEpochMilli() + protection.ttlMillis()));
            } else if (protection.until() < now.toEpochMilli()) {
                next.remove(field);
            }
        }
        return new ProtectedCaches(next);
    }

    /** Returns the end of the protection by the stem of each cache; {@link Instant#MAX} if it has no end yet. */
    Map<String, Instant> ends() {
        Map<String, Instant> ends = new HashMap<>();
        fields.forEach((field, value) -> ends.merge(
                field.split(" ", 2)[0],
                Protection.read(value)
                        .filter(protection -> protection.until() > 0)
                        .map(protection -> Instant.ofEpochMilli(protection.until()))
                        .orElse(Instant.MAX),
                (one, other) -> one.isAfter(other) ? one : other));
        return ends;
    }

    private static String field(DeclaredCache cache) {
        Workload workload = cache.workload();
        return cache.stem() + " " + workload.namespace() + "/" + workload.kind() + "/" + workload.name();
    }
}
