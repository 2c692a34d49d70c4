package io.redtier.benchmarks.sidecar;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.HttpConnections;
import io.redtier.benchmarks.Load;
import io.redtier.benchmarks.Load.Operation;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.sidecar.Servers.Server;
import io.redtier.runtime.document.LimitEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

/** Measures limits with and without {@code reservation}, for one subject and for many subjects of skewed popularity. */
final class LimitModeContests {
    private static final int THREADS = 32;
    private static final int PATHS = 1000;
    private static final double OF_BARE = 0.95;
    private static final double OF_NGINX = 0.9;
    private static final String EXACT = "exact";
    private static final String RESERVED = "reserved";
    private static final String FORWARDED = "/limited/";
    private static final String NEAR = "/near/";
    /** While the other contestants have their turns, all subjects become quiet. They are busy again after a second. */
    private static final Duration LEAD_IN = Duration.ofSeconds(1);

    private static final Duration CONTEST_WARM_UP = Duration.ofSeconds(15);

    private final Report report;
    private final RedisProcess redis;
    private final Effort effort;
    private final SkewedSubjects skewed = new SkewedSubjects();

    LimitModeContests(Report report, RedisProcess redis, Effort effort) {
        this.report = report;
        this.redis = redis;
        this.effort = effort;
    }

    /**
     * Runs all comparisons.
     *
     * @param nginx null leaves out the responses from the near cache
     * @param warmUp for how long at most new sidecars get requests before their first comparison
     */
    void run(Servers servers, Server app, Server nginx, Duration warmUp) throws IOException {
        try (Proxy bare = new Proxy("sidecar without policies", servers.sidecar("modes-bare", app, null), app)) {
            compareModes(servers, app, new Comparison("bare", FORWARDED, bare, OF_BARE), warmUp);
        }
        if (nginx != null) {
            try (Proxy other = new Proxy("nginx", nginx, app)) {
                compareModes(servers, app, new Comparison("near-nginx", NEAR, other, OF_NGINX), warmUp);
            }
        }
    }

    /** The requests to one path, and the proxy that both modes are compared with. */
    private record Comparison(String name, String path, Proxy peer, double goal) {}

    /** Each mode gets a new sidecar, so that its JIT compiler sees the same requests as that of the peer. */
    private void compareModes(Servers servers, Server app, Comparison comparison, Duration warmUp) throws IOException {
        LimitEntry reserving = limit(RESERVED).withReservation(new LimitEntry.Reservation(5));
        try (Proxy exact = sidecar(servers, app, comparison, EXACT, limit(EXACT));
                Proxy reserved = sidecar(servers, app, comparison, RESERVED, reserving)) {
            // Many subjects come first, because their requests take every branch that those of one subject take.
            Map<String, IntSupplier> populations = new LinkedHashMap<>();
            populations.put("skewed", skewed::next);
            populations.put("one", () -> 0);
            List<Proxy> proxies = List.of(comparison.peer(), exact, reserved);
            List<Operation> all = new ArrayList<>();
            for (IntSupplier subject : populations.values()) {
                proxies.forEach(proxy -> all.add(proxy.requests(comparison.path(), subject)));
            }
            long start = System.nanoTime();
            JitWarmUp.run(pids(proxies), all, warmUp);
            report.say(
                    "warmed up for %.0f s, in which the sidecars' JIT compilers used %.0f s of CPU time",
                    (System.nanoTime() - start) / 1e9, JitWarmUp.compilerMicros(pids(proxies)) / 1e6);
            populations.forEach((subjects, subject) ->
                    compare(subjects + "-" + comparison.name(), comparison, subject, exact, reserved));
        }
    }

    private Proxy sidecar(Servers servers, Server app, Comparison comparison, String mode, LimitEntry limit)
            throws IOException {
        String name = "modes-" + comparison.name() + "-" + mode;
        return new Proxy(mode, servers.sidecar(name, app, SidecarPolicies.document(redis, Map.of(mode, limit))), app);
    }

    private static List<Long> pids(List<Proxy> proxies) {
        return proxies.stream().map(one -> one.pids.proxy()).toList();
    }

    private void compare(String name, Comparison comparison, IntSupplier subject, Proxy exact, Proxy reserving) {
        Contest contest = new Contest("limits: " + name, THREADS);
        Proxy peer = comparison.peer();
        Operation reserved = reserving.requests(comparison.path(), subject);
        Map<String, MeteredTurns> turns = new LinkedHashMap<>();
        turns.put(peer.name, peer.turns(peer.requests(comparison.path(), subject), Duration.ZERO));
        turns.put(EXACT, exact.turns(exact.requests(comparison.path(), subject), Duration.ZERO));
        turns.put(RESERVED, reserving.turns(reserved, LEAD_IN));
        turns.forEach((contestant, metered) -> contest.with(contestant, metered.operation(), metered));
        // Sustained load of one kind takes branches that the mixed load did not take.
        JitWarmUp.run(
                pids(List.of(peer, exact, reserving)),
                turns.values().stream().map(MeteredTurns::operation).toList(),
                CONTEST_WARM_UP);
        report.raw(contest.run(effort));
        report.say("%s", MeteredTurns.HEADING);
        turns.forEach((contestant, metered) -> report.say("%s", metered.describe(contestant)));
        Load.run(reserved, THREADS, LEAD_IN);
        report.say(
                "  script calls per 1000 requests with reservation: %.1f",
                1000 * redis.scriptCallsPerOperation(reserved, THREADS, effort.slice()));
        double exactGoal = name.equals("skewed-bare") ? SkewedSubjects.EXACT_OF_BARE : comparison.goal();
        report.add("sidecar-exact-" + name, contest, EXACT, peer.name, exactGoal);
        report.add("sidecar-reserved-" + name, contest, RESERVED, peer.name, comparison.goal());
    }

    /** A proxy, and the connections to it. */
    private final class Proxy implements AutoCloseable {
        private final String name;
        private final MeteredTurns.Pids pids;
        private final HttpConnections connections;

        Proxy(String name, Server server, Server app) {
            this.name = name;
            this.pids = new MeteredTurns.Pids(server.pid(), redis.pid(), app.pid());
            this.connections = new HttpConnections(server.port(), "", 1);
        }

        Operation requests(String path, IntSupplier subject) {
            return random -> connections.get(path + random % PATHS, "user-" + subject.getAsInt());
        }

        MeteredTurns turns(Operation operation, Duration leadIn) {
            return new MeteredTurns(operation, THREADS, leadIn, pids);
        }

        @Override
        public void close() throws IOException {
            connections.close();
        }
    }

    /** Rejects requests while Redis is unavailable, which fails the run. */
    private static LimitEntry limit(String name) {
        return Policies.limit(
                name,
                LimitEntry.Algorithm.TokenBucket,
                Policies.NEVER_REACHED,
                Duration.ofMinutes(1),
                LimitEntry.When.ALWAYS);
    }
}
