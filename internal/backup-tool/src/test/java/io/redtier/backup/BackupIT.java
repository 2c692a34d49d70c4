package io.redtier.backup;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.backup.BackupConfig.Destination;
import io.redtier.testredis.ImageTools;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/** Backups of real Redis servers, to a folder and to an S3 server, loaded again by real ones. */
class BackupIT {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int KEYS = 3000;
    private static final int VALUE_BYTES = 1 << 17;

    @TempDir
    static Path shared;

    private static S3Server storage;
    private static RedisProcess first;
    private static RedisProcess second;

    @TempDir
    Path directory;

    private Path result;

    @BeforeAll
    static void start() throws IOException {
        storage = new S3Server(shared);
        first = redis("first");
        second = redis("second");
        try (Jedis one = new Jedis(first.host(), 6379)) {
            for (int i = 0; i < KEYS; i++) {
                one.set("one-" + i, "value " + i);
            }
            one.rpush("list", "a", "b");
            one.set("short-lived", "x", SetParams.setParams().ex(3600));
            one.functionLoad("#!lua name=own\nredis.register_function('f', function() return 1 end)");
        }
    }

    @BeforeEach
    void resetSecondShard() {
        fillSecondShard(VALUE_BYTES);
    }

    private static void fillSecondShard(int valueBytes) {
        try (Jedis other = new Jedis(second.host(), 6379)) {
            for (int i = 0; i < 20; i++) {
                other.set("noise-" + i, noise(i, valueBytes));
            }
        }
    }

    private static RedisProcess redis(String name) throws IOException {
        return RedisProcess.start(Files.createDirectory(shared.resolve(name)), "--repl-diskless-sync-delay", "0");
    }

    /** What no compression makes smaller. */
    private static String noise(int seed, int bytes) {
        return new Random(seed)
                .ints(bytes, '!', '~')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    @AfterAll
    static void stop() {
        storage.close();
        first.close();
        second.close();
    }

    @BeforeEach
    void result() {
        result = directory.resolve("result");
    }

    static Stream<String> places() {
        return Stream.of("folder", "bucket");
    }

    @ParameterizedTest
    @MethodSource("places")
    void whatWasStoredIsLoadedAndCountedAndReplacesTheExpired(String place) throws Exception {
        Destination destination =
                place.equals("folder") ? folder(directory.resolve("volume")) : storage.destination(S3Server.BUCKET);
        assertThat(make(destination, "shop/cache/old", List.of())).isZero();
        // In a bucket, the new backup takes more than one part of an upload.
        int valueBytes = place.equals("bucket") ? 1 << 20 : VALUE_BYTES;
        fillSecondShard(valueBytes);

        assertThat(make(destination, "shop/cache/new", List.of("shop/cache/old")))
                .as(() -> lastWords())
                .isZero();

        JsonNode summary = MAPPER.readTree(lastWords());
        assertThat(summary.path("keys").asLong()).isEqualTo(KEYS + 2 + 20);
        assertThat(summary.path("shards").asInt()).isEqualTo(2);
        assertThat(summary.path("readableBy").asText()).startsWith("Redis 7");
        assertThat(summary.path("usedMemory").asLong()).isGreaterThan(20L * valueBytes);
        assertThat(Backup.run("inspect-backup", environment(destination, "shop/cache/new", List.of())))
                .isZero();
        assertThat(summary.path("deleted")).extracting(JsonNode::asText).containsExactly("shop/cache/old");
        assertThat(MAPPER.readTree(lastWords()).path("keys")).isEqualTo(summary.path("keys"));
        assertThat(Backup.run("inspect-backup", environment(destination, "shop/cache/old", List.of())))
                .isEqualTo(1);

        // As when a pod ends before it can say that it has made the backup, and the Job begins another one.
        assertThat(Backup.run("backup", environment(destination, "shop/cache/new", List.of())))
                .isZero();
        assertThat(MAPPER.readTree(lastWords()).path("takenAt")).isEqualTo(summary.path("takenAt"));
    }

    @Test
    void aDamagedBackupIsNeverTakenForWhole() throws Exception {
        Path volume = directory.resolve("volume");
        assertThat(make(folder(volume), "shop/cache/one", List.of())).isZero();
        Path file = volume.resolve("shop/cache/one/shard-1.rdb.gz");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes, StandardOpenOption.TRUNCATE_EXISTING);

        Client client = new Client("127.0.1.9", directory);
        CompletableFuture<Integer> status = CompletableFuture.supplyAsync(
                () -> Backup.run("restore", environment(folder(volume), "shop/cache/one", List.of(), client.host())),
                Thread.ofPlatform().daemon()::start);

        eventually("the good shard is given out").until(() -> client.fetch(0));
        assertThat(client.fetch(1)).isFalse();
        assertThat(status.get(Waits.LIMIT.toSeconds(), TimeUnit.SECONDS)).isEqualTo(1);
        assertThat(lastWords()).contains("shop/cache/one/shard-1.rdb.gz is corrupt");
    }

