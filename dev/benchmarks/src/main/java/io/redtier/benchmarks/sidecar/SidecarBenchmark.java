package io.redtier.benchmarks.sidecar;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.HttpConnections;
import io.redtier.benchmarks.Processes;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.sidecar.Servers.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./redtier bench sidecar}: what the sidecar costs a request, and how it compares with nginx. */
@Command(
        name = SidecarBenchmark.COMMAND,
        mixinStandardHelpOptions = true,
        description = "Compares the sidecar with no proxy, with itself without policies, and with nginx.")
public final class SidecarBenchmark implements Callable<Integer> {
    static final String COMMAND = "bench sidecar";
    /** So many that nobody waits for the next request while there are processors: it is throughput that is compared. */
    private static final int THREADS = 32;

    private static final int PATHS = 1000;
    private static final double OF_NGINX = 0.6;
    private static final double OF_BASELINE = 0.97;
    private static final double OF_BARE = 0.9;
    private static final double MEDIAN_MILLIS = 1;
    private static final double P99_MILLIS = 5;
    private static final double MEMORY_MIB = 160;

    private static final String DIRECT = "the app itself";
    private static final String BARE = "sidecar without policies";
    private static final String SIDECAR = "sidecar";
    private static final String BASELINE = "baseline sidecar";
    private static final String NGINX = "nginx";

    @Option(names = "--quick", description = "Short rounds: about ten minutes in all.")
    private boolean quick;

    /** The parts that can run alone. */
    private enum Part {
        START,
        PEERS,
        LIMITS,
        TOKENS,
        TRACING,
        REQUESTS,
        OVERVIEW
    }

    @Option(
            names = "--only",
            paramLabel = "start|requests|peers|limits|tokens|tracing|overview",
            description =
                    "start: only the start of a sidecar. requests: only throughput, latency and memory of limited and cached requests. limits: only limits with and without reservation. tokens: only the limit by claim, and memory with tokens."
                            + " peers: only a shared limit, against nginx with Lua and Redis, and Traefik."
                            + " tracing: only throughput and memory with tracing."
                            + " overview: the main rows of start, latency, exact limits and tracing.")
    private Part only;

    @Option(
            names = "--baseline",
            paramLabel = "JAR",
            description = "The sidecar.jar of another version, to compare throughput and memory with.")
    private Path baseline;

    @Option(
            names = "--tokens",
            paramLabel = "N",
            description = "Number of distinct tokens. Default: 1000000, or 100000 with --quick.")
    private Long distinctTokens;

    @Option(names = "--nginx-only", description = "Compares requests only with nginx, in half of the time.")
    private boolean nginxOnly;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the results as JSON.")
    private Path json;

    @Option(names = "--sidecar", required = true, hidden = true)
    private Path jar;

    @Option(names = "--trained", hidden = true, description = "The sidecar's jar, alongside its AOT cache.")
    private Path trained;

    @Option(names = "--trained-java", hidden = true, description = "The home directory of the Java of that cache.")
    private Path trainedJava;

    @Option(names = "--nginx", hidden = true, description = "nginx; without it the comparison with it is skipped.")
    private String nginx;

    @Option(names = "--nginx-lua", hidden = true, description = "The unpacked packages of nginx with Lua and Redis.")
    private Path nginxLua;

    @Option(names = "--traefik", hidden = true, description = "Traefik; without it the comparison with it is skipped.")
    private Path traefik;

