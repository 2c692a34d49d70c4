package io.redtier.backup;

import static io.redtier.backup.RestorePod.MAPPER;
import static io.redtier.backup.RestorePod.address;
import static io.redtier.backup.RestorePod.output;
import static io.redtier.testredis.Programs.assumeInstalled;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ProtectedBus;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.ServerLine;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.util.JedisClusterCRC16;

/** The containers of a restore pod, with the operator's script and RDB files that real servers wrote. */
class RdbImportIT {
    private static final int KEYS = 6000;

    @TempDir
    static Path shared;

    private static RedisProcess writer;
    private static Jedis source;

    @TempDir
    Path pod;

    private Path volume;
    private RestorePod containers;
    private final Map<String, String> environment = new HashMap<>();

    @BeforeAll
    static void start() throws IOException {
        writer = RedisProcess.start(
                shared, "--databases", "32", "--repl-diskless-sync-delay", "0", "--enable-debug-command", "yes");
        source = new Jedis(writer.host(), 6379, (int) Waits.LIMIT.toMillis());
    }

    @AfterAll
    static void stop() {
        source.close();
        writer.close();
    }

    @BeforeEach
    void emptyVolume() throws IOException {
        volume = Files.createDirectories(pod.resolve("volume/in"));
        Files.createDirectories(pod.resolve("run"));
        Files.createDirectories(pod.resolve("data"));
        containers = new RestorePod(pod, volume, environment);
        source.select(0);
        source.flushAll();
    }

    @Test
    void shardsWithInterleavedSlotsGetTheSlotsOfTheirKeys() throws Exception {
        save("export-0001.rdb", slot -> slot / 100 % 2 == 0);
        save("export-0002.rdb", slot -> false);
        save("export-0003.rdb", slot -> slot / 100 % 2 == 1);

        JsonNode summary = MAPPER.readTree(containers.inspect("Cluster", "in/export"));

        assertThat(summary.path("keys").asInt()).isEqualTo(KEYS);
        assertThat(summary.path("shards").asInt()).isEqualTo(2);
        assertThat(summary.path("usedMemory").asLong()).isPositive();
        CompletableFuture<Integer> server = containers.start("restore", "Cluster", "in/export", 1);
        for (int shard = 0; shard < 2; shard++) {
            BitSet owned = SlotLayoutTest.slots(
                    containers.cli("-n", "" + shard, "SLOTS").strip());
            int parity = shard;
            assertThat(keys(slot -> slot / 100 % 2 == parity))
                    .allMatch(key -> owned.get(JedisClusterCRC16.getSlot(key)));
        }
        assertThat(containers.fetch(1)).isEqualTo(Files.readAllBytes(volume.resolve("export-0003.rdb")));

        byte[] changed = Files.readAllBytes(volume.resolve("export-0001.rdb"));
        changed[changed.length / 2] ^= 1;
        Files.write(volume.resolve("export-0001.rdb"), changed);
        assertThat(containers.fetch(0).length).isLessThan(changed.length);
        assertThat(containers.result(server)).startsWith("export-0001.rdb changed during the restore");

        environment.put("REDTIER_FINGERPRINT", "of-other-files");
        assertThat(containers.result(containers.start("restore", "Cluster", "in/export", 1)))
                .startsWith("the RDB files in in/export changed");
    }

    @Test
    @Slow
    void aMissingShardAndOverlappingFilesAreRejected() throws Exception {
        save("a.rdb", slot -> slot < 10_000);
        assertThat(containers.inspect("Cluster", "in"))
                .matches("no RDB file in in has keys in slots \\d+-16383; add the file.*");
        assertThat(containers.inspect("Cluster", "in/a.rdb")).contains("\"shards\":1");

        save("b.rdb", slot -> slot >= 9_900);
        assertThat(containers.inspect("Cluster", "in")).startsWith("a.rdb and b.rdb both have keys in slot 99");
        assertThat(containers.inspect("Sentinel", "in"))
                .startsWith("OtherMode: in has 2 RDB files, but Sentinel mode loads one");
    }

