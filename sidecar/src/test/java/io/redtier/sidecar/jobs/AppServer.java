package io.redtier.sidecar.jobs;

import io.redtier.runtime.thread.Sleep;
import io.redtier.testredis.ReservedPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A real app server with its default settings. Like a kubelet, it restarts the process after an exit or a hang. Thread-safe. */
final class AppServer implements AutoCloseable {
    private static final Duration RESTART_DELAY = Duration.ofMillis(700);

    enum Product {
        EXPRESS,
        GUNICORN,
        UVICORN;

        List<String> command(int port) {
            return switch (this) {
                case EXPRESS -> List.of("node", "express.cjs");
                case GUNICORN -> List.of("gunicorn", "--bind", "127.0.0.1:" + port, "jobs:wsgi");
                case UVICORN -> List.of("uvicorn", "--port", Integer.toString(port), "jobs:asgi");
            };
        }
    }

    final int port = ReservedPorts.next();
    final AtomicInteger kills = new AtomicInteger();
    private final Product product;
    private final Path directory;
    private final ScheduledExecutorService kubelet = Executors.newSingleThreadScheduledExecutor();
    private volatile Process process;
    private volatile Runnable preStop;
    private volatile Duration livenessTimeout = Duration.ZERO;
    private long hangsSeen;

    AppServer(Product product, Path directory) throws IOException {
        this.product = product;
        this.directory = directory;
        for (String file : List.of("express.cjs", "jobs.py")) {
            Files.copy(Path.of("src/test/resources/jobs", file), directory.resolve(file));
        }
        Files.createFile(directory.resolve("starts"));
    }

    void start(Runnable hook) {
        preStop = hook;
        launch();
        Future<?> unused = kubelet.scheduleWithFixedDelay(this::supervise, 100, 100, TimeUnit.MILLISECONDS);
    }

    private void launch() {
        ProcessBuilder builder = new ProcessBuilder(product.command(port))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("app.log").toFile()));
        builder.environment().putAll(Map.of("PORT", Integer.toString(port), "NODE_PATH", "/usr/share/nodejs"));
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + product + "; run ./redtier test RealServersIT", e);
        }
    }

    private void supervise() {
        if (hangs() > hangsSeen) {
            Sleep.forMillis(livenessTimeout.toMillis());
            kill(true);
        }
        if (!process.isAlive() && Sleep.forMillis(RESTART_DELAY.toMillis())) {
            hangsSeen = hangs();
            launch();
        }
    }

    private long hangs() {
        return starts().stream().filter(id -> id.endsWith("HANGS")).count();
    }

    /** Sets how long the liveness probe takes to notice a hang. */
    void livenessTimeout(Duration timeout) {
        livenessTimeout = timeout;
    }

    /** Returns the ID of each job whose handler has started, once for each start. */
    List<String> starts() {
        try {
            return Files.readAllLines(directory.resolve("starts"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces the process that runs jobs, gracefully and without telling the sidecar. */
    void reload() throws IOException, InterruptedException {
        if (product == Product.GUNICORN) {
            new ProcessBuilder("bash", "-c", "kill -HUP " + process.pid())
                    .start()
                    .waitFor();
        } else {
            process.destroy();
        }
    }

    /** Kills the container, as after a failed liveness probe, or without the hook, as the OOM killer does. */
    void kill(boolean withHook) {
        if (withHook) {
            preStop.run();
        }
        Process killed = process;
        List<ProcessHandle> workers = killed.descendants().toList();
        killed.destroyForcibly();
        workers.forEach(ProcessHandle::destroyForcibly);
        killed.onExit().join();
        kills.incrementAndGet();
    }

    @Override
    public void close() throws InterruptedException {
        kubelet.shutdownNow();
        kubelet.awaitTermination(1, TimeUnit.MINUTES);
        if (process != null) {
            kill(false);
        }
    }
}
