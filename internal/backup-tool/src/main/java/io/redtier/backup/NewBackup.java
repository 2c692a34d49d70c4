package io.redtier.backup;

import io.redtier.backup.BackupConfig.Source;
import io.redtier.backup.Manifest.Shard;
import io.redtier.backup.SnapshotFile.Stored;
import io.redtier.runtime.protocol.SlotRange;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores snapshots of all shards, and has the other container of this pod load them. To be used once. */
final class NewBackup {
    private static final Logger LOG = LoggerFactory.getLogger(NewBackup.class);
    /** So many snapshots are taken at once. */
    private static final int AT_ONCE = 2;

    private static final Duration VERIFIER_PATIENCE = Duration.ofMinutes(5);

    /** Longer than the longest backup window, so that no running backup is affected. */
    private static final Duration ABANDONED_AFTER = Duration.ofDays(8);

    private final BackupConfig config;
    private final BackupStorage storage;
    private final RedisCredentials login;
    private final String listenHost;
    private final AtomicInteger stored = new AtomicInteger();
    private final LongAdder bytes = new LongAdder();
    private final Verification verification;

    NewBackup(BackupConfig config, BackupStorage storage, RedisCredentials login, String listenHost) {
        this.config = config;
        this.storage = storage;
        this.login = login;
        this.listenHost = listenHost;
        this.verification = new Verification(config.sources().size(), VERIFIER_PATIENCE);
    }

    /** Returns with what was stored and loaded, and else leaves nothing behind. */
    Manifest make() throws IOException {
        try (SnapshotServer server =
                new SnapshotServer(storage, config.path(), login, listenHost, verification, this::progress)) {
            Optional<Manifest> earlier = Manifest.find(storage, config.path());
            if (earlier.isPresent()) {
                LOG.info("a previous pod completed this backup but exited before reporting it");
                return earlier.get();
            }
            abortAbandonedUploads();
            return makeOrNothing(server);
        }
    }

    /** A pod that is killed cannot abort its uploads: cleans up after earlier attempts, and after earlier backups. */
    private void abortAbandonedUploads() {
        storage.abortUploads(config.path(), Instant.MAX);
        int parent = config.path().lastIndexOf('/');
        if (parent > 0) {
            storage.abortUploads(
                    config.path().substring(0, parent), Instant.now().minus(ABANDONED_AFTER));
        }
    }

    private Manifest makeOrNothing(SnapshotServer server) throws IOException {
        boolean made = false;
        try {
            Manifest manifest = make(server);
            made = true;
            return manifest;
        } finally {
            if (!made) {
                deleteHalf();
            }
        }
    }

    private Manifest make(SnapshotServer server) throws IOException {
        Instant begun = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        List<String> slots = slots();
        List<Stored> snapshots = takeSnapshots(slots);
        if (!slots.equals(slots())) {
            throw new IOException("slots and their keys were migrated while the snapshots were taken");
        }
        LOG.info("stored {} snapshots; verifying them with a test restore", snapshots.size());
        server.offer(snapshots.stream().map(Stored::shard).toList());
        List<Shard> shards = IntStream.range(0, snapshots.size())
                .mapToObj(shard -> snapshots.get(shard).shard().withKeys(verification.awaitKeys(shard)))
                .toList();
        Manifest manifest = new Manifest(
                Manifest.FORMAT,
                config.cluster(),
                config.mode(),
                begun.toString(),
                snapshots.get(0).readableBy(),
                shards.stream().mapToLong(Shard::keys).sum(),
                shards);
        manifest.writeTo(storage, config.path());
        return manifest;
    }

    /** How far this is, for the operator: JSON with numbers of shards, and with the bytes of snapshots so far. */
    private String progress() {

        return "{\"shards\":" + config.sources().size() + ",\"stored\":" + stored + ",\"bytes\":" + bytes
                + ",\"loaded\":" + verification.loadedShards() + "}";
    }

    /** Else a volume that was full once would stay full. */
    private void deleteHalf() {
        try {
            storage.delete(config.path());
        } catch (IOException e) {
            LOG.warn("cannot delete the incomplete backup {}: {}", config.path(), e.getMessage());
        }
    }

    /** What each shard owns, by its own word; nulls outside mode Cluster. */
    private List<String> slots() throws IOException {
        List<String> all = new ArrayList<>();
        for (Source source : config.sources()) {
            try (SnapshotSource node = open(source)) {
                all.add(node.slots());
            }
        }
        int owned = all.stream()
                .filter(Objects::nonNull)
                .mapToInt(ranges -> SlotRange.parseAll(ranges).cardinality())
                .sum();
        if (config.mode().equals("Cluster") && owned != SlotRange.SLOTS) {
            throw new IOException("the shards own " + owned + " of " + SlotRange.SLOTS
                    + " slots; the backup is retried when all slots are assigned");
        }
        return all;
    }

    private SnapshotSource open(Source source) throws IOException {
        try {
            return SnapshotSource.open(source.host(), source.port(), login);
        } catch (IOException e) {
            throw new IOException(source.pod() + ": " + e.getMessage(), e);
        }
    }

    private List<Stored> takeSnapshots(List<String> slots) {
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            List<CompletableFuture<Stored>> all = IntStream.range(
                            0, config.sources().size())
                    .mapToObj(shard ->
                            CompletableFuture.supplyAsync(() -> takeSnapshot(shard, slots.get(shard)), threads))
                    .toList();
            return all.stream().map(CompletableFuture::join).toList();
        } finally {
            threads.shutdownNow();
        }
    }

    private Stored takeSnapshot(int shard, String slots) {
        Source source = config.sources().get(shard);
        try (SnapshotSource node = open(source)) {
            Stored snapshot = SnapshotFile.write(
                    storage,
                    config.path(),
                    "shard-" + shard + ".rdb.gz",
                    slots,
                    node.usedMemory(),
                    out -> node.copyTo(counted(out)));
            LOG.info("stored shard {}: {} bytes", shard, snapshot.shard().storedBytes());
            stored.incrementAndGet();
            return snapshot;
        } catch (StorageException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(source.pod() + ": " + e.getMessage(), e);
        }
    }

    private OutputStream counted(OutputStream out) {
        return new FilterOutputStream(out) {
            @Override
            public void write(byte[] content, int offset, int length) throws IOException {
                out.write(content, offset, length);
                bytes.add(length);
            }
        };
    }
}