    @Test
    void whoCantStoreSaysWhy() throws Exception {
        Destination bucket = storage.destination("no-such-bucket");
        assertThat(make(bucket, "shop/cache/one", List.of())).isEqualTo(1);
        assertThat(lastWords()).contains("there is no bucket no-such-bucket; create it");

        Destination silent =
                new Destination(null, "backups", null, "http://127.0.0.1:1", "us-east-1", true, null, null);
        assertThat(make(silent, "shop/cache/one", List.of())).isEqualTo(1);
        assertThat(lastWords()).contains("the object store cannot be used").contains("Connection refused");

        Path file = Files.writeString(directory.resolve("file"), "not a backup directory");
        assertThat(make(folder(file), "shop/cache/one", List.of())).isEqualTo(1);
        assertThat(lastWords()).isNotBlank();

        System.setProperty("aws.secretAccessKey", "another");
        try {
            assertThat(make(storage.destination(S3Server.BUCKET), "shop/cache/one", List.of()))
                    .isEqualTo(1);
            assertThat(lastWords()).contains("correct the Secret in s3.secretRef");
        } finally {
            System.setProperty("aws.secretAccessKey", S3Server.SECRET);
        }
    }

    @Test
    void aBackupOfALaterVersionAndAFolderWithoutOneAreSaid() throws Exception {
        Path volume = Files.createDirectories(directory.resolve("volume/shop/cache/later"));
        Files.writeString(volume.resolve("backup.json"), "{\"formatVersion\": 2, \"shards\": []}");
        Map<String, String> later = environment(folder(directory.resolve("volume")), "shop/cache/later", List.of());
        assertThat(Backup.run("inspect-backup", later)).isEqualTo(1);
        assertThat(lastWords()).contains("a later version of Redtier (format 2); install that version");

        Map<String, String> none = environment(folder(directory.resolve("volume")), "shop/cache/none", List.of());
        assertThat(Backup.run("inspect-backup", none)).isEqualTo(1);
        assertThat(lastWords()).startsWith("there is no backup in shop/cache/none");
    }

    @Test
    void aNodeThatIsGoneOrNoRedisIsNamed() throws Exception {
        Map<String, String> environment = environment(folder(directory.resolve("volume")), "shop/cache/one", List.of());
        environment.computeIfPresent(BackupConfig.VARIABLE, (name, json) -> json.replace(second.host(), "127.0.1.77"));

        assertThat(Backup.run("backup", environment)).isEqualTo(1);
        assertThat(lastWords()).startsWith("cache-1: ").contains("Connection refused");
        assertThat(directory.resolve("volume/shop/cache/one/backup.json")).doesNotExist();
    }

