package io.redtier.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;

/**
 * What a backup holds: the file {@code backup.json} in its folder, which is written last, so that a folder without it is none.
 * Immutable.
 *
 * @param formatVersion 1; a later one that earlier programs can't read has another number
 * @param cluster namespace and name of the RedisCluster, as namespace/name
 * @param takenAt when the first snapshot began
 * @param readableBy the oldest server that can load it, such as Redis 7.2
 * @param keys number of keys that were counted after loading it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Manifest(
        int formatVersion,
        String cluster,
        String mode,
        String takenAt,
        String readableBy,
        long keys,
        List<Shard> shards) {

    static final String FILE = "backup.json";
    static final int FORMAT = 1;

    private static final ObjectMapper MAPPER = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(SerializationFeature.INDENT_OUTPUT);

    Manifest {
        shards = shards == null ? List.of() : List.copyOf(shards);
    }

    /**
     * One snapshot.
     *
     * @param file its name; an RDB file as the server wrote it, compressed by gzip
     * @param slots that the shard owned, as 0-5460; null outside mode Cluster
     * @param bytes size of the RDB file
     * @param sha256 of the RDB file
     * @param storedBytes size of the compressed file
     * @param usedMemory what the node needed for this data
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Shard(String file, String slots, long bytes, String sha256, long storedBytes, long usedMemory, long keys) {
        Shard withKeys(long counted) {
            return new Shard(file, slots, bytes, sha256, storedBytes, usedMemory, counted);
        }
    }

    long storedBytes() {
        return shards.stream().mapToLong(Shard::storedBytes).sum();
    }

    void writeTo(BackupStorage storage, String path) throws IOException {
        byte[] json = MAPPER.writeValueAsBytes(this);
        storage.write(path + "/" + FILE, out -> out.write(json));
    }

    static Manifest read(BackupStorage storage, String path) throws IOException {
        return find(storage, path)
                .orElseThrow(() -> new IOException(
                        "there is no backup in " + path + "; use the directory from status.path of the RedisBackup"));
    }

    /**
     * Returns the manifest in a directory; empty if no backup was finished there.
     *
     * @throws IOException if the file cannot be read, is invalid, or has a later format
     */
    static Optional<Manifest> find(BackupStorage storage, String path) throws IOException {
        Manifest manifest;
        try (InputStream in = storage.read(path.equals(".") ? FILE : path + "/" + FILE)) {
            manifest = MAPPER.readValue(in, Manifest.class);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (JsonProcessingException e) {
            throw invalid(
                    path,
                    e.getLocation() == null
                            ? "invalid JSON"
                            : "error in line " + e.getLocation().getLineNr(),
                    e);
        } catch (CharConversionException e) {
            throw invalid(path, "invalid JSON", e);
        }
        if (manifest == null || manifest.formatVersion() < 1) {
            throw invalid(path, "formatVersion is missing", null);
        }
        if (manifest.formatVersion() != FORMAT) {
            throw new IOException(path + " was written by a later version of Redtier (format "
                    + manifest.formatVersion() + "); install that version to restore it");
        }
        if (manifest.shards().isEmpty()
                || manifest.shards().stream().anyMatch(shard -> shard.file() == null || shard.sha256() == null)) {
            throw invalid(path, "shards is missing or incomplete", null);
        }
        return Optional.of(manifest);
    }

    private static IOException invalid(String path, String problem, Exception cause) {
        return new IOException(
                path + "/" + FILE + " is corrupt or was not written by Redtier (" + problem + "); restore another"
                        + " backup, or move plain RDB files to a directory without a " + FILE,
                cause);
    }
}
