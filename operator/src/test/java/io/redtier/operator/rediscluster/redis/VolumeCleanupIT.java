package io.redtier.operator.rediscluster.redis;

import static io.redtier.operator.rediscluster.redis.FullSyncs.files;
import static io.redtier.operator.rediscluster.redis.LocalPair.PRIMARY;
import static io.redtier.operator.rediscluster.redis.LocalPair.REPLICA;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** The files that the real scripts delete from a volume, and those that they keep. */
class VolumeCleanupIT {

    private static final List<String> PARTIAL = List.of("temp-7.rdb", "temp-1700000000.1.rdb", "temp-rewriteaof-9.aof");
    private static final List<String> FOREIGN = List.of("earlier-dump.rdb", "import.rdb", "temp-import.rdb");

    @TempDir
    Path directory;

    private LocalPair pair;

    @BeforeEach
    void start() throws IOException {
        pair = new LocalPair(directory);
    }

    @AfterEach
    void stop() {
        pair.close();
    }

    @Test
    void theSnapshotOfASyncStaysUntilTheRewriteHasFinished() {
        pair.stopInFirstRewrite();
        assertThat(pair.isReady(REPLICA)).isFalse();
        assertThat(files(pair.pods.volume(REPLICA))).contains("dump.rdb");
        assertThat(pair.pods.volumeHolds(REPLICA, "before the sync")).isTrue();

        try (Jedis replica = pair.open(REPLICA)) {
            FullSyncs.finishRewrite(replica);
        }
        assertThat(pair.isReady(REPLICA)).isTrue();
        assertThat(pair.pods.volume(REPLICA).resolve("dump.rdb")).doesNotExist();
        assertThat(pair.crash(REPLICA)).isEqualTo("in the snapshot");
        assertThat(pair.node(REPLICA).hasCurrentFiles()).isTrue();
    }

    @Test
    void theOldFileGivesWayIfRoomIsLackingAlsoWithoutALink() throws IOException {
        pair.stopInFirstRewrite();
        pair.pods.kill(PRIMARY);

        probeWithFullVolume();

        assertThat(pair.pods.volumeHolds(REPLICA, "before the sync")).isFalse();
        assertThat(pair.crash(REPLICA)).isEqualTo("in the snapshot");
    }

    @Test
    void onlyThePartialFilesOfDeadProcessesAreDeleted() throws IOException {
        Path volume = pair.pods.volume(PRIMARY);
        leave(volume, FOREIGN);
        leave(volume, List.of("dump.rdb"));
        leave(volume, PARTIAL);
        assertThat(pair.isReady(PRIMARY)).isTrue();
        pair.crash(PRIMARY);
        assertThat(files(volume))
                .doesNotContainAnyElementsOf(PARTIAL)
                .containsAll(FOREIGN)
                .contains("dump.rdb");
    }

    @Test
    void aSnapshotThatWasNotLoadedGivesWayToTheNextSync() throws IOException {
        try (Jedis primary = pair.open(PRIMARY)) {
            FullSyncs.stallForks(primary);
            FullSyncs.force(primary);
        }
        FullSyncs.until("the sync runs", () -> pair.node(REPLICA).data().link().copying());
        assertThat(pair.isReady(REPLICA)).isFalse();
        assertThat(pair.pods.volume(REPLICA).resolve("dump.rdb")).exists();

        probeWithFullVolume();

        assertThat(pair.pods.volume(REPLICA).resolve("dump.rdb")).doesNotExist();
    }

    @Test
    void theWritesOfAPrimaryThatCrashedInItsFirstRewriteAreKept() {
        pair.stopInFirstRewrite();
        pair.on(REPLICA, Jedis::replicaofNoOne);
        pair.on(REPLICA, jedis -> jedis.set(FullSyncs.KEY, "only on this node"));
        assertThat(pair.isReady(REPLICA)).isTrue();

        pair.crash(REPLICA);
        pair.attach();

        assertThat(pair.isReady(REPLICA)).isTrue();
        assertThat(pair.pods.volumeHolds(REPLICA, "only on this node")).isTrue();
        assertThat(pair.pods.volumeHolds(REPLICA, "before the sync")).isFalse();
    }

    private void probeWithFullVolume() throws IOException {
        Path df = Files.createDirectory(directory.resolve("bin")).resolve("df");
        Files.writeString(df, "#!/bin/sh\necho heading; echo volume 100 100 0 100% /data\n");
        assertThat(df.toFile().setExecutable(true)).isTrue();

        pair.pods.probe(REPLICA, "ready", "redis", Map.of("PATH", df.getParent() + ":" + System.getenv("PATH")));
    }

    private static void leave(Path volume, List<String> names) throws IOException {
        for (String name : names) {
            Files.setLastModifiedTime(
                    Files.writeString(volume.resolve(name), "content"),
                    FileTime.from(Instant.now().minusSeconds(3600)));
        }
    }
}
