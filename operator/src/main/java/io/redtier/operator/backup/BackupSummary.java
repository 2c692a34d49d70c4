package io.redtier.operator.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.crds.rediscluster.Mode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a backup holds, by the last words of the container that has stored or read it. Immutable.
 *
 * @param usedMemory what the largest shard takes in the memory of a node, in bytes
 * @param totalMemory the same for all shards together; estimated where a sidecar before 0.3 does not report it
 * @param readableBy the oldest server that can load it
 * @param deleted folders of earlier backups that are gone
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record BackupSummary(
        Mode mode,
        int shards,
        long keys,
        long storedBytes,
        long usedMemory,
        long totalMemory,
        String readableBy,
        List<String> deleted) {

    public BackupSummary {
        totalMemory = totalMemory == 0 ? usedMemory * shards : totalMemory;
        deleted = deleted == null ? List.of() : List.copyOf(deleted);
    }

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final long UNIT = 1024;
    private static final String[] UNITS = {"bytes", "KiB", "MiB", "GiB", "TiB"};

    /** Empty if these are no such words. */
    public static Optional<BackupSummary> parse(String words) {
        try {
            return words == null || !words.startsWith("{")
                    ? Optional.empty()
                    : Optional.of(MAPPER.readValue(words, BackupSummary.class));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** A size for people, such as 1.2 GiB. */
    public static String size(long bytes) {
        double size = bytes;
        int unit = 0;
        while (size >= UNIT && unit < UNITS.length - 1) {
            size /= UNIT;
            unit++;
        }
        return unit == 0 ? bytes + " bytes" : String.format(Locale.ROOT, "%.1f %s", size, UNITS[unit]);
    }
}
