package io.redtier.benchmarks.sidecar;

import static io.redtier.benchmarks.sidecar.TracingContests.BASELINE;
import static io.redtier.benchmarks.sidecar.TracingContests.OFF;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.HttpConnections;
import io.redtier.benchmarks.Load;
import io.redtier.benchmarks.Load.Operation;
import io.redtier.benchmarks.Load.Outcome;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.sidecar.Servers.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the start, tracing, exact limits and the latency. Warming up takes most of the time, so one contest with
 * 10,000 subjects yields all ratios of throughput. Must be closed.
 */
final class Overview implements AutoCloseable {
    private static final int THREADS = 32;
    private static final int PATHS = 1000;
    private static final int STARTS = 3;
    private static final double OF_BASELINE = 0.97;
    private static final String PATH = "/limited/";
    private static final String BARE = "sidecar without policies";
    private static final Effort THROUGHPUT = new Effort(Duration.ofMillis(250), 31, Duration.ofMillis(300));
    private static final Effort CACHED = new Effort(Duration.ofMillis(200), 41, Duration.ofMillis(200));
    private static final Effort LATENCY = new Effort(Duration.ofSeconds(2), 3, Duration.ofSeconds(1));

    private final Report report;
    private final Servers servers;
    private final Server app;
    private final RedisProcess redis;
    private final SkewedSubjects subjects = new SkewedSubjects();
    private final List<HttpConnections> opened = new ArrayList<>();

    Overview(Report report, Servers servers, Server app, RedisProcess redis) {
        this.report = report;
        this.servers = servers;
        this.app = app;
        this.redis = redis;
    }

    /**
     * Runs the measurements.
     *
     * @param reference the jar whose start is compared
     * @param baseline the jar of another version, or null
     * @param nginx null leaves out the latency
     */
    void run(Path reference, Path baseline, Server nginx) throws Exception {
        StartContest start = new StartContest(report, servers, reference, app, redis);
        TracingContests tracing = new TracingContests(report, servers, app, redis);
        start.compareCpuTime(STARTS);
        // Otherwise the first sidecar would also wait for the compilers of the app and of the clients.
        Load.run(requests(app), THREADS, StartContest.PERIOD.dividedBy(2));
        Server sidecar = tracing.startUntraced();
        double first = Load.run(requests(sidecar), THREADS, StartContest.PERIOD).opsPerSecond();
        Server former;
        try (SpanCollector collector = new SpanCollector()) {
            Map<String, Server> sidecars = tracing.startOthers(sidecar, baseline, collector);
            sidecars.put(BARE, servers.sidecar("bare", app, null));
            Contest contest = compare(sidecars);
            collector.requireSpans();
            tracing.describe(contest, sidecars);
            report.add("sidecar-exact-skewed-bare", contest, OFF, BARE, SkewedSubjects.EXACT_OF_BARE);
            former = sidecars.get(BASELINE);
            if (former != null) {
                report.add("sidecar-limited-baseline", contest, OFF, BASELINE, OF_BASELINE);
            }
            start.addThroughput(first, contest.median(OFF, Outcome::opsPerSecond));
        }
        if (nginx != null) {
            HalfLoad half = HalfLoad.measure(THREADS, LATENCY, PATH, PATHS, app, sidecar, nginx);
            report.say("%n%s", half.describe(99));
            report.add(
                    "sidecar-limited-p99-nginx",
                    half.againstNginx(99),
                    HalfLoad.OF_NGINX,
                    "nginx",
                    THREADS,
                    half.rate());
        }
        if (former != null) {
            compareCached(sidecar, former);
        }
    }

    /** Runs last, because cached responses change the memory and the compiled code of a sidecar. */
    private void compareCached(Server sidecar, Server former) {
        for (String path : List.of("/cached/", "/near/")) {
            Operation ours = open(sidecar, path);
            Operation theirs = open(former, path);
            // Together, so that both have the same load and cache entries of the same age before the comparison.
            JitWarmUp.run(List.of(sidecar.pid(), former.pid()), List.of(ours, theirs), Duration.ofMinutes(2));
            Contest contest = new Contest("limited and " + path, THREADS);
            report.raw(contest.with(OFF, ours).with(BASELINE, theirs).run(CACHED));
            String row = path.equals("/near/") ? "sidecar-near-cached-baseline" : "sidecar-cached-baseline";
            report.add(row, contest, OFF, BASELINE, OF_BASELINE);
        }
    }

    private Contest compare(Map<String, Server> sidecars) {
        Contest contest = new Contest("limited, 10,000 subjects", THREADS);
        Map<String, MeteredTurns> turns = new LinkedHashMap<>();
        sidecars.forEach((name, sidecar) -> {
            MeteredTurns.Pids pids = new MeteredTurns.Pids(sidecar.pid(), redis.pid(), app.pid());
            MeteredTurns metered = new MeteredTurns(requests(sidecar), THREADS, Duration.ZERO, pids);
            JitWarmUp.run(sidecar, metered.operation());
            turns.put(name, metered);
            contest.with(name, metered.operation(), metered);
        });
        report.raw(contest.run(THROUGHPUT));
        report.say("%s", MeteredTurns.HEADING);
        turns.forEach((name, metered) -> report.say("%s", metered.describe(name)));
        return contest;
    }

    private HttpConnections open(Server server, String path) {
        HttpConnections connections = new HttpConnections(server.port(), path, PATHS);
        opened.add(connections);
        return connections;
    }

    private Operation requests(Server server) {
        HttpConnections connections = open(server, PATH);
        return random -> connections.get(PATH + random % PATHS, "user-" + subjects.next());
    }

    @Override
    public void close() throws IOException {
        for (HttpConnections connections : opened) {
            connections.close();
        }
    }
}