    /** A node that loads the file as an append-only file would claim that slot. */
    @Test
    void theSlotOfAnExpiredKeyStaysWithItsFile() throws Exception {
        source.set("lasting", "value");
        source.sendCommand(() -> "DEBUG".getBytes(StandardCharsets.UTF_8), "SET-ACTIVE-EXPIRE", "0");
        source.set("{lasting}expired", "value", SetParams.setParams().px(1));
        save("dump.rdb");

        assertThat(containers.inspect("Cluster", "in")).contains("\"keys\":2,");
    }

    @Test
    void severalDatabasesNeedAnotherModeAndEnoughDatabases() throws Exception {
        source.set("key", "value");
        source.select(20);
        source.set("key", "value");
        save("dump.rdb");

        assertThat(containers.inspect("Cluster", "in")).startsWith("OtherMode: dump.rdb uses a database other than 0");
        assertThat(containers.inspect("Standalone", "in")).contains("set spec.config.databases");
        environment.put("REDIS_DIRECTIVES", "databases 21");
        assertThat(containers.inspect("Standalone", "in")).contains("\"keys\":2,");
    }

    @Test
    void damagedFilesAreRejected() throws Exception {
        Path file = save("dump.rdb", slot -> true);
        byte[] whole = Files.readAllBytes(file);
        byte[] flipped = whole.clone();
        flipped[new String(whole, StandardCharsets.ISO_8859_1).indexOf("value")] ^= 1;

        Files.write(file, Arrays.copyOf(whole, whole.length / 2));
        assertThat(containers.inspect("Cluster", "in"))
                .startsWith("dump.rdb is truncated")
                .contains("Short read");
        Files.write(file, flipped);
        assertThat(containers.inspect("Sentinel", "in"))
                .startsWith("dump.rdb is truncated, corrupt")
                .contains("checksum");
        Files.write(file, whole);
        Files.write(file, whole, StandardOpenOption.APPEND);
        assertThat(containers.inspect("Sentinel", "in")).startsWith("dump.rdb has more data after its snapshot");
        Files.write(file, new byte[0]);
        assertThat(containers.inspect("Sentinel", "in")).startsWith("dump.rdb is empty");
        Files.write(file, new byte[] {0x1f, (byte) 0x8b, 8});
        assertThat(containers.inspect("Sentinel", "in")).startsWith("dump.rdb is compressed with gzip");
        Files.write(file, new byte[] {'V', 'C', 'S', 1, 1, 0, 1});
        assertThat(containers.inspect("Sentinel", "in")).endsWith("save it with rdbcompression yes");
        Files.writeString(file, "<Error>AccessDenied</Error>");
        assertThat(containers.inspect("Sentinel", "in")).startsWith("dump.rdb is not an RDB file");
    }

    @Test
    void theDelimiterThatRedisCliLeavesOnStandardOutputIsRemoved() throws Exception {
        source.set("key", "value");
        Path file = volume.resolve("dump.rdb");
        new ProcessBuilder("redis-cli", "-h", writer.host(), "--rdb", "-")
                .redirectOutput(file.toFile())
                .start()
                .waitFor();
        byte[] written = Files.readAllBytes(file);
        assertThat(containers.inspect("Sentinel", "in/dump.rdb")).contains("\"keys\":1,");

        CompletableFuture<Integer> server = containers.start("restore", "Sentinel", "in/dump.rdb", 1);

        assertThat(containers.cli("SLOTS").strip()).isEqualTo("none");
        assertThat(containers.fetch(0)).isEqualTo(Arrays.copyOf(written, written.length - 40));
        containers.cli("FAILED", "stop");
        assertThat(containers.result(server)).isEqualTo("stop");
    }

