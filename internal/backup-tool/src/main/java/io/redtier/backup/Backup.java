package io.redtier.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.backup.BackupConfig.Destination;
import io.redtier.backup.Manifest.Shard;
import io.redtier.runtime.contract.AddressRule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the pods of backups do: {@code backup} stores one and has it loaded, {@code inspect-backup} says what one holds, and
 * {@code restore} gives it to the nodes of a new RedisCluster. The result, or why there is none, is the last word of the
 * container, which Kubernetes keeps with the pod.
 */
public final class Backup {
    /** Those of the image's other programs are the sidecar and the gateway. */
    public static final List<String> COMMANDS = List.of("backup", "inspect-backup", "restore");

    private static final Logger LOG = LoggerFactory.getLogger(Backup.class);
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final BackupConfig config;
    private final BackupStorage storage;
    private final RedisCredentials login;
    private final String listenHost;
    private final RdbImport plainFiles;

    private Backup(BackupConfig config, BackupStorage storage, RedisCredentials login, String listenHost, Path shared) {
        this.plainFiles = new RdbImport(config, storage, shared);
        this.config = config;
        this.storage = storage;
        this.login = login;
        this.listenHost = listenHost;
    }

    /**
     * Runs one to its end.
     *
     * @param environment {@code REDTIER_BACKUP}; {@code REDTIER_FINGERPRINT} once a restore of plain RDB files has begun;
     *     {@code REDTIER_FILES}, {@code REDTIER_RUN}, {@code REDTIER_RESULT} and {@code REDTIER_LISTEN_HOST} where these are not a pod's
     * @return the exit status
     */
    public static int run(String command, Map<String, String> environment) {
        Path result = Path.of(environment.getOrDefault("REDTIER_RESULT", "/dev/termination-log"));
        try {
            BackupConfig config = BackupConfig.from(environment);
            Backup backup = new Backup(
                    config,
                    storage(
                            config.destination(),
                            AddressRule.parse(environment.getOrDefault(AddressRule.VARIABLE, ""))),
                    RedisCredentials.in(
                            Path.of(environment.getOrDefault("REDTIER_FILES", "/etc/redtier")), config.certified()),
                    environment.getOrDefault("REDTIER_LISTEN_HOST", "0.0.0.0"),
                    Path.of(environment.getOrDefault("REDTIER_RUN", "/run/redtier")));
            String words =
                    switch (command) {
                        case "backup" -> backup.make();
                        case "inspect-backup" -> MAPPER.writeValueAsString(backup.inspect());
                        default -> backup.serve(environment.get("REDTIER_FINGERPRINT"));
                    };
            Files.writeString(result, words);
            return 0;
        } catch (IOException | IllegalArgumentException | UncheckedIOException | CompletionException e) {
            Throwable cause = e instanceof CompletionException ? e.getCause() : e;
            LOG.error("{} failed: {}", command, cause.getMessage(), cause);
            try {
                Files.writeString(result, String.valueOf(cause.getMessage()));
            } catch (IOException unwritten) {
                LOG.warn("cannot write the termination message: {}", unwritten.getMessage());
            }
            return 1;
        }
    }

    private static BackupStorage storage(Destination destination, AddressRule addresses) throws IOException {
        return destination.folder() == null
                ? S3Storage.of(destination, addresses)
                : new DirectoryStorage(Path.of(destination.folder()));
    }

    private String make() throws IOException {
        Manifest manifest = new NewBackup(config, storage, login, listenHost).make();
        Map<String, Object> summary = summary(manifest);
        summary.put("deleted", deleteExpired());
        return MAPPER.writeValueAsString(summary);
    }

    /** {@return those that are gone}; that one could not be deleted does not make this backup a bad one. */
    private List<String> deleteExpired() {
        List<String> deleted = new ArrayList<>();
        for (String path : config.expired()) {
            try {
                storage.delete(path);
                deleted.add(path);
            } catch (IOException e) {
                LOG.warn("{} could not be deleted: {}", path, e.getMessage());
            }
        }
        return deleted;
    }

    private Map<String, Object> inspect() throws IOException {
        Optional<Manifest> manifest = Manifest.find(storage, config.path());
        if (manifest.isPresent()) {
            return summary(manifest.get());
        }
        RdbImport.Inspected files = plainFiles.inspect(login, listenHost);
        Map<String, Object> summary = summary(files.manifest());
        summary.put("fingerprint", files.fingerprint());
        return summary;
    }

    /** Until the pod is deleted, or somebody finds that the backup is damaged. */
    private String serve(String fingerprint) throws IOException {
        Optional<RdbImport.Inspected> files = plainFiles.inspected(fingerprint);
        Manifest manifest = files.isPresent() ? files.get().manifest() : Manifest.read(storage, config.path());
        SnapshotServer.Sender sender = files.isPresent()
                ? (number, shard, out) -> plainFiles.send(files.get().sources().get(number), shard, out)
                : SnapshotServer.stored(storage, config.path());
        CompletableFuture<String> end = new CompletableFuture<>();
        SnapshotServer.Listener listener = new SnapshotServer.Listener() {
            @Override
            public void loaded(int shard, long keys) {
                LOG.info("shard {} was loaded: {} keys", shard, keys);
            }

            @Override
            public void failed(String message) {
                end.completeExceptionally(new IOException(message));
            }
        };
        try (SnapshotServer server = new SnapshotServer(sender, login, listenHost, listener, () -> "{}")) {
            server.offer(manifest.shards());
            return end.join();
        }
    }

    private static Map<String, Object> summary(Manifest manifest) {
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("mode", manifest.mode());
        summary.put("shards", manifest.shards().size());
        summary.put("keys", manifest.keys());
        summary.put("storedBytes", manifest.storedBytes());
        summary.put(
                "usedMemory",
                manifest.shards().stream().mapToLong(Shard::usedMemory).max().orElse(0));
        summary.put(
                "totalMemory",
                manifest.shards().stream().mapToLong(Shard::usedMemory).sum());
        summary.put("readableBy", manifest.readableBy());
        summary.put("takenAt", manifest.takenAt());
        return summary;
    }
}