    public static void main(String[] arguments) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        System.exit(new CommandLine(new SidecarBenchmark())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        Effort effort = quick
                ? new Effort(Duration.ofSeconds(10), 5, Duration.ofSeconds(1))
                : new Effort(Duration.ofSeconds(10), 11, Duration.ofSeconds(2));
        Report report = new Report(System.out);
        Path folder = Files.createTempDirectory("redtier-bench");
        try (RedisProcess redis = new RedisProcess();
                Servers plain = new Servers(folder, jar);
                Servers servers = trained == null ? plain : new Servers(folder, trained, trainedJava)) {
            Server app = servers.origin();
            report.sayMachine(redis);
            Server other = nginx == null ? null : servers.nginx(nginx, app);
            if (nginx == null) {
                report.say("no nginx: it is left out");
            }
            Path reference = baseline == null ? jar : baseline;
            if (only == Part.OVERVIEW) {
                try (Overview overview = new Overview(report, servers, app, redis)) {
                    overview.run(reference, baseline, other);
                }
            }
            if (runs(Part.START)) {
                new StartContest(report, servers, reference, app, redis)
                        .run(quick ? 3 : 7, Duration.ofSeconds(quick ? 40 : 90));
            }
            if (runs(Part.REQUESTS)) {
                Server former = baseline == null
                        ? null
                        : plain.sidecar("former", app, SidecarPolicies.document(redis), baseline, Map.of());
                compare(report, effort, servers, app, redis, other, former);
            }
            if (runs(Part.PEERS)) {
                try (PeerContests peers = new PeerContests(report, folder, redis, app)) {
                    peers.run(
                            servers,
                            new PeerContests.Peers(nginxLua, traefik, other, baseline),
                            new Effort(Duration.ofSeconds(1), quick ? 11 : 21, Duration.ofSeconds(1)));
                }
            }
            if (runs(Part.LIMITS)) {
                new LimitModeContests(
                                report, redis, new Effort(Duration.ofMillis(500), effort.rounds(), effort.slice()))
                        .run(servers, app, other, Duration.ofSeconds(quick ? 60 : 180));
            }
            if (runs(Part.TOKENS)) {
                TokenContests tokens = new TokenContests(report, servers, app, redis);
                tokens.throughput(quick);
                tokens.memory(distinctTokens != null ? distinctTokens : quick ? 100_000 : 1_000_000);
            }
            if (runs(Part.TRACING)) {
                new TracingContests(report, servers, app, redis).run(effort, baseline);
            }
        } finally {
            delete(folder);
        }
        if (json != null) {
            report.write(json);
        }
        return 0;
    }

    private boolean runs(Part part) {
        return only == null || only == part;
    }

    private void compare(
            Report report, Effort effort, Servers servers, Server app, RedisProcess redis, Server other, Server former)
            throws Exception {
        Server bare = nginxOnly ? null : servers.sidecar("bare", app, null);
        Server sidecar = servers.sidecar("sidecar", app, SidecarPolicies.document(redis));
        Server unlimited = servers.sidecar("unlimited", app, SidecarPolicies.document(redis, Map.of()));
        // Programs on a JVM are compiled while they run; a contest warms up until that is done in this process
        // alone.
        if (bare != null) {
            warmUp(bare, "/limited/");
        }
        for (String path : List.of("/limited/", "/cached/", "/near/")) {
            warmUp(sidecar, path);
            if (former != null) {
                warmUp(former, path);
            }
        }
        warmUp(unlimited, Servers.UNLIMITED);
        Contest limited = contest("limited", "/limited/", effort, app, bare, sidecar, other, former);
        throughput(report, "sidecar-limited", limited, other != null, OF_NGINX);
        Contest cached = contest("limited and cached", "/cached/", effort, app, bare, sidecar, other, former);
        throughput(report, "sidecar-cached", cached, other != null, OF_NGINX);
        Contest near =
                contest("limited and cached in each process", "/near/", effort, app, bare, sidecar, other, former);
        throughput(report, "sidecar-near-cached", near, other != null, OF_NGINX);
        Contest memory =
                contest("cached in each process", Servers.UNLIMITED, effort, app, bare, unlimited, other, null);
        throughput(report, "sidecar-near-cached-unlimited", memory, other != null, 1.0);
        if (former != null) {
            report.add("sidecar-limited-baseline", limited, SIDECAR, BASELINE, OF_BASELINE);
            report.add("sidecar-cached-baseline", cached, SIDECAR, BASELINE, OF_BASELINE);
            report.add("sidecar-near-cached-baseline", near, SIDECAR, BASELINE, OF_BASELINE);
        }
        latency(report, "sidecar-cached", cached, "/cached/", effort, app, sidecar, other);
        latency(report, "sidecar-limited", limited, "/limited/", effort, app, sidecar, other);
        memory(report, "sidecar-memory", cached, sidecar);
        Contest distinct = distinct(effort, sidecar);
        report.raw(distinct);
        memory(report, "sidecar-memory-distinct-keys", distinct, sidecar);
    }

