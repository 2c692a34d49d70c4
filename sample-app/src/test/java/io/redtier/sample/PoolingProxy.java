package io.redtier.sample;

import static io.redtier.testredis.Waits.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A PgBouncer between the app and its PostgreSQL, with the demo's own settings; ends with {@link #close} or with this process. */
public final class PoolingProxy implements AutoCloseable {
    /** What the demo gives it, and what the app needs of a driver behind it. */
    private static final Path SETTINGS = Path.of("../dev/demo/manifests/pgbouncer.yaml");

    private static final Path PROGRAM = Path.of(
            Optional.ofNullable(System.getenv("REDTIER_STATE")).orElse("../.redtier"), "tools/pgbouncer/bin/pgbouncer");

    private final int port;
    private final Path folder;
    private final Thread closer = new Thread(this::kill);
    private Process process;

    private PoolingProxy(int port, Path folder) {
        this.port = port;
        this.folder = folder;
    }

    /** Whether there is one on this machine; ./redtier test fetches it on Debian. */
    public static boolean isInstalled() {
        return Files.isExecutable(PROGRAM);
    }

    /** Starts it before a PostgreSQL on the loopback interface that trusts the user postgres. */
    static PoolingProxy start(int port, int postgres) throws IOException {
        PoolingProxy proxy = new PoolingProxy(port, Files.createTempDirectory("sample-app-pgbouncer"));
        String settings = settingsOfTheDemo()
                .replaceAll("(?m)^shop = .*", "postgres = host=127.0.0.1 port=" + postgres)
                .replaceAll("(?m)^listen_addr = .*", "listen_addr = 127.0.0.1")
                .replaceAll("(?m)^listen_port = .*", "listen_port = " + port)
                .replaceAll("(?m)^stats_users = .*", "stats_users = postgres")
                .replaceAll("(?m)^auth_file = .*", "auth_file = " + proxy.folder.resolve("users"));
        Files.writeString(proxy.folder.resolve("pgbouncer.ini"), settings);
        Files.writeString(proxy.folder.resolve("users"), "\"postgres\" \"postgres\"\n");
        Runtime.getRuntime().addShutdownHook(proxy.closer);
        proxy.restart();
        return proxy;
    }

    private static String settingsOfTheDemo() throws IOException {
        String manifest = Files.readString(SETTINGS);
        int start = manifest.indexOf("    [databases]");
        return manifest.substring(start, manifest.indexOf("\n---", start)).replaceAll("(?m)^    ", "");
    }

    /** Starts it on its old port. */
    public void restart() {
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            // It refuses to run as root, and nobody else may read this folder.
            command.addAll(List.of("unshare", "--user"));
        }
        command.addAll(List.of(
                PROGRAM.toAbsolutePath().toString(),
                folder.resolve("pgbouncer.ini").toString()));
        try {
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            folder.resolve("log").toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        eventually("pgbouncer on port " + port + ", log in " + folder)
                .pollInterval(Duration.ofMillis(20))
                .until(this::listens);
    }

    private boolean listens() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    /** Takes connections from now on, and answers nothing. */
    public void freeze() {
        Signals.freeze(process);
    }

    public void thaw() {
        Signals.thaw(process);
    }

    /** Kills it as a crash would. */
    public void kill() {
        process.destroyForcibly();
        process.onExit().join();
    }

    /** Where the app finds its database behind it. */
    String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?prepareThreshold=0";
    }

    /** Returns the URL of the admin console. */
    String consoleUrl() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/pgbouncer";
    }

    @Override
    public void close() {
        kill();
        Runtime.getRuntime().removeShutdownHook(closer);
        PolicyFiles.delete(folder);
    }
}
