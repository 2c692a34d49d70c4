package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.RestoreSpec;
import io.redtier.operator.rediscluster.Specs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A volume that an earlier RedisCluster has left, opened by the real scripts and a real Redis. */
class KeptVolumeIT {

    private static final String POD = "shop-0";

    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20));

    @TempDir
    Path directory;

    private LocalPods pods;
    private ClusterCredentials credentials;

    @AfterEach
    void stop() {
        if (pods != null) {
            pods.close();
        }
    }

    @Test
    void dataStaysWhicheverWayItIsWrittenToDisk() {
        open(PersistenceMode.Snapshot);
        with(jedis -> jedis.set("first", "snapshot"));
        pods.stop(POD);

        open(PersistenceMode.AppendOnly);
        with(jedis -> {
            assertThat(jedis.get("first")).isEqualTo("snapshot");
            jedis.set("second", "append-only");
        });
        pods.kill(POD);

        open(PersistenceMode.Snapshot);
        with(jedis -> {
            assertThat(jedis.mget("first", "second")).containsExactly("snapshot", "append-only");
            jedis.set("third", "while it changes");
        });
        awaitSnapshots();
        with(jedis -> jedis.set("fourth", "snapshot"));
        pods.stop(POD);

        open(PersistenceMode.AppendOnly);
        with(jedis -> assertThat(jedis.mget("first", "second", "third", "fourth"))
                .containsExactly("snapshot", "append-only", "while it changes", "snapshot"));
    }

    @Test
    void aNodeThatIsKilledBeforeItHasASnapshotLosesNothing() {
        open(PersistenceMode.AppendOnly);
        with(jedis -> jedis.set("first", "append-only"));
        pods.kill(POD);
        for (String value : new String[] {"one", "two"}) {
            open(PersistenceMode.Snapshot);
            with(jedis -> {
                assertThat(jedis.get("first")).isNotNull();
                jedis.set("first", value);
                jedis.save();
            });
            pods.kill(POD);
        }
        open(PersistenceMode.Snapshot);
        with(jedis -> assertThat(jedis.get("first")).isEqualTo("two"));
    }

    /** Scripts of earlier versions started Redis empty and left the other files where they were. */
    @Test
    void ofTwoKindsOfFilesTheOneThatWasWrittenLaterCounts() throws IOException {
        open(PersistenceMode.AppendOnly);
        with(jedis -> jedis.set("key", "older"));
        pods.stop(POD);
        Path log = pods.volume(POD).resolve("appendonlydir");
        Path aside = directory.resolve("aside");
        Files.move(log, aside);
        age(aside);
        open(PersistenceMode.Snapshot);
        with(jedis -> jedis.set("key", "newer"));
        pods.stop(POD);
        Files.move(aside, log);

        open(PersistenceMode.Snapshot);
        with(jedis -> assertThat(jedis.get("key")).isEqualTo("newer"));
        pods.stop(POD);
        open(PersistenceMode.AppendOnly);
        with(jedis -> assertThat(jedis.get("key")).isEqualTo("newer"));
        assertThat(pods.volumeHolds(POD, "older"))
                .as("what is not wanted is kept")
                .isTrue();
    }

    @Test
    void aVolumeOfAnotherModeIsNotTouched() throws IOException {
        open(Specs.sharded(), PersistenceMode.AppendOnly);
        with(jedis -> assertThat(jedis.clusterMyId()).isNotEmpty());
        pods.stop(POD);
        assertRefused(Specs.standalone(), "this volume holds data of mode Cluster", "apply it with mode Cluster");

        for (Path file : files(pods.volume(POD)).keySet()) {
            Files.delete(pods.volume(POD).resolve(file));
        }
        open(PersistenceMode.Snapshot);
        with(jedis -> jedis.set("key", "value"));
        pods.stop(POD);
        assertRefused(Specs.sharded(), "data of mode Standalone or Sentinel", "kubectl delete pvc -n shop -l");
    }

    @Test
    void aRestoreKeepsTheDataOfAnEarlierRedisClusterAndSaysHowToUseIt() throws IOException {
        open(PersistenceMode.Snapshot);
        with(jedis -> jedis.set("key", "value"));
        pods.stop(POD);
        RedisCluster restoring = Specs.standalone();
        restoring.getSpec().setRestoreFrom(new RestoreSpec());

        assertRefused(restoring, "To keep the data, remove spec.restoreFrom");
        assertThat(pods.log(POD)).doesNotContain("delete pvc");

        open(PersistenceMode.AppendOnly);
        with(jedis -> assertThat(jedis.get("key")).isEqualTo("value"));
    }

    /** An earlier version opened volumes of any mode: what it has written since is what counts. */
    @Test
    void aRedisClusterThatServesKeepsItsVolume() throws IOException {
        open(PersistenceMode.AppendOnly);
        with(jedis -> {
            jedis.set("key", "value");
            jedis.save(); // as a backup does
        });
        pods.stop(POD);
        age(pods.volume(POD).resolve("appendonlydir"));
        Files.writeString(pods.volume(POD).resolve("nodes.conf"), "of an earlier RedisCluster");

        RedisCluster cluster = Specs.standalone();
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setLastPrimary(POD);
        open(cluster, PersistenceMode.AppendOnly);

        with(jedis -> assertThat(jedis.get("key")).isEqualTo("value"));
        assertThat(files(pods.volume(POD)).keySet())
                .extracting(Path::toString)
                .contains("appendonlydir/appendonly.aof.1.base.rdb", "earlier-nodes.conf")
                .noneMatch(file -> file.startsWith("earlier-") && file.contains("appendonly"));
    }

    @Test
    void filesOfALaterVersionAreLeftAsTheyAre() throws IOException {
        open(PersistenceMode.Snapshot);
        with(jedis -> jedis.set("key", "value"));
        pods.stop(POD);
        Path dump = pods.volume(POD).resolve("dump.rdb");
        byte[] later = Files.readAllBytes(dump);
        System.arraycopy("REDIS0099".getBytes(StandardCharsets.US_ASCII), 0, later, 0, 9);
        Files.write(dump, later);

        assertRefused(Specs.standalone(), "was written by redis 7", "can't read", "write that version");
    }

    @Test
    void compressedFilesOfValkeyAreNotTakenForDamagedFiles() throws IOException {
        open(PersistenceMode.Snapshot);
        with(jedis -> jedis.set("key", "value"));
        pods.stop(POD);
        Files.writeString(pods.volume(POD).resolve("dump.rdb"), "VCS\1\1\0\1\4\"M\30");

        assertRefused(Specs.standalone(), "was written by Valkey 9.2 or later", "write that version");
    }

    /** As when a volume is cloned to try something out. */
    @Test
    void aCopyOfAVolumeOfModeClusterLeavesTheOriginalsAlone() throws IOException {
        open(Specs.sharded(), PersistenceMode.AppendOnly);
        pods.start("shop-1");
        with(jedis -> jedis.clusterMeet(pods.ip("shop-1"), 6379));
        String second = pods.ip("shop-1");
        with(jedis -> eventually("they know each other")
                .until(() -> jedis.clusterNodes().lines().count() == 2
                        && !jedis.clusterNodes().contains("handshake")));
        Path original = pods.volume(POD);
        LocalPods originals = pods;
        directory = Files.createDirectory(directory.resolve("copy"));
        Path copy = Files.createDirectory(directory.resolve("data-" + POD));
        for (Map.Entry<Path, String> file : files(original).entrySet()) {
            Files.createDirectories(copy.resolve(file.getKey()).getParent());
            Files.writeString(copy.resolve(file.getKey()), file.getValue(), StandardCharsets.ISO_8859_1);
        }
        try {
            RedisCluster other = Specs.sharded();
            other.getMetadata().setUid("c2");
            open(other, PersistenceMode.AppendOnly);

            with(jedis -> assertThat(jedis.clusterNodes().lines())
                    .hasSize(2)
                    .as("the copy looks for nobody")
                    .noneMatch(line -> line.contains(second)));
        } finally {
            originals.close();
        }
    }

    /** Makes append-only files those of an earlier version, which were not written to for a minute. */
    private static void age(Path folder) throws IOException {
        Files.delete(folder.resolve("in-use"));
        for (Path file : files(folder).keySet()) {
            Files.setLastModifiedTime(
                    folder.resolve(file), FileTime.from(Instant.now().minusSeconds(60)));
        }
    }

    private void assertRefused(RedisCluster cluster, String... words) throws IOException {
        Map<Path, String> before = files(pods.volume(POD));
        open(cluster, PersistenceMode.AppendOnly);
        eventually("the container ends").until(() -> !pods.isRunning(POD));
        assertThat(pods.log(POD).lines().reduce((first, second) -> second).orElse(""))
                .as("the last line")
                .contains(words);
        assertThat(files(pods.volume(POD))).isEqualTo(before);
    }

    /** What is in each file of a folder. */
    private static Map<Path, String> files(Path folder) throws IOException {
        Map<Path, String> all = new TreeMap<>();
        try (Stream<Path> found = Files.walk(folder)) {
            for (Path file : found.filter(Files::isRegularFile).toList()) {
                all.put(folder.relativize(file), Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return all;
    }

    private void open(PersistenceMode mode) {
        open(Specs.standalone(), mode);
    }

    /** Starts the pod of a RedisCluster that was made anew. */
    private void open(RedisCluster cluster, PersistenceMode mode) {
        cluster.getSpec().getPersistence().setMode(mode);
        credentials = new ClusterCredentials(
                "shop",
                cluster.getMetadata().getUid(),
                "shop",
                Optional.of(LocalPods.PASSWORD),
                Optional.of(LocalPods.USERS.internal()));
        try {
            pods = new LocalPods(directory, cluster);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        pods.start(POD);
    }

    private void awaitSnapshots() {
        eventually("there is a snapshot, and no append-only file")
                .until(() -> !Files.exists(pods.volume(POD).resolve("appendonlydir"))
                        // The script renames the directory before it reconfigures Redis, and deletes it afterwards.
                        && !Files.exists(pods.volume(POD).resolve("appendonlydir.done"))
                        && Files.exists(pods.volume(POD).resolve("dump.rdb")));
        with(jedis -> assertThat(jedis.configGet("appendonly")).containsValue("no"));
    }

    private void with(Consumer<Jedis> act) {
        eventually("Redis answers")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> {
                    try (Jedis jedis = connections.redis(pods.ip(POD), credentials)) {
                        return "PONG".equals(jedis.ping());
                    }
                });
        try (Jedis jedis = connections.redis(pods.ip(POD), credentials)) {
            act.accept(jedis);
        }
    }
}
