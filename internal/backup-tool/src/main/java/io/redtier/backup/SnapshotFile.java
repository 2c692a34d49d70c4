package io.redtier.backup;

import io.redtier.backup.Manifest.Shard;
import io.redtier.runtime.protocol.Sha256;
import java.io.EOFException;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/** Snapshots as they are stored: compressed, with a checksum of what the server wrote. Stateless. */
final class SnapshotFile {
    private static final int BUFFER = 1 << 16;

    private SnapshotFile() {}

    /** What writes a snapshot. */
    @FunctionalInterface
    interface Snapshot {
        void copyTo(OutputStream out) throws IOException;
    }

    /** What was stored: all but the number of keys, and who can load it. */
    record Stored(Shard shard, String readableBy) {}

    static Stored write(
            BackupStorage storage, String path, String name, String slots, long usedMemory, Snapshot snapshot)
            throws IOException {
        MessageDigest digest = Sha256.newDigest();
        RdbHeader header = new RdbHeader();
        long[] sizes = {0, 0};
        storage.write(path + "/" + name, out -> {
            OutputStream counted = new Tap(out, (bytes, offset, length) -> sizes[1] += length);
            GZIPOutputStream compressed = new FastGzip(counted);
            snapshot.copyTo(new Tap(compressed, (bytes, offset, length) -> {
                digest.update(bytes, offset, length);
                header.add(bytes, offset, length);
                sizes[0] += length;
            }));
            compressed.finish();
        });
        String sum = HexFormat.of().formatHex(digest.digest());
        return new Stored(new Shard(name, slots, sizes[0], sum, sizes[1], usedMemory, 0), header.readableBy());
    }

    /**
     * Copies a stored snapshot. The last byte goes out only when all of it was as it had been written: who reads it never takes a
     * damaged one for whole.
     */
    static void read(BackupStorage storage, String path, Shard shard, OutputStream to) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        byte[] buffer = new byte[BUFFER];
        int last = -1;
        long size = 0;
        try (InputStream in = open(storage, path + "/" + shard.file())) {
            for (int count = next(in, buffer); count >= 0; count = next(in, buffer)) {
                if (count > 0) {
                    digest.update(buffer, 0, count);
                    size += count;
                    if (last >= 0) {
                        to.write(last);
                    }
                    to.write(buffer, 0, count - 1);
                    last = buffer[count - 1] & 0xff;
                }
            }
        }
        if (size != shard.bytes() || !HexFormat.of().formatHex(digest.digest()).equals(shard.sha256())) {
            throw new DamagedException("its SHA-256 checksum does not match");
        }
        to.write(last);
        to.flush();
    }

    private static InputStream open(BackupStorage storage, String file) throws IOException {
        try {
            return new GZIPInputStream(storage.read(file), BUFFER);
        } catch (ZipException | EOFException e) {
            throw new DamagedException(e.getMessage());
        } catch (NoSuchFileException e) {
            throw new DamagedException("the file no longer exists");
        }
    }

    /** As {@link InputStream#read(byte[])}; what can't be decompressed is damaged, and not a broken connection. */
    private static int next(InputStream in, byte[] buffer) throws IOException {
        try {
            return in.read(buffer);
        } catch (ZipException | EOFException e) {
            throw new DamagedException(e.getMessage());
        }
    }

    /** The file is there, and is not what was stored. */
    static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1;

        DamagedException(String why) {
            super("is corrupt: " + why);
        }
    }

    /** Redis has compressed long texts itself, so more effort gains little and costs much. */
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, BUFFER);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    @FunctionalInterface
    private interface Listener {
        void written(byte[] bytes, int offset, int length);
    }

    /** Tells of what passes. */
    private static final class Tap extends FilterOutputStream {
        private final Listener listener;

        Tap(OutputStream out, Listener listener) {
            super(out);
            this.listener = listener;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            listener.written(bytes, offset, length);
        }
    }
}
