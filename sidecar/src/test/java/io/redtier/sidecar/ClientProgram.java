package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A program that uses one of the clients in {@code clients/}. */
final class ClientProgram implements AutoCloseable {
    enum Language {
        PYTHON("python", "python3"),
        NODE("node", "node");

        private final Path home;
        private final String program;

        Language(String directory, String program) {
            this.home = Path.of("../clients", directory).toAbsolutePath();
            this.program = program;
        }
    }

    final Process process;
    private final Path log;

    /** Starts the language's interpreter in the directory of the client's tests. */
    ClientProgram(Language language, ApiWorld world, Path log, Map<String, String> variables, String... arguments)
            throws IOException {
        assumeInstalled(language.program);
        List<String> command = new ArrayList<>(List.of(language.program));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(language.home.resolve("test").toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("PYTHONPATH", language.home.toString());
        builder.environment().put("PYTHONDONTWRITEBYTECODE", "1");
        builder.environment().put("REDTIER_API_URL", "http://127.0.0.1:" + world.port());
        builder.environment().putAll(variables);
        this.log = log;
        this.process = builder.start();
    }

    static void assumeInstalled(String program) {
        Programs.assumeInstalled(
                List.of(System.getenv("PATH").split(":")).stream()
                        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program))),
                program + " is not installed");
    }

    String output() throws IOException {
        return Files.readString(log);
    }

    void awaitOutput(String text) {
        patiently().untilAsserted(() -> assertThat(output()).contains(text));
    }

    /** Returns the output. */
    String awaitExit(int status) throws IOException {
        patiently()
                .untilAsserted(
                        () -> assertThat(process.isAlive()).as("%s", output()).isFalse());
        assertThat(process.exitValue()).as("%s", output()).isEqualTo(status);
        return output();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
