package io.redtier.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.redtier.backup.BackupStorage.StoredFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads the input as a {@code backup.json}, and as an RDB file. An invalid file may only cause an {@link IOException} that names
 * the file and a remedy. A manifest has complete shards, and survives a round trip. An RDB file is copied exactly, and its
 * possible ends are those of a model, also with a repaired checksum, with padding, and with the delimiter of redis-cli.
 */
class BackupFilesFuzzTest {
    private static final byte END = (byte) 0xff;
    private static final byte[] DELIMITER = "0123456789abcdef0123456789abcdef01234567".getBytes(StandardCharsets.UTF_8);

    @FuzzTest
    void readsOrRejects(byte[] input) throws IOException {
        checkManifest(input);
        try {
            assertThat(RdbFile.readableBy(stored(input))).isNotEmpty();
        } catch (IOException invalid) {
            assertThat(invalid.getMessage()).startsWith("dump.rdb ").contains("; ");
            return;
        }
        // Mutations almost never keep a checksum valid.
        byte[] repaired = Arrays.copyOf(input, Math.max(input.length, 18));
        repaired[repaired.length - 9] = END;
        littleEndian(repaired).putLong(repaired.length - 8, checksums(repaired)[repaired.length - 8]);
        for (byte[] file : List.of(input, repaired)) {
            checkCopy(file);
            checkCopy(Arrays.copyOf(file, file.length + input.length % 64));
            checkCopy(ByteBuffer.allocate(file.length + DELIMITER.length)
                    .put(file)
                    .put(DELIMITER)
                    .array());
        }
    }

    private static void checkManifest(byte[] input) throws IOException {
        OneFileStorage storage = new OneFileStorage(input);
        Manifest manifest;
        try {
            manifest = Manifest.read(storage, "shop");
        } catch (IOException invalid) {
            assertThat(invalid.getMessage()).startsWith("shop").contains("; ").doesNotContain("io.redtier");
            return;
        }
        assertThat(manifest.shards()).isNotEmpty().allMatch(shard -> shard.file() != null && shard.sha256() != null);
        manifest.writeTo(storage, "shop");
        assertThat(Manifest.read(storage, "shop")).isEqualTo(manifest);
    }

    private static void checkCopy(byte[] file) throws IOException {
        List<Long> expected = lengths(file);
        int body = file.length - DELIMITER.length;
        if (body > 0
                && new String(file, body, DELIMITER.length, StandardCharsets.ISO_8859_1).matches("[0-9a-f]*")
                && lengths(Arrays.copyOf(file, body)).contains((long) body)) {
            expected = List.of((long) body);
        }
        int length = expected.isEmpty() ? file.length : expected.get(0).intValue();
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        List<Long> found = new ArrayList<>();
        RdbFile.copy(stored(file), length, copy, content -> {
            assertThat(copy.size()).as("bytes sent before the check").isEqualTo(length - 1);
            found.addAll(content.lengths());
        });
        assertThat(found).isEqualTo(expected);
        assertThat(copy.toByteArray()).isEqualTo(Arrays.copyOf(file, length));
    }

    /** Tries every length. A snapshot ends with the end opcode and its checksum, and only zeros may follow. */
    private static List<Long> lengths(byte[] file) {
        RdbHeader header = new RdbHeader();
        header.add(file, 0, file.length);
        int trailer = header.version() < 5 ? 0 : 8;
        int data = file.length;
        while (data > 0 && file[data - 1] == 0) {
            data--;
        }
        long[] checksums = checksums(file);
        List<Long> lengths = new ArrayList<>();
        for (int end = 1; end + trailer <= file.length; end++) {
            boolean checked = trailer > 0 && littleEndian(file).getLong(end) == checksums[end];
            if (file[end - 1] == END && (checked || end == data)) {
                if (end + trailer < data) {
                    return List.of();
                }
                lengths.add((long) end + trailer);
            }
        }
        return lengths;
    }

    /** Returns the CRC-64 of each prefix, computed bit by bit with the Jones polynomial. */
    private static long[] checksums(byte[] file) {
        long[] checksums = new long[file.length + 1];
        for (int i = 0; i < file.length; i++) {
            long crc = checksums[i] ^ (file[i] & 0xff);
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc >>> 1) ^ (-(crc & 1) & Long.reverse(0xad93d23594c935a9L));
            }
            checksums[i + 1] = crc;
        }
        return checksums;
    }

    private static ByteBuffer littleEndian(byte[] file) {
        return ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns a file that arrives in small pieces, as from a network. */
    private static StoredFile stored(byte[] file) {
        return new StoredFile("dump.rdb", file.length, () -> new ByteArrayInputStream(file) {
            @Override
            public synchronized int read(byte[] buffer, int offset, int length) {
                return super.read(buffer, offset, Math.min(length, 1 + file.length % 23));
            }
        });
    }
}
