package io.redtier.backup;

import io.redtier.backup.BackupStorage.StoredFile;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The plain RDB files that {@code restoreFrom.path} selects. Immutable.
 *
 * @param files sorted by name; empty if the path selects none
 * @param isOneNamedFile whether the path is the name of a file
 */
record RdbSelection(List<StoredFile> files, boolean isOneNamedFile) {

    /** Leaves out hidden files, and the unfinished snapshots of a Redis server. */
    private static final Pattern IN_DIRECTORY = Pattern.compile("(?is)(?!\\.|temp-[\\d.]+\\.rdb$).*\\.rdb");

    /** What ElastiCache and MemoryDB append to the name of an export. */
    private static final String SHARD_SUFFIX = "-\\d{1,4}\\.rdb";

    RdbSelection {
        files = files.stream().sorted(Comparator.comparing(StoredFile::name)).toList();
    }

    /** Reads the path as a file, else as a directory, else as the name of an export. The path {@code .} is the root. */
    static RdbSelection of(BackupStorage storage, String path) throws IOException {
        String plain = path.equals(".") ? "" : path;
        int slash = plain.lastIndexOf('/');
        String name = plain.substring(slash + 1);
        List<StoredFile> similar =
                name.isEmpty() ? List.of() : storage.list(plain.substring(0, Math.max(0, slash)), name);
        List<StoredFile> named = matching(similar, Pattern.compile(Pattern.quote(name)));
        if (!named.isEmpty()) {
            return new RdbSelection(named, true);
        }
        List<StoredFile> inside = matching(storage.list(plain, ""), IN_DIRECTORY);
        return new RdbSelection(
                inside.isEmpty() ? matching(similar, Pattern.compile(Pattern.quote(name) + SHARD_SUFFIX)) : inside,
                false);
    }

    private static List<StoredFile> matching(List<StoredFile> files, Pattern name) {
        return files.stream()
                .filter(file -> name.matcher(file.name()).matches())
                .toList();
    }

    long largestBytes() {
        return files.stream().mapToLong(StoredFile::bytes).max().orElse(0);
    }
}
