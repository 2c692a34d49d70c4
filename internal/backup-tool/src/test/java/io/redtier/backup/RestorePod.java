package io.redtier.backup;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.testredis.ImageTools;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the containers of a restore pod as local processes and threads. */
final class RestorePod {
    static final ObjectMapper MAPPER = new ObjectMapper();
    static final Path SCRIPTS =
            Path.of("../../operator/src/main/resources/redtier/rediscluster").toAbsolutePath();

    private final Path pod;
    private final Path volume;
    private String host;
    private final Map<String, String> environment;

    RestorePod(Path pod, Path volume, Map<String, String> environment) {
        this.pod = pod;
        this.volume = volume;
        this.environment = environment;
    }

    /** Runs both init containers, and returns the termination message. */
    String inspect(String mode, String path) throws Exception {
        CompletableFuture<Integer> status = start("inspect-backup", mode, path, Long.MAX_VALUE);
        ProcessBuilder builder = new ProcessBuilder(
                        ImageTools.selected().shell(),
                        SCRIPTS.resolve("check-rdb.sh").toString())
                .redirectErrorStream(true)
                .redirectOutput(pod.resolve("check.log").toFile());
        builder.environment().putAll(environment);
        builder.environment()
                .putAll(Map.of(
                        "REDTIER_CONFIG",
                        SCRIPTS.toString(),
                        "REDTIER_DATA",
                        pod.resolve("data").toString(),
                        "REDTIER_BIND",
                        host,
                        "STORE",
                        host,
                        "MODE",
                        mode,
                        "CLUSTER_UID",
                        "cluster",
                        "POD_UID",
                        "pod"));
        builder.environment()
                .compute("PATH", (name, value) -> ImageTools.selected().path(value));
        Process script = builder.start();
        try {
            return result(status);
        } finally {
            List<ProcessHandle> children = script.descendants().toList();
            script.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Starts a container of the tool, and returns when it listens or has exited. */
    CompletableFuture<Integer> start(String command, String mode, String path, long rdbBytes) throws IOException {
        host = address();
        environment.putAll(Map.of(
                BackupConfig.VARIABLE,
                MAPPER.writeValueAsString(Map.of(
                        "destination",
                        Map.of("folder", volume.getParent().toString()),
                        "path",
                        path,
                        "mode",
                        mode,
                        "rdbBytes",
                        rdbBytes)),
                "REDTIER_RESULT",
                pod.resolve("result").toString(),
                "REDTIER_FILES",
                pod.resolve("none").toString(),
                "REDTIER_RUN",
                pod.resolve("run").toString(),
                "REDTIER_LISTEN_HOST",
                host));
        Map<String, String> copy = Map.copyOf(environment);
        CompletableFuture<Integer> status =
                CompletableFuture.supplyAsync(() -> Backup.run(command, copy), work -> new Thread(work).start());
        eventually().until(() -> {
            if (!status.isDone()) {
                return cli("SHARDS").matches("\\d+\\s*");
            }
            return true;
        });
        return status;
    }

    static String address() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return "127.202." + random.nextInt(1, 250) + "." + random.nextInt(1, 250);
    }

    String result(CompletableFuture<Integer> status) throws Exception {
        int exit = status.get(Waits.LIMIT.toSeconds(), TimeUnit.SECONDS);
        String message = Files.readString(pod.resolve("result"));
        assertThat(exit).as(message).isEqualTo(message.startsWith("{") ? 0 : 1);
        return message;
    }

    byte[] fetch(int shard) throws IOException {
        Path file = Files.createTempFile(pod, "shard", ".rdb");
        cli("-n", "" + shard, "--rdb", file.toString());
        return Files.readAllBytes(file);
    }

    String cli(String... arguments) throws IOException {
        return output(Stream.concat(Stream.of("redis-cli", "-h", host), Stream.of(arguments))
                .toArray(String[]::new));
    }

    static String output(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