    @Test
    void aPodWithoutRoomForTheFilesAsksForIt() throws Exception {
        long bytes = Files.size(save("dump.rdb"));

        assertThat(containers.result(containers.start("inspect-backup", "Sentinel", "in", 0)))
                .startsWith("found RDB files of up to " + bytes + " bytes");
    }

    @ParameterizedTest
    @MethodSource("io.redtier.testredis.ServerLine#others")
    @NeedsServers
    void aFileOfANewerServerNeedsThatServer(ServerLine server) throws Exception {
        String path = server.path();
        writeWith(
                path,
                "--cluster-enabled yes --cluster-port 16379 --cluster-require-full-coverage no --bind " + address(),
                "CLUSTER ADDSLOTSRANGE 0 16383",
                "HSET hash field value");

        assertThat(containers.inspect("Sentinel", "in"))
                .startsWith("dump.rdb has an RDB format that this server cannot read; set spec.version");
        environment.put("PATH", path);
        assertThat(containers.inspect("Cluster", "in")).contains("\"keys\":1,");
        assertThat(containers.inspect("Sentinel", "in")).contains("\"keys\":1,");
    }

    @Test
    @NeedsServers(ServerLine.REDIS_8_8)
    void aServerThatProtectsItsClusterBusChecksTheFiles() throws Exception {
        save("dump.rdb", slot -> true);
        environment.put("PATH", ProtectedBus.install(pod.resolve("image")));

        assertThat(containers.inspect("Cluster", "in")).contains("\"keys\":" + KEYS + ",");
    }

    @Test
    void dataOfAModuleNeedsThatModule() throws Exception {
        Path modules = ServerLine.searchModule().getParent();
        assumeInstalled(Files.exists(ServerLine.searchModule()), "RediSearch is not installed");
        writeWith(
                System.getenv("PATH"),
                "--loadmodule " + modules.resolve("redisearch.so"),
                "PING",
                "FT.SUGADD words hello 1");

        assertThat(containers.inspect("Sentinel", "in")).contains("data of the module type trietype0; set spec.image");
        environment.put("REDTIER_MODULES", modules.toString());
        assertThat(containers.inspect("Sentinel", "in")).contains("\"keys\":1,");
    }

    /** Writes dump.rdb with the server on {@code path}. The last command is repeated until it returns 1. */
    private void writeWith(String path, String options, String first, String last) throws Exception {
        String socket = pod.resolve("writer.sock").toString();
        ProcessBuilder builder = new ProcessBuilder(
                        "sh", "-c", "exec redis-server --port 0 --unixsocket " + socket + " " + options)
                .directory(volume.toFile())
                .redirectErrorStream(true)
                .redirectOutput(pod.resolve("writer.log").toFile());
        builder.environment().put("PATH", path);
        Process server = builder.start();
        try {
            eventually().until(() -> output("redis-cli", "-s", socket, "PING"), value -> value.startsWith("PONG"));
            output(("redis-cli -s " + socket + " " + first).split(" ", -1));
            eventually().until(() -> output(("redis-cli -s " + socket + " " + last).split(" ", -1))
                    .startsWith("1"));
            output("redis-cli", "-s", socket, "SAVE");
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private static List<String> keys(IntPredicate slots) {
        return IntStream.range(0, KEYS)
                .mapToObj(i -> "key-" + i)
                .filter(key -> slots.test(JedisClusterCRC16.getSlot(key)))
                .toList();
    }

    private Path save(String name, IntPredicate slots) throws IOException {
        source.flushAll();
        String[] pairs =
                keys(slots).stream().flatMap(key -> Stream.of(key, "value")).toArray(String[]::new);
        if (pairs.length > 0) {
            source.mset(pairs);
        }
        return save(name);
    }

    private Path save(String name) throws IOException {
        source.save();
        return Files.copy(shared.resolve("dump.rdb"), volume.resolve(name));
    }
}
