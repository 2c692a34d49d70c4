package io.redtier.benchmarks.sidecar;

import static io.redtier.benchmarks.figures.Growth.FULL;
import static io.redtier.benchmarks.figures.Growth.TENTH;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.HttpConnections;
import io.redtier.benchmarks.Processes;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.figures.Growth;
import io.redtier.benchmarks.sidecar.Servers.Server;
import io.redtier.runtime.document.PolicyDocument;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Large responses through two sidecars, past their caches: the time for each MB, and the memory of the sidecar. */
public final class LargeResponses {
    private static final int MEGABYTES = 50;
    private static final int MEGABYTE = 1_000_000;
    private static final int THREADS = 4;
    private static final String SIZE = "responses of 50 MB";

    private LargeResponses() {}

    /**
     * Measures them.
     *
     * @param folder for files
     * @param jar    the sidecar
     */
    public static void measure(RedisProcess redis, Path folder, Path jar, Effort effort, Consumer<Growth> found)
            throws IOException {
        ExecutorService threads = Executors.newCachedThreadPool();
        HttpServer origin = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        origin.setExecutor(threads);
        origin.createContext("/cached/tenth-", exchange -> answer(exchange, MEGABYTES / 10));
        origin.createContext("/cached/full-", exchange -> answer(exchange, MEGABYTES));
        origin.start();
        PolicyDocument document = SidecarPolicies.document(redis);
        try (Servers servers = new Servers(folder, jar)) {
            Server app = new Server(
                    origin.getAddress().getPort(), ProcessHandle.current().pid());
            Server one = servers.sidecar("tenth", app, document);
            Server other = servers.sidecar("full", app, document);
            try (HttpConnections few = new HttpConnections(one.port(), "/cached/tenth-", 10);
                    HttpConnections many = new HttpConnections(other.port(), "/cached/full-", 10)) {
                Contest contest = new Contest("large responses", THREADS)
                        .with(TENTH, few)
                        .with(FULL, many)
                        .run(effort);
                found.accept(Growth.time(SIZE, "through the sidecar, per MB", contest, MEGABYTES / 10.0, MEGABYTES));
            }
            found.accept(Growth.of(
                    SIZE,
                    "peak memory of the sidecar",
                    Processes.peakMebibytes(one.pid()),
                    Processes.peakMebibytes(other.pid()),
                    "MiB"));
        } finally {
            origin.stop(0);
            threads.shutdownNow();
        }
    }

    private static void answer(HttpExchange exchange, int megabytes) throws IOException {
        byte[] part = new byte[MEGABYTE / 10];
        exchange.sendResponseHeaders(200, (long) megabytes * MEGABYTE);
        try (OutputStream body = exchange.getResponseBody()) {
            for (int i = 0; i < 10 * megabytes; i++) {
                body.write(part);
            }
        }
    }
}
