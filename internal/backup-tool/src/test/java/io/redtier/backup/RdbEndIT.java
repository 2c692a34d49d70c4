package io.redtier.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** A restore pod passes on exactly the snapshot of a file that is padded, or that has no checksum. */
@Slow
class RdbEndIT {

    @TempDir
    Path pod;

    private Path volume;
    private RestorePod containers;

    @BeforeEach
    void emptyVolume() throws IOException {
        volume = Files.createDirectories(pod.resolve("volume/in"));
        Files.createDirectories(pod.resolve("run"));
        Files.createDirectories(pod.resolve("data"));
        containers = new RestorePod(pod, volume, new HashMap<>());
    }

    @Test
    void aFileWithoutAChecksumIsRestoredUnlessItIsTruncated() throws Exception {
        byte[] whole = save("--rdbchecksum", "no");
        assertRestoredAs(whole, whole);
        assertRestoredAs(whole, pad(whole));

        Files.write(volume.resolve("dump.rdb"), Arrays.copyOf(whole, whole.length - 3));
        assertThat(containers.inspect("Standalone", "in")).startsWith("dump.rdb is truncated");
    }

    @Test
    void zerosAfterASnapshotAreRemovedButOtherDataIsRejected() throws Exception {
        byte[] whole = save();
        assertRestoredAs(whole, pad(whole));

        Files.write(volume.resolve("dump.rdb"), pad(whole), StandardOpenOption.APPEND);
        assertThat(containers.inspect("Sentinel", "in")).startsWith("dump.rdb has more data after its snapshot");
    }

    @Test
    void aFileOfAVersionWithoutChecksumsIsRestored() throws Exception {
        byte[] whole = snapshot(4, "value");

        assertRestoredAs(whole, whole);
        assertRestoredAs(whole, pad(whole));
    }

    /** A checksum that ends with a zero, or begins or ends with the end opcode, can also be read at another position. */
    @ParameterizedTest
    @CsvSource({"7, 0", "0, 255", "7, 255"})
    void redisDecidesWhereAnAmbiguousSnapshotEnds(int position, int value) throws Exception {
        byte[] whole = IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> snapshot(9, number + "\u00ff"))
                .filter(file -> file[file.length - 8 + position] == (byte) value)
                .findFirst()
                .orElseThrow();

        assertRestoredAs(whole, pad(whole));
    }

    @Test
    void aPaddedFileThatIsReplacedDuringTheRestoreIsNoticed() throws Exception {
        Files.write(volume.resolve("dump.rdb"), pad(snapshot(9, "first")));
        assertThat(containers.inspect("Sentinel", "in")).contains("\"keys\":1,");
        Files.write(volume.resolve("dump.rdb"), pad(snapshot(9, "other")));

        CompletableFuture<Integer> server = containers.start("restore", "Sentinel", "in", 1);
        containers.fetch(0);

        assertThat(containers.result(server)).startsWith("dump.rdb changed during the restore");
    }

    private void assertRestoredAs(byte[] snapshot, byte[] file) throws Exception {
        Files.write(volume.resolve("dump.rdb"), file);
        assertThat(containers.inspect("Sentinel", "in")).contains("\"keys\":1,");
        CompletableFuture<Integer> server = containers.start("restore", "Sentinel", "in", 1);
        assertThat(containers.fetch(0)).isEqualTo(snapshot);
        containers.cli("FAILED", "stop");
        assertThat(containers.result(server)).isEqualTo("stop");
    }

    /** Pads a file as an Azure page blob is. */
    private static byte[] pad(byte[] file) {
        return Arrays.copyOf(file, (file.length / 512 + 1) * 512);
    }

    /** Returns a file with one string. The server that loads it verifies the checksum. */
    private static byte[] snapshot(int version, String value) {
        byte[] data = ("REDIS000" + version + "\u00fe\0\0\3key" + (char) value.length() + value + "\u00ff")
                .getBytes(StandardCharsets.ISO_8859_1);
        RdbEnd end = new RdbEnd();
        end.add(data, 0, data.length);
        return version < 5
                ? data
                : ByteBuffer.allocate(data.length + 8)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .put(data)
                        .putLong(end.crc())
                        .array();
    }

    /** Returns a file with one key that a real server has written. */
    private byte[] save(String... options) throws IOException {
        try (RedisProcess server = RedisProcess.start(volume, options);
                Jedis jedis = new Jedis(server.host(), 6379, (int) Waits.LIMIT.toMillis())) {
            jedis.set("key", "value");
            jedis.save();
        }
        return Files.readAllBytes(volume.resolve("dump.rdb"));
    }
}
