package io.redtier.operator.rediscluster.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.ImageTools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs commands after the shipped common.sh, in a directory that the test owns. */
public record Shell(ImageTools tools, Path directory) {

    private static final Path SCRIPTS =
            Path.of("src/main/resources/redtier/rediscluster").toAbsolutePath();

    /** Returns the standard output and the standard error. Fails unless the shell exits with 0. */
    public String run(String commands) {
        try {
            Path script = Files.writeString(
                    directory.resolve("test.sh"), "set -u\n. \"$REDTIER_CONFIG/common.sh\"\n" + commands);
            Path output = directory.resolve("test.out");
            ProcessBuilder builder = new ProcessBuilder(tools.shell(), script.toString())
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment()
                    .putAll(Map.of(
                            "PATH", tools.path(System.getenv("PATH")),
                            "REDTIER_CONFIG", SCRIPTS.toString(),
                            "REDTIER_AUTH", directory.resolve("auth").toString(),
                            "REDTIER_USERS", directory.resolve("users").toString(),
                            "REDTIER_DATA", directory.toString(),
                            "REDTIER_RUN", directory.toString(),
                            "CLUSTER_NAME", "shop",
                            "CLUSTER_UID", "cluster",
                            "POD_UID", "pod"));
            Process shell = builder.start();
            try {
                int status =
                        shell.onExit().orTimeout(5, TimeUnit.MINUTES).join().exitValue();
                String printed = Files.readString(output).strip();
                assertThat(status)
                        .as("%s", printed.substring(Math.max(0, printed.length() - 2000)))
                        .isZero();
                return printed;
            } finally {
                shell.destroyForcibly();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
