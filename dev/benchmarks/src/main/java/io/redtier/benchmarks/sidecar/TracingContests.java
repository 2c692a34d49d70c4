package io.redtier.benchmarks.sidecar;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.HttpConnections;
import io.redtier.benchmarks.Processes;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.sidecar.Servers.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures what tracing costs the sidecar in throughput and in memory. */
record TracingContests(Report report, Servers servers, Server app, RedisProcess redis) {
    private static final int THREADS = 32;
    private static final int PATHS = 1000;
    static final String BASELINE = "baseline sidecar";
    static final String OFF = "sidecar without tracing";
    private static final String SAMPLED = "1% sampled";

    /** @param baseline the jar of another version, or null to compare only with this version without tracing */
    void run(Effort effort, Path baseline) throws IOException {
        try (SpanCollector collector = new SpanCollector()) {
            Map<String, Server> sidecars = startOthers(startUntraced(), baseline, collector);
            Contest contest = compare(effort, sidecars);
            collector.requireSpans();
            report.raw(contest);
            describe(contest, sidecars);
        }
    }

    Server startUntraced() throws IOException {
        return servers.sidecar("untraced", app, SidecarPolicies.document(redis));
    }

    /** Starts the sidecars that the untraced one is compared with, and returns all of them by name. */
    Map<String, Server> startOthers(Server untraced, Path baseline, SpanCollector collector) throws IOException {
        Map<String, Server> sidecars = new LinkedHashMap<>();
        if (baseline != null) {
            sidecars.put(
                    BASELINE, servers.sidecar("baseline", app, SidecarPolicies.document(redis), baseline, Map.of()));
        }
        sidecars.put(OFF, untraced);
        sidecars.put(
                SAMPLED,
                servers.sidecar(
                        "traced", app, SidecarPolicies.document(redis), servers.jar(), collector.environment()));
        return sidecars;
    }

    private static Contest compare(Effort effort, Map<String, Server> sidecars) throws IOException {
        Contest contest = new Contest("limited, with tracing", THREADS);
        List<HttpConnections> opened = new ArrayList<>();
        try {
            sidecars.forEach((name, sidecar) -> {
                HttpConnections connections = new HttpConnections(sidecar.port(), "/limited/", PATHS);
                opened.add(connections);
                // A contest warms up only until this process has compiled its code, and a sidecar takes longer.
                JitWarmUp.run(sidecar, connections);
                contest.with(name, connections);
            });
            return contest.run(new Effort(effort.slice(), effort.rounds() * 2, effort.slice()));
        } finally {
            for (HttpConnections connections : opened) {
                connections.close();
            }
        }
    }

    /** Adds the rows about tracing to the report. */
    void describe(Contest contest, Map<String, Server> sidecars) throws IOException {
        Map<String, Double> memory = new LinkedHashMap<>();
        for (Map.Entry<String, Server> sidecar : sidecars.entrySet()) {
            memory.put(
                    sidecar.getKey(), Processes.peakMebibytes(sidecar.getValue().pid()));
            report.say("  peak memory, %s: %.0f MiB", sidecar.getKey(), memory.get(sidecar.getKey()));
        }
        boolean hasBaseline = sidecars.containsKey(BASELINE);
        String reference = hasBaseline ? BASELINE : OFF;
        if (hasBaseline) {
            report.add("sidecar-tracing-off", contest, OFF, BASELINE, 0.99);
        }
        report.add("sidecar-tracing-sampled", contest, SAMPLED, reference, 0.95);
        report.add(
                "sidecar-tracing-memory",
                memory.get(reference) / memory.get(SAMPLED),
                hasBaseline ? Double.valueOf(1) : null,
                reference,
                contest,
                SAMPLED);
    }
}
