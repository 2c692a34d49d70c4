package io.redtier.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.backup.BackupStorage.StoredFile;
import io.redtier.backup.Manifest.Shard;
import io.redtier.backup.RdbInspection.Loaded;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Restores plain RDB files. {@link #inspect} derives the manifest that such files lack, and leaves it in the pod for the container
 * that serves them. Thread-safe.
 */
final class RdbImport {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String CHANGED =
            " changed during the restore; delete this RedisCluster and its volumes, and create it again";

    private final BackupConfig config;
    private final BackupStorage storage;
    private final Path result;

    /** @param directory shared by the containers of the pod */
    RdbImport(BackupConfig config, BackupStorage storage, Path directory) {
        this.config = config;
        this.storage = storage;
        this.result = directory.resolve("rdb-files.json");
    }

    /**
     * The result of an inspection.
     *
     * @param sources for each shard of the manifest
     */
    record Inspected(Manifest manifest, List<Source> sources) {

        /** Identifies the content of all files. */
        String fingerprint() {
            return UUID.nameUUIDFromBytes(sources.stream()
                            .map(source -> Long.toHexString(source.checksum()))
                            .collect(Collectors.joining(","))
                            .getBytes(StandardCharsets.UTF_8))
                    .toString();
        }
    }

    /** @param index in the selection; the name may not survive the character set of the JVM */
    record Source(int index, long checksum) {}

    Inspected inspect(RedisCredentials login, String listenHost) throws IOException {
        RdbSelection selection = RdbSelection.of(storage, config.path());
        List<StoredFile> files = selection.files();
        if (files.isEmpty()) {
            throw new IOException(
                    "there is no backup in " + config.path() + ", and no .rdb file; use the directory from"
                            + " status.path of the RedisBackup, an RDB file, or the directory that contains the RDB files");
        }
        List<String> readers = new ArrayList<>();
        for (StoredFile file : files) {
            readers.add(RdbFile.readableBy(file));
        }
        if (selection.largestBytes() > config.rdbBytes()) {
            // The operator parses this message, and adds a Redis container with enough disk space to the pod.
            throw new IOException("found RDB files of up to " + selection.largestBytes()
                    + " bytes; the operator restarts the restore with disk space to test them");
        }
        boolean sharded = "Cluster".equals(config.mode());
        if (!sharded && files.size() > 1) {
            throw new IOException(LoadFailure.OTHER_MODE + config.path() + " has " + files.size() + " RDB files, but "
                    + config.mode() + " mode loads one; keep only one file, or create this RedisCluster again with"
                    + " mode: Cluster or with the path of one file");
        }
        Files.deleteIfExists(result);
        RdbInspection inspection = new RdbInspection(files, readers, sharded);
        List<Loaded> loaded;
        try (SnapshotServer server = new SnapshotServer(inspection::send, login, listenHost, inspection, () -> "{}")) {
            loaded = inspection.await(server);
        }
        Optional<String> gap = SlotLayout.gap(loaded.stream().map(Loaded::slots).toList());
        if (gap.isPresent() && !selection.isOneNamedFile()) {
            throw new IOException("no RDB file in " + config.path() + " has keys in slots " + gap.get()
                    + "; add the file of that shard, or an RDB file without keys to restore without the shard");
        }
        Inspected inspected = shards(files, loaded, sharded);
        MAPPER.writeValue(result.toFile(), inspected);
        return inspected;
    }

    /** A file without keys becomes no shard, because no slot may be left for it. */
    private Inspected shards(List<StoredFile> files, List<Loaded> loaded, boolean sharded) {
        List<Loaded> withKeys = loaded.stream().filter(file -> file.keys() > 0).toList();
        List<Loaded> kept = withKeys.isEmpty() ? loaded.subList(0, 1) : withKeys;
        List<String> slots = SlotLayout.assign(kept.stream().map(Loaded::slots).toList());
        List<Shard> shards = new ArrayList<>();
        for (Loaded file : kept) {
            StoredFile stored = files.get(file.index());
            shards.add(new Shard(
                    stored.label(),
                    sharded ? slots.get(shards.size()) : null,
                    file.length(),
                    null,
                    stored.bytes(),
                    file.usedMemory(),
                    file.keys()));
        }
        long keys = kept.stream().mapToLong(Loaded::keys).sum();
        return new Inspected(
                new Manifest(Manifest.FORMAT, null, config.mode(), null, null, keys, shards),
                kept.stream()
                        .map(file -> new Source(file.index(), file.checksum()))
                        .toList());
    }

    /**
     * Returns the result of this pod's inspection; empty if the pod restores a backup with a manifest.
     *
     * @param accepted the fingerprint with which the restore began in an earlier pod; null if there was none
     */
    Optional<Inspected> inspected(String accepted) throws IOException {
        if (!Files.exists(result)) {
            return Optional.empty();
        }
        Inspected inspected = MAPPER.readValue(result.toFile(), Inspected.class);
        if (accepted != null && !accepted.equals(inspected.fingerprint())) {
            throw new IOException("the RDB files in " + config.path() + CHANGED);
        }
        return Optional.of(inspected);
    }

    /** Sends the file of a shard, but never completely if it differs from the inspected one. */
    void send(Source source, Shard shard, OutputStream out) throws IOException {
        StorageException changed = new StorageException(shard.file() + CHANGED, null);
        List<StoredFile> files = RdbSelection.of(storage, config.path()).files();
        if (source.index() >= files.size() || files.get(source.index()).bytes() != shard.storedBytes()) {
            throw changed;
        }
        try {
            RdbFile.copy(files.get(source.index()), shard.bytes(), out, content -> {
                if (content.checksum() != source.checksum()
                        || !content.lengths().contains(shard.bytes())) {
                    throw changed;
                }
            });
        } catch (NoSuchFileException e) {
            throw changed;
        }
    }
}
