package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/** Makes a real Redis leave a hole in its append-only file, by the short write that a full volume causes. */
final class AofHoles {

    private static final int LIMIT = 100_000;

    private AofHoles() {}

    /**
     * Writes {@code key} during a write error, and then ends the error.
     *
     * @param writer a connection to the primary
     * @param duringError runs while Redis rejects writes
     */
    static void make(LocalPods pods, String pod, Jedis writer, String key, Runnable duringError)
            throws IOException, InterruptedException {
        // Only a file that a rewrite has opened gets a hole.
        awaitPersistence(writer, "aof_rewrite_in_progress:0");
        writer.bgrewriteaof();
        awaitPersistence(writer, "aof_rewrite_in_progress:0");
        makeInOpenFile(pods, pod, writer, key, duringError);
    }

    /** Does the same without a rewrite before the error. */
    static void makeInOpenFile(LocalPods pods, String pod, Jedis writer, String key, Runnable duringError)
            throws IOException, InterruptedException {
        pods.limitFileSize(pod, String.valueOf(LIMIT));
        writer.set(key, "x".repeat(2 * LIMIT));
        awaitPersistence(writer, "aof_last_write_status:err");
        duringError.run();
        pods.limitFileSize(pod, "unlimited");
        awaitPersistence(writer, "aof_last_write_status:ok");
        assertThat(existIn(pods, pod)).as("Redis has left a hole").isTrue();
    }

    static boolean existIn(LocalPods pods, String pod) throws IOException {
        for (Path file : commandFiles(pods, pod)) {
            if (Files.readString(file, StandardCharsets.ISO_8859_1).contains("\0")) {
                return true;
            }
        }
        return false;
    }

    static List<Path> commandFiles(LocalPods pods, String pod) throws IOException {
        try (Stream<Path> files = Files.list(pods.volume(pod).resolve("appendonlydir"))) {
            return files.filter(file -> file.toString().endsWith(".incr.aof")).toList();
        }
    }

    /** Starts a new pod, whose first start fails, and restarts its container as the kubelet would. */
    static void restartAfterFailedStart(LocalPods pods, String pod) {
        pods.start(pod);
        awaitExit(pods, pod);
        pods.restartContainer(pod);
    }

    static void awaitExit(LocalPods pods, String pod) {
        eventually(pod + " exits").until(() -> !pods.isRunning(pod));
    }

    static void awaitPersistence(Jedis jedis, String field) {
        eventually(field).until(() -> jedis.info("persistence"), seen -> seen.contains(field));
    }
}
