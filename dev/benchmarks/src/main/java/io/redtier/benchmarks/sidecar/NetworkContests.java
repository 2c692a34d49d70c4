package io.redtier.benchmarks.sidecar;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.HttpConnections;
import io.redtier.benchmarks.Link;
import io.redtier.benchmarks.Load;
import io.redtier.benchmarks.Load.Operation;
import io.redtier.benchmarks.Pause;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.Processes;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.sidecar.Servers.Server;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocument;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Compares the sidecar with its peers, on loopback and across a link. Warming up takes long, so one sidecar serves all contests,
 * and gets a new policy document for each. Must be closed.
 */
public final class NetworkContests implements AutoCloseable {
    private static final String SIDECAR = "sidecar";
    private static final String BASELINE = "baseline";
    private static final String NGINX_LUA = "nginx with Lua and Redis";
    private static final Map<String, Double> GOALS = Map.of(NGINX_LUA, 1.15, BASELINE, 0.9);
    private static final String LIMITED = "/limited/";
    private static final String CACHED = "/cached/";
    private static final int PATHS = 1000;

    private final Report report;
    private final Consumer<Figure> figures;
    private final Effort effort;
    private final Path directory;
    private final Programs programs;
    private final RedisProcess redis;
    private final Servers servers;
    private final Server app;
    private final Server nginx;
    private final int apiPort;
    private final Map<String, Server> sidecars = new LinkedHashMap<>();
    private final List<HttpConnections> opened = new ArrayList<>();
    private final SkewedSubjects subjects = new SkewedSubjects();
    private int generation = 1;

    /**
     * The locations of the compared programs.
     *
     * @param baseline the jar of another version of the sidecar, or null
     * @param javaHome runs both sidecars
     * @param gateways has nginx and Traefik
     */
    public record Programs(Path sidecar, Path baseline, Path javaHome, Path nginxLua, Path gateways) {}

    /** Starts the app, nginx and the sidecars. */
    public NetworkContests(
            Report report,
            Consumer<Figure> figures,
            Effort effort,
            Path directory,
            Programs programs,
            RedisProcess redis)
            throws IOException {
        this.report = report;
        this.figures = figures;
        this.effort = effort;
        this.directory = directory;
        this.programs = programs;
        this.redis = redis;
        servers = new Servers(directory, programs.sidecar(), programs.javaHome());
        app = servers.origin();
        nginx = servers.nginx(programs.gateways().resolve("nginx").toString(), app);
        apiPort = Processes.freePort();
        start(SIDECAR, programs.sidecar(), apiPort);
        if (programs.baseline() != null) {
            start(BASELINE, programs.baseline(), Processes.freePort());
        }
    }

    private void start(String name, Path jar, int port) throws IOException {
        sidecars.put(
                name,
                servers.sidecar(
                        name,
                        app,
                        PeerContests.document(redis),
                        jar,
                        programs.javaHome(),
                        Map.of("REDTIER_API_PORT", "" + port)));
    }

    /** Warms up each sidecar for at most {@code warmUp}, and measures with 32 connections. */
    public void onLoopback(Duration warmUp) throws IOException {
        // Otherwise the first sidecar would share its warm-up with the compilers of the app and of the client.
        Load.run(requests(nginx, LIMITED), 32, warmUp.dividedBy(10));
        for (Server sidecar : sidecars.values()) {
            Operation limited = requests(sidecar, LIMITED);
            JitWarmUp.run(List.of(sidecar.pid()), List.of(limited, requests(sidecar, CACHED), limited), warmUp);
        }
        Effort turns = new Effort(effort.warmUp().dividedBy(2), effort.rounds(), effort.slice());
        sharedLimit(new Contest("sidecar-shared-limit", 32), redis, turns);
        compare(new Contest("sidecar-cached-nginx", 32), CACHED, turns);
        apply(SidecarPolicies.document(redis, Map.of()));
        compare(new Contest("sidecar-near-cached-unlimited-nginx", 32), Servers.UNLIMITED, turns);
    }

    /** Measures with 256 connections. Call this after {@link #onLoopback}. */
    public void across(Link link) throws IOException {
        apply(PeerContests.document(link.redis()));
        // Longer turns, because each starts 256 threads.
        Effort turns =
                new Effort(effort.warmUp(), effort.rounds(), effort.slice().multipliedBy(2));
        long before = CpuTimes.of(link.pid());
        long start = System.nanoTime();
        sharedLimit(new Contest("network-sidecar-shared-limit", 256), link.redis(), turns);
        figures.accept(Figure.reported(
                "mean CPU of the link in network-sidecar-shared-limit",
                (CpuTimes.of(link.pid()) - before) * 1e3 / (System.nanoTime() - start),
                "core"));
        compare(new Contest("network-sidecar-cached-nginx", 256), CACHED, turns);
        sidecars.remove(BASELINE);
    }

