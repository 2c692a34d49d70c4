package io.redtier.runtime.tag;

import io.redtier.runtime.contract.TagCalls.Position;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The invalidations of tags that this process knows. Holds at most about 1.25 times as many as Redis. Thread-safe. */
final class TagIndex {
    private static final int MIN_PRUNED_SIZE = 1_000;

    private final Map<Long, Long> versions = new ConcurrentHashMap<>();
    private volatile long floor;
    private volatile Position position = new Position(0, "");
    private int pruneAbove = MIN_PRUNED_SIZE;

    Position position() {
        return position;
    }

    /** Returns whether no known invalidation applies to a value. */
    boolean isCurrent(EntryTags tags) {
        for (long hash : tags.hashes()) {
            Long version = versions.get(hash);
            if (version != null && version > tags.position()) {
                return false;
            }
        }
        // Last, because an invalidation is removed only after the floor has risen above it.
        return tags.hashes().length == 0 || tags.position() >= floor;
    }

    /** See {@link TagLog#fingerprint}. */
    int fingerprint(EntryTags tags) {
        long sum = 0;
        for (long hash : tags.hashes()) {
            long version = versions.getOrDefault(hash, 0L);
            // A value that was invalidated during its load differs from the previous value and from the next.
            sum += hash + (version > tags.position() ? ~version : version);
        }
        return Long.hashCode(sum);
    }

    void add(long hash, long version) {
        versions.merge(hash, version, Math::max);
    }

    synchronized void raiseFloor(long newFloor) {
        floor = Math.max(floor, newFloor);
        if (versions.size() > pruneAbove) {
            versions.values().removeIf(version -> version <= floor);
            pruneAbove = MIN_PRUNED_SIZE + versions.size() + versions.size() / 4;
        }
    }

    /** Moves the position, after all invalidations up to it have been added. */
    synchronized void advance(Position next) {
        if (next.version() > position.version()) {
            position = next;
        }
    }

    int size() {
        return versions.size();
    }
}
