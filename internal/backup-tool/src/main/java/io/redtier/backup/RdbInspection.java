package io.redtier.backup;

import io.redtier.backup.BackupStorage.StoredFile;
import io.redtier.backup.Manifest.Shard;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Has the Redis container of the restore pod load plain RDB files one after the other ({@code check-rdb.sh}), and collects what
 * it finds. Thread-safe.
 */
final class RdbInspection implements SnapshotServer.Listener {
    private static final int MAX_DOWNLOADS = 3;

    private final List<StoredFile> files;
    private final List<String> readers;
    private final boolean sharded;
    private final List<Loaded> loaded = new ArrayList<>();
    private final CompletableFuture<List<Loaded>> result = new CompletableFuture<>();

    /** Of the file that is being checked; null until a download is complete. */
    private RdbFile.Content content;

    /** The lengths that the snapshot in that file can have, while the server tries the first of them. */
    private List<Long> trials = List.of();

    private int downloads;
    private SnapshotServer server;

    /**
     * A file that the server has loaded.
     *
     * @param length number of bytes that belong to the snapshot
     * @param slots in which it has keys; empty outside Cluster mode
     */
    record Loaded(int index, long length, long checksum, long keys, long usedMemory, BitSet slots) {}

    /** @param readers the oldest server that can load each file */
    RdbInspection(List<StoredFile> files, List<String> readers, boolean sharded) {
        this.files = files;
        this.readers = readers;
        this.sharded = sharded;
    }

    /** Returns when all files are loaded; throws a {@code CompletionException} with the first problem. */
    List<Loaded> await(SnapshotServer listening) {
        synchronized (this) {
            server = listening;
            offer(List.of());
        }
        return result.join();
    }

    /** Offers the files in full, except for the current one if there are lengths to try. */
    private void offer(List<Long> lengths) {
        trials = lengths;
        content = null;
        downloads = 0;
        server.offer(IntStream.range(0, files.size())
                .mapToObj(index -> {
                    StoredFile file = files.get(index);
                    long length = index == loaded.size() && !lengths.isEmpty() ? lengths.get(0) : file.bytes();
                    return new Shard(file.name(), null, length, null, file.bytes(), 0, 0);
                })
                .toList());
    }

    void send(int index, Shard shard, OutputStream out) throws IOException {
        RdbFile.copy(files.get(index), shard.bytes(), out, found -> downloaded(index, found));
    }

    private synchronized void downloaded(int index, RdbFile.Content found) {
        if (index == loaded.size()) {
            content = found;
        }
    }

    @Override
    public synchronized void requested(int index) {
        if (index == loaded.size() && ++downloads > MAX_DOWNLOADS) {
            String file = files.get(index).label();
            failed(
                    content == null
                            ? file + " could not be downloaded in " + MAX_DOWNLOADS + " attempts; check the storage,"
                                    + " and the free disk space of the restore pod's Kubernetes node"
                            : LoadFailure.outOfMemory(file));
        }
    }

    /** Ignores a result for a file that an earlier run of this container has sent. The script then asks for the next file. */
    @Override
    public synchronized Optional<String> answer(String command, int index, List<String> arguments) {
        if (command.equals("NEXT")) {
            return Optional.of(result.isDone() ? "none" : String.valueOf(loaded.size()));
        }
        if (index == loaded.size() && content != null) {
            String all = String.join(" ", arguments);
            if (command.equals("CHECKED") && all.matches("\\d{1,18} \\d{1,18} \\d{1,18} (none|[0-9a-f]{4096})")) {
                checked(index, arguments);
            } else if (command.equals("UNLOADABLE") && trials.size() > 1 && LoadFailure.isTruncated(all)) {
                offer(trials.subList(1, trials.size()));
            } else if (command.equals("UNLOADABLE") && all.matches("(?s)\\d{1,3} .*")) {
                failed(LoadFailure.explain(
                        files.get(index).label(),
                        readers.get(index),
                        sharded,
                        Long.parseLong(arguments.get(0)),
                        all.substring(all.indexOf(' '))));
            }
        }
        return Optional.empty();
    }

    /** @param report keys, keys in database 0, used memory, slots */
    private void checked(int index, List<String> report) {
        String file = files.get(index).label();
        long keys = Long.parseLong(report.get(0));
        BitSet slots = sharded ? SlotLayout.parse(report.get(3)) : new BitSet();
        Optional<Loaded> overlapping =
                loaded.stream().filter(other -> other.slots().intersects(slots)).findFirst();
        if (content.lengths().isEmpty()) {
            failed(file + " has more data after its snapshot, which Redis would ignore; use one file for each snapshot,"
                    + " as the server wrote it");
        } else if (content.lengths().size() > 1 && trials.isEmpty()) {
            // As the base of an append-only file, a snapshot must have its exact length: the shortest that Redis loads.
            offer(content.lengths());
        } else if (sharded && keys != Long.parseLong(report.get(1))) {
            failed(LoadFailure.otherDatabases(file));
        } else if (overlapping.isPresent()) {
            slots.and(overlapping.get().slots());
            failed(files.get(overlapping.get().index()).label() + " and " + file + " both have keys in slot "
                    + slots.nextSetBit(0) + "; keep one file for each shard, from one export of one Redis Cluster");
        } else {
            loaded.add(new Loaded(
                    index,
                    (trials.isEmpty() ? content.lengths() : trials).get(0),
                    content.checksum(),
                    keys,
                    Long.parseLong(report.get(2)),
                    slots));
            offer(List.of());
            if (loaded.size() == files.size()) {
                result.complete(List.copyOf(loaded));
            }
        }
    }

    @Override
    public void failed(String message) {
        result.completeExceptionally(new IOException(message));
    }
}