    private void sharedLimit(Contest contest, RedisProcess store, Effort turns) throws IOException {
        try (SharedLimitPeers peers = new SharedLimitPeers(directory, app, store)) {
            contest.with(
                    "Traefik with Redis",
                    requests(peers.traefik(programs.gateways().resolve("traefik")), LIMITED));
            contest.with(NGINX_LUA, requests(peers.nginxWithLua(programs.nginxLua()), LIMITED));
            run(contest, LIMITED, turns);
        }
    }

    private void compare(Contest contest, String path, Effort turns) throws IOException {
        Operation requests = requests(nginx, path);
        // Fills the cache with one thread, because concurrent misses of a path wait for 500 ms.
        HttpConnections filling = open(nginx.port());
        for (int i = 0; i < PATHS; i++) {
            filling.get(path + i, "first");
        }
        run(contest.with("nginx", requests), path, turns);
    }

    private void run(Contest contest, String path, Effort turns) throws IOException {
        for (Map.Entry<String, Server> sidecar : sidecars.entrySet()) {
            Operation requests = requests(sidecar.getValue(), path);
            // New policies and more connections make the JIT compile again.
            Duration longest = effort.warmUp().multipliedBy(50);
            JitWarmUp.run(List.of(sidecar.getValue().pid()), List.of(requests), contest.threads(), longest);
            contest.with(sidecar.getKey(), requests);
        }
        report.addAll(contest.run(turns), SIDECAR, GOALS);
        closeConnections();
    }

    /** Measures hits of medium size, once the sidecar has seen that size. The goal may be null. */
    public void roundTrips(Link link, Double goal) throws IOException {
        try (Redtier writer = Policies.connected(
                Redtier.builder().document(withValues(redis)).commandTimeout(Duration.ofSeconds(5)))) {
            writer.cache("values", String.class).put("medium", "x".repeat(9000));
        }
        apply(withValues(link.redis()));
        int port = sidecars.get(SIDECAR).port();
        awaitHit(URI.create("http://127.0.0.1:" + port + CACHED + HttpOrigin.LARGE));
        HttpConnections proxy = open(port).withHost("127.0.0.1:" + port);
        HttpConnections api = open(apiPort).withHost("127.0.0.1:" + apiPort);
        roundTrips("a page of 35 kB", link, 1, goal, random -> proxy.get(CACHED + HttpOrigin.LARGE, "reader"));
        roundTrips(
                "a value of 9 kB, 40 API readers",
                link,
                40,
                goal,
                random -> api.getWithHeaders("/v1/caches/values/keys/medium", "Redtier-Api: 1\r\n"));
    }

    /** A response that bypasses the cache would take no round trip. */
    private static void awaitHit(URI page) throws IOException {
        String status = "";
        for (int attempt = 0; attempt < 100; attempt++) {
            URLConnection connection = page.toURL().openConnection();
            try (InputStream body = connection.getInputStream()) {
                status = String.valueOf(connection.getHeaderField("Cache-Status"));
                if (body.readAllBytes().length == 35_000 && status.contains("; hit")) {
                    return;
                }
            }
            Pause.millis(50);
        }
        throw new IOException(page + " is not a cached page of 35 kB; its Cache-Status is " + status);
    }

    private void roundTrips(String name, Link link, int readers, Double goal, Operation read) {
        Duration time = effort.slice().multipliedBy(3);
        Load.run(read, readers, time);
        figures.accept(new Figure(
                "round trips of " + link.millis() + " ms for " + name,
                link.roundTrips(read, readers, Duration.ZERO, time),
                "",
                goal,
                false));
    }

    private static PolicyDocument withValues(RedisProcess store) {
        PolicyDocument base = SidecarPolicies.document(store, Map.of());
        CacheEntry pages = base.caches().get("pages");
        return PolicyDocument.of(
                        base.workload(),
                        base.clusters(),
                        Map.of("pages", pages, "values", pages.withHttp(null)),
                        Map.of(),
                        Map.of())
                .withGeneration(1);
    }

    private void apply(PolicyDocument document) throws IOException {
        servers.apply(sidecars.keySet(), document.withGeneration(++generation));
    }

    /** Waits until a server responds with 200, and returns requests of 10,000 subjects to it. */
    private Operation requests(Server server, String prefix) throws IOException {
        // Each version reads only the entries that it has stored.
        String path = server.equals(sidecars.get(BASELINE)) ? prefix + "b" : prefix;
        HttpConnections connections = open(server.port());
        for (int i = 0; i < 300 && connections.status(path + 0, "first") != 200; i++) {
            Pause.millis(100);
        }
        return random -> connections.get(path + random % PATHS, "user-" + subjects.next());
    }

    private HttpConnections open(int port) {
        HttpConnections connections = new HttpConnections(port, "", 1);
        opened.add(connections);
        return connections;
    }

    private void closeConnections() throws IOException {
        for (HttpConnections connections : opened) {
            connections.close();
        }
        opened.clear();
    }

    @Override
    public void close() throws IOException {
        closeConnections();
        servers.close();
    }
}
