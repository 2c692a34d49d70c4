package io.redtier.runtime.cache;

import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.cache.format.EntryMetadata;
import io.redtier.runtime.cache.format.TaggedFormat;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.recording.RecordedValue;
import io.redtier.runtime.recording.format.CacheEvent;
import io.redtier.runtime.recording.format.CacheEvent.Kind;
import io.redtier.runtime.tag.EntryTags;
import java.time.Duration;
import java.util.List;
import java.util.zip.CRC32C;

/** Describes loaded and written values to a recording. While nothing is recorded, each method only checks a flag. */
public final class RecordedStores {
    /** What Redis needs for each key besides its name and its value, as {@code MEMORY USAGE} counts it. */
    private static final int KEY_OVERHEAD = 44;

    /** The default of {@code hash-max-listpack-value}. A longer value turns a Hash into a table. */
    private static final int LONGEST_PACKED_FIELD = 64;

    private static final int TABLE_OVERHEAD = 64;
    private static final int TABLE_OVERHEAD_PER_PART = 18;

    private RecordedStores() {}

    /**
     * @param encoded null if the result is not cached
     * @param atMost  the TTL that the caller allows
     */
    static <T> void loaded(
            CacheSnapshot<T> cache, String key, EncodedEntry<T> encoded, int loadMillis, Duration atMost) {
        if (!cache.tap().isRecording()) {
            return;
        }
        if (encoded == null
                || (encoded.value().value() instanceof RecordedValue value
                        && value.maxTtlMillis(cache.policy()) <= 0)) {
            cache.tap().uncached(key);
        } else {
            Duration bound = atMost.equals(cache.policy().ttl()) ? null : atMost;
            // The duration was rounded up, and the load must not precede its read.
            cache.tap().stored(key, Kind.LOAD, () -> describe(cache, key, encoded, Math.max(0, loadMillis - 1), bound));
        }
    }

    /** Call this after the change, which is recorded as an invalidation. {@code encoded} may be null. */
    public static <T> void written(CacheSnapshot<T> cache, String key, EncodedEntry<T> encoded) {
        if (cache.tap().isRecording() && encoded != null && !(encoded.value().value() instanceof CacheSteps.Marker)) {
            cache.tap().stored(key, Kind.WRITE, () -> describe(cache, key, encoded, 0, null));
        }
    }

    private static <T> CacheEvent.Value describe(
            CacheSnapshot<T> cache, String key, EncodedEntry<T> encoded, int loadMillis, Duration bound) {
        T value = encoded.value().value();
        EntryMetadata metadata = encoded.value().metadata();
        int bytes = memory(cache.store(key).valueKey(), encoded.parts());
        int version = 31 * Long.hashCode(metadata.generation()) + version(cache, metadata.tags());
        if (value instanceof RecordedValue own) {
            return new CacheEvent.Value(
                    bytes,
                    own.contentChecksum(),
                    31 * version + own.contentVersion(),
                    shortest(Duration.ofMillis(own.maxTtlMillis(cache.policy()))),
                    loadMillis);
        }
        int maxTtl = shortest(
                bound,
                EntryEncoder.ownTtl(cache, key, value),
                cache.codec().isAbsence(value) ? cache.policy().negativeTtl() : null);
        return new CacheEvent.Value(bytes, checksum(encoded.parts(), metadata.tags()), version, maxTtl, loadMillis);
    }

    private static int version(CacheSnapshot<?> cache, EntryTags tags) {
        return tags == null ? 0 : cache.tagging().log().fingerprint(tags);
    }

    private static int shortest(Duration... bounds) {
        Duration shortest = Duration.ofMillis(CacheEvent.Value.NO_MAX_TTL);
        for (Duration bound : bounds) {
            shortest = bound != null && bound.compareTo(shortest) < 0 ? bound : shortest;
        }
        return shortest.isNegative() ? 0 : (int) shortest.toMillis();
    }

    /** Omits the stamp and the tags, which differ at every load. */
    private static int checksum(List<byte[]> parts, EntryTags tags) {
        CRC32C checksum = new CRC32C();
        int head = TaggedFormat.headIndex(parts);
        for (int i = 0; i < parts.size(); i++) {
            byte[] part = parts.get(i);
            int start = i == head && TaggedFormat.isStamped(part) ? EntryMetadata.LENGTH : 0;
            checksum.update(part, start, part.length - start - (i == head ? TaggedFormat.length(tags) : 0));
        }
        return (int) checksum.getValue();
    }

    private static int memory(String redisKey, List<byte[]> parts) {
        long value;
        if (parts.size() > 1 && parts.stream().anyMatch(part -> part.length > LONGEST_PACKED_FIELD)) {
            value = TABLE_OVERHEAD
                    + parts.stream()
                            .mapToLong(part -> allocated(part.length) + TABLE_OVERHEAD_PER_PART)
                            .sum();
        } else {
            value = allocated(EncodedEntry.size(parts) + 2L * (parts.size() - 1));
        }
        return (int) Math.min(Integer.MAX_VALUE, KEY_OVERHEAD + allocated(redisKey.length()) + value);
    }

    /** Adds the header of a Redis string, and rounds up to the size classes of jemalloc: four for each power of two. */
    private static long allocated(long length) {
        long size = length + (length < 256 ? 4 : 6);
        long step = Math.max(8, Long.highestOneBit(size - 1) / 4);
        return (size + step - 1) / step * step;
    }
}