    @Test
    void theSnapshotServerFollowsAPasswordRotation() throws IOException {
        Path password = Files.createDirectories(directory.resolve("auth")).resolve("password");
        Files.writeString(password, "before");
        try (SnapshotServer server = new SnapshotServer(
                new DirectoryStorage(directory),
                "shop/cache/one",
                RedisCredentials.in(directory, Optional.empty()),
                "127.0.1.7",
                new Verification(1, Duration.ofMinutes(1)),
                () -> "{}")) {
            server.offer(List.of());
            Files.writeString(password, "after");

            try (Jedis client = new Jedis("127.0.1.7", 6379)) {
                assertThatThrownBy(() -> client.auth("before")).hasMessageStartingWith("WRONGPASS");
                assertThat(client.auth("after")).isEqualTo("OK");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theOperatorsScriptVerifiesEveryShard(ImageTools tools) throws Exception {
        String host = RestorePod.address();
        ProcessBuilder builder = new ProcessBuilder(
                        tools.shell(),
                        RestorePod.SCRIPTS.resolve("verify-backup.sh").toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("verify.log").toFile());
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        tools.path(System.getenv("PATH")),
                        "REDTIER_CONFIG",
                        RestorePod.SCRIPTS.toString(),
                        "REDTIER_DATA",
                        directory.toString(),
                        "REDTIER_RUN",
                        directory.toString(),
                        "STORE",
                        host,
                        "SHARDS",
                        "2",
                        "CLUSTER_UID",
                        "cluster",
                        "POD_UID",
                        "pod"));
        Map<String, String> job = environment(folder(directory.resolve("volume")), "shop/cache/one", List.of(), host);
        Process script = builder.start();
        try {
            assertThat(CompletableFuture.supplyAsync(
                            () -> Backup.run("backup", job), Thread.ofPlatform().daemon()::start))
                    .succeedsWithin(Waits.LIMIT)
                    .isEqualTo(0);
        } finally {
            List<ProcessHandle> children = script.descendants().toList();
            script.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
        }

        assertThat(MAPPER.readTree(lastWords()).path("keys").asLong()).isEqualTo(KEYS + 2 + 20);
    }

    private static Destination folder(Path path) {
        return new Destination(path.toString(), null, null, null, null, false, null, null);
    }

    private String lastWords() {
        try {
            return Files.readString(result);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes a backup of both servers, with a client that loads it as the other container of the pod does. */
    private int make(Destination destination, String path, List<String> expired) throws Exception {
        Client client = new Client("127.0.1." + (10 + Math.abs(path.hashCode() % 60)), directory);
        CompletableFuture<Integer> status = CompletableFuture.supplyAsync(
                () -> Backup.run("backup", environment(destination, path, expired, client.host())),
                Thread.ofPlatform().daemon()::start);
        for (int shard = 0; shard < 2; shard++) {
            int number = shard;
            eventually("shard " + shard + " can be fetched, or the backup has failed")
                    .until(() -> status.isDone() || client.fetch(number));
            if (status.isDone()) {
                break;
            }
            assertThat(client.progress())
                    .startsWith("{\"shards\":2,\"stored\":2,")
                    .endsWith("\"loaded\":" + shard + "}");
            client.loaded(shard, client.count(shard));
        }
        return status.get(Waits.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private Map<String, String> environment(Destination destination, String path, List<String> expired) {
        return environment(destination, path, expired, "127.0.1.8");
    }

    private Map<String, String> environment(
            Destination destination, String path, List<String> expired, String listenHost) {
        Map<String, Object> config = new HashMap<>();
        config.put("destination", destination);
        config.put("path", path);
        config.put("cluster", "shop/cache");
        config.put("mode", "Sentinel");
        config.put(
                "sources",
                List.of(
                        Map.of("pod", "cache-0", "host", first.host(), "port", 6379),
                        Map.of("pod", "cache-1", "host", second.host(), "port", 6379)));
        config.put("expired", expired);
        System.setProperty("aws.accessKeyId", S3Server.KEY);
        System.setProperty("aws.secretAccessKey", System.getProperty("aws.secretAccessKey", S3Server.SECRET));
        try {
            return new HashMap<>(Map.of(
                    BackupConfig.VARIABLE,
                    MAPPER.writeValueAsString(config),
                    "REDTIER_RESULT",
                    result.toString(),
                    "REDTIER_FILES",
                    directory.resolve("none").toString(),
                    "REDTIER_LISTEN_HOST",
                    listenHost));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@code redis-cli}, and a Redis of its own that loads what it has fetched. */
    private record Client(String host, Path directory) {

        boolean fetch(int shard) throws IOException, InterruptedException {
            return run(
                            "redis-cli",
                            "-h",
                            host,
                            "-n",
                            "" + shard,
                            "--rdb",
                            file(shard).toString())
                    == 0;
        }

        void loaded(int shard, long keys) throws IOException, InterruptedException {
            assertThat(run("redis-cli", "-h", host, "-n", "" + shard, "LOADED", "" + keys))
                    .isZero();
        }

        String progress() throws IOException {
            Process asked = new ProcessBuilder("redis-cli", "-h", host, "PROGRESS").start();
            return new String(asked.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        }

        long count(int shard) throws IOException {
            Path data = Files.createDirectories(directory.resolve("loaded-" + shard));
            Files.move(file(shard), data.resolve("dump.rdb"), StandardCopyOption.REPLACE_EXISTING);
            try (RedisProcess redis = RedisProcess.start(data);
                    Jedis jedis = new Jedis(redis.host(), 6379)) {
                if (shard == 0) {
                    assertThat(jedis.lrange("list", 0, -1)).containsExactly("a", "b");
                    assertThat(jedis.ttl("short-lived")).isBetween(3000L, 3600L);
                    assertThat(jedis.fcall("f", List.of(), List.of())).isEqualTo(1L);
                }
                return jedis.dbSize();
            }
        }

        private Path file(int shard) {
            return directory.resolve("shard-" + shard + ".rdb");
        }

        private static int run(String... command) throws IOException, InterruptedException {
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        }
    }
}
