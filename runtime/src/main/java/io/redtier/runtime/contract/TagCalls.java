package io.redtier.runtime.contract;

import io.redtier.runtime.document.CacheEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Builds the script calls that invalidate tags, for the library and the operator. Pure functions. */
public final class TagCalls {
    /** The script that writes and reads the tag log. */
    public static final String LOG = "cache_tags";
    /** The script that invalidates a whole cache for readers that do not know tags. */
    public static final String GENERATION = "cache_tags_generation";

    private static final Duration LONGEST_LOAD = Duration.ofDays(1);
    /** The TTL that a suspended cache had before is unknown. */
    private static final Duration LONGEST_TTL = Duration.ofDays(30);

    private TagCalls() {}

    /**
     * A place in the log.
     *
     * @param version all invalidations up to this version are known
     * @param tag     the tag that was invalidated with this version, by which Redis detects a lost end of the log; or empty
     */
    public record Position(long version, String tag) {}

    /** The keys and arguments of one call. */
    public record Call(List<String> keys, List<String> arguments) {}

    /**
     * Returns the call of {@link #LOG} for a caller that keeps no copy of the log.
     *
     * @param caches one or more caches with the same key prefix, by name
     */
    public static Call invalidate(Map<String, CacheEntry> caches, long[] hashes) {
        return invalidate(caches, hashes, new Position(-1, ""), 0);
    }

    /** Returns the call of {@link #LOG} that invalidates tags, and reads the log from a position. */
    public static Call invalidate(Map<String, CacheEntry> caches, long[] hashes, Position position, long seen) {
        Duration kept = caches.values().stream()
                .map(TagCalls::kept)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        String keyPrefix = caches.values().iterator().next().keyPrefix();
        boolean near = caches.values().stream().anyMatch(CacheEntry::hasNearCache);
        List<String> arguments = arguments(position, seen, kept, near ? KeySchema.nearChannel(keyPrefix) : "");
        for (long hash : hashes) {
            arguments.add(HexFormat.of().toHexDigits(hash));
        }
        return new Call(List.of(KeySchema.tagLogKey(keyPrefix)), arguments);
    }

    /** Returns the call of {@link #LOG} that reads the log from a position. */
    public static Call read(String keyPrefix, Position position, long seen) {
        return new Call(List.of(KeySchema.tagLogKey(keyPrefix)), arguments(position, seen, Duration.ZERO, ""));
    }

    private static List<String> arguments(Position position, long seen, Duration kept, String channel) {
        return new ArrayList<>(List.of(
                Long.toString(position.version()),
                position.tag(),
                Long.toString(seen),
                Long.toString(kept.toMillis()),
                channel));
    }

    /** Returns the calls of {@link #GENERATION}, one for each of the caches that has tags. */
    public static List<Call> generations(Map<String, CacheEntry> caches) {
        return caches.entrySet().stream()
                .filter(cache -> cache.getValue().hasTags())
                .map(cache -> generation(cache.getKey(), cache.getValue()))
                .toList();
    }

    private static Call generation(String name, CacheEntry cache) {
        String prefix = cache.keyPrefix();
        return new Call(
                List.of(KeySchema.generationKey(prefix, name), KeySchema.generationCopyKey(prefix, name)),
                List.of(
                        Long.toString(kept(cache).toMillis()),
                        cache.hasNearCache() ? KeySchema.nearChannel(prefix) : "",
                        name + "!"));
    }

    /** Returns how long an invalidation can still apply to a value. */
    private static Duration kept(CacheEntry cache) {
        return (cache.suspended() ? LONGEST_TTL : cache.ttl()).multipliedBy(2).plus(LONGEST_LOAD);
    }
}
