package io.redtier.sidecar.transparency;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.Main;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A sidecar without policies, in a process with the image's JVM options. All clients share its single event loop. */
final class ProxyProcess implements AutoCloseable {
    private static final Pattern PORT = Pattern.compile("listening on [\\d.]+:(\\d+) ");

    final Process process;
    final int port;
    private final Path log;

    ProxyProcess(Path directory, int appPort, boolean h2c) throws IOException {
        log = Files.createTempFile(directory, "sidecar", ".log");
        Files.writeString(directory.resolve("policies.json"), """
                {"schemaVersion": 1, "generation": 1, "workload": {"namespace": "shop", "kind": "Deployment", "name": "app"}}
                """);
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@../sidecar-image/src/main/image/jvm.options",
                "-XX:ActiveProcessorCount=1",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName());
        Map<String, String> environment = builder.environment();
        environment.put("REDTIER_LISTEN_HOST", "127.0.0.1");
        environment.put("REDTIER_LISTEN_PORT", "0");
        environment.put("REDTIER_MANAGEMENT_PORT", "0");
        environment.put("REDTIER_APP_PORT", Integer.toString(appPort));
        environment.put("REDTIER_APP_PROTOCOL", h2c ? "H2c" : "Http1");
        environment.put("REDTIER_POLICY_DIR", directory.toString());
        environment.put("REDTIER_DRAIN", "60s");
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            Matcher found = Waits.eventually("the sidecar listens")
                    .until(() -> PORT.matcher(Files.readString(log)), Matcher::find);
            port = Integer.parseInt(found.group(1));
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Stops the process, as CPU throttling does, so that it later finds several events at the same time. */
    void suspend() throws IOException {
        shell("kill -STOP $0 && while ps -o stat= -p $0 | grep -qv T; do :; done");
    }

    void resume() throws IOException {
        shell("kill -CONT $0");
    }

    private void shell(String command) throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", command, Long.toString(process.pid())).start();
        assertThat(shell.onExit().join().exitValue()).as(command).isZero();
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        System.out.print(Files.readString(log));
    }
}