    private static void warmUp(Server server, String path) throws IOException {
        try (HttpConnections connections = new HttpConnections(server.port(), path, PATHS)) {
            JitWarmUp.run(server, connections);
        }
    }

    private static Contest contest(
            String name,
            String path,
            Effort effort,
            Server app,
            Server bare,
            Server sidecar,
            Server other,
            Server former)
            throws IOException {
        List<HttpConnections> opened = new ArrayList<>();
        Contest contest = new Contest(name, THREADS);
        if (bare != null) {
            contest.with(DIRECT, open(opened, app, path)).with(BARE, open(opened, bare, path));
        }
        contest.with(SIDECAR, open(opened, sidecar, path));
        if (former != null) {
            contest.with(BASELINE, open(opened, former, path));
        }
        if (other != null) {
            contest.with(NGINX, open(opened, other, path));
        }
        // The sidecar has been warmed up, and nginx needs only to fill its cache.
        contest.run(bare != null ? effort : new Effort(Duration.ofSeconds(2), effort.rounds(), effort.slice()));
        for (HttpConnections connections : opened) {
            connections.close();
        }
        return contest;
    }

    /** Each request has a path and a user of its own: all are misses, and new to the limit. */
    private static Contest distinct(Effort effort, Server sidecar) throws IOException {
        AtomicLong next = new AtomicLong();
        try (HttpConnections connections = new HttpConnections(sidecar.port(), "", 1)) {
            return new Contest("only distinct keys", THREADS)
                    .with(SIDECAR, random -> {
                        long number = next.incrementAndGet();
                        connections.get("/cached/distinct-" + number, "distinct-" + number);
                    })
                    .run(effort);
        }
    }

    private static void memory(Report report, String name, Contest contest, Server sidecar) throws IOException {
        double memory = Processes.peakMebibytes(sidecar.pid());
        report.say("  peak memory of the sidecar so far: %.0f MiB", memory);
        report.add(name, MEMORY_MIB / memory, 1.0, "160 MiB", contest, SIDECAR);
    }

    private static HttpConnections open(List<HttpConnections> opened, Server server, String path) {
        HttpConnections connections = new HttpConnections(server.port(), path, PATHS);
        opened.add(connections);
        return connections;
    }

    private void throughput(Report report, String name, Contest contest, boolean withNginx, double ofNginx) {
        report.raw(contest);
        if (!nginxOnly) {
            report.add(name + "-bare", contest, SIDECAR, BARE, OF_BARE);
        }
        if (withNginx) {
            report.add(name + "-nginx", contest, SIDECAR, NGINX, ofNginx);
        }
    }

    private static void latency(
            Report report,
            String name,
            Contest contest,
            String path,
            Effort effort,
            Server app,
            Server sidecar,
            Server other)
            throws Exception {
        HalfLoad half = HalfLoad.measure(THREADS, effort, path, PATHS, app, sidecar, other);
        if (half.disturbed() > 0) {
            report.say(
                    "  %.0f %% of the requests came while the kernel looked for unused memory, or within 20 ms after it:"
                            + " they count only where it says \"with all\"",
                    100 * half.disturbed());
        }
        for (double percentile : new double[] {50, 99}) {
            double goal = percentile == 50 ? MEDIAN_MILLIS : P99_MILLIS;
            report.say("%s", half.describe(percentile));
            report.add(
                    String.format(Locale.ROOT, "%s-added-p%.0f", name, percentile),
                    goal / Math.max(0.001, half.added(percentile)),
                    1.0,
                    String.format(Locale.ROOT, "%.0f ms", goal),
                    contest,
                    SIDECAR);
        }
        if (other != null) {
            report.add(name + "-p99-nginx", half.againstNginx(99), HalfLoad.OF_NGINX, NGINX, contest, SIDECAR);
        }
    }

    private static void delete(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(java.util.Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
