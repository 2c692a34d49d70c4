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
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntSupplier;

/** Measures limits with and without {@code reservation}, for one subject and for many subjects of skewed popularity. */
final class LimitModeContests {
    private static final int THREADS = 32;
    private static final int PATHS = 1000;
    private static final int SUBJECTS = 10_000;
    private static final double OF_BARE = 0.95;
    private static final double OF_NGINX = 0.9;
    private static final String EXACT = "exact";
    private static final String RESERVED = "reserved";
    private static final String FORWARDED = "/limited/";
    private static final String NEAR = "/near/";
    /** While the other contestants have their turns, all subjects become quiet. They are busy again after a second. */
    private static final Duration LEAD_IN = Duration.ofSeconds(1);

    private static final Duration CONTEST_WARM_UP = Duration.ofSeconds(6);
    private static final Duration WARM_UP_PASS = Duration.ofSeconds(3);
    /** The share of a core below which the JIT compilers count as idle. */
    private static final double IDLE_CORES = 0.05;

    private final Report report;
    private final RedisProcess redis;
    private final Effort effort;
    /** The sums of the weights 1, 1/2, 1/3 and so on: Zipf's law. */
    private final double[] popularity = new double[SUBJECTS];

    LimitModeContests(Report report, RedisProcess redis, Effort effort) {
        this.report = report;
        this.redis = redis;
        this.effort = effort;
        Arrays.setAll(popularity, rank -> 1.0 / (rank + 1));
        Arrays.parallelPrefix(popularity, Double::sum);
    }

    /**
     * Runs all comparisons. One sidecar has both limits, and the path selects the limit.
     *
     * @param nginx null leaves out the responses from the near cache
     * @param warmUp for how long at most the sidecars get requests before the first comparison
     */
    void run(Servers servers, Server app, Server nginx, Duration warmUp) throws IOException {
        Map<String, LimitEntry> limits =
                Map.of(EXACT, limit(EXACT), RESERVED, limit(RESERVED).withReservation(new LimitEntry.Reservation(5)));
        try (Proxy bare = new Proxy("sidecar without policies", servers.sidecar("modes-bare", app, null), app);
                Proxy sidecar = new Proxy(
                        "sidecar", servers.sidecar("modes", app, SidecarPolicies.document(redis, limits)), app);
                Proxy other = nginx == null ? null : new Proxy("nginx", nginx, app)) {
            Map<String, IntSupplier> populations = new TreeMap<>(Map.of("one", () -> 0, "skewed", this::skewed));
            List<Operation> all = new ArrayList<>();
            for (IntSupplier subject : populations.values()) {
                all.add(bare.requests(FORWARDED + EXACT, subject));
                for (String path : List.of(FORWARDED + EXACT, FORWARDED + RESERVED, NEAR + EXACT, NEAR + RESERVED)) {
                    all.add(sidecar.requests(path, subject));
                }
            }
            List<Proxy> sidecars = List.of(bare, sidecar);
            long start = System.nanoTime();
            warmUp(sidecars, all, warmUp);
            report.say(
                    "warmed up for %.0f s, in which the sidecars' JIT compilers used %.0f s of CPU time",
                    (System.nanoTime() - start) / 1e9, compilerMicros(sidecars) / 1e6);
            populations.forEach((subjects, subject) -> {
                compare(subjects + "-bare", FORWARDED, subject, sidecar, bare, OF_BARE);
                if (other != null) {
                    compare(subjects + "-near-nginx", NEAR, subject, sidecar, other, OF_NGINX);
                }
            });
        }
    }

    /** Sends each kind of request in turn, until the JIT compilers of the sidecars are nearly idle. */
    private static void warmUp(List<Proxy> sidecars, List<Operation> operations, Duration longest) {
        long start = System.nanoTime();
        double cores;
        do {
            long before = compilerMicros(sidecars);
            operations.forEach(one -> Load.run(one, THREADS, WARM_UP_PASS.dividedBy(operations.size())));
            cores = (compilerMicros(sidecars) - before) * 1e3 / WARM_UP_PASS.toNanos();
        } while (cores > IDLE_CORES && System.nanoTime() - start < longest.toNanos());
    }

    private static long compilerMicros(List<Proxy> sidecars) {
        return sidecars.stream()
                .mapToLong(one -> CpuTimes.ofThreads(one.pids.proxy(), CpuTimes.COMPILERS))
                .sum();
    }

    private void compare(String name, String path, IntSupplier subject, Proxy sidecar, Proxy peer, double goal) {
        Contest contest = new Contest("limits: " + name, THREADS);
        Operation reserved = sidecar.requests(path + RESERVED, subject);
        Map<String, MeteredTurns> turns = new LinkedHashMap<>();
        turns.put(peer.name, peer.turns(peer.requests(path + EXACT, subject), Duration.ZERO));
        turns.put(EXACT, sidecar.turns(sidecar.requests(path + EXACT, subject), Duration.ZERO));
        turns.put(RESERVED, sidecar.turns(reserved, LEAD_IN));
        turns.forEach((contestant, metered) -> contest.with(contestant, metered.operation(), metered));
        // Sustained load of one kind takes branches that the mixed load did not take.
        warmUp(List.of(sidecar), List.of(turns.get(EXACT).operation(), reserved), CONTEST_WARM_UP);
        report.raw(contest.run(effort));
        report.say("%s", MeteredTurns.HEADING);
        turns.forEach((contestant, metered) -> report.say("%s", metered.describe(contestant)));
        Load.run(reserved, THREADS, LEAD_IN);
        report.say(
                "  script calls per 1000 requests with reservation: %.1f",
                1000 * redis.scriptCallsPerOperation(reserved, THREADS, effort.slice()));
        report.add("sidecar-exact-" + name, contest, EXACT, peer.name, goal);
        report.add("sidecar-reserved-" + name, contest, RESERVED, peer.name, goal);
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
            return random -> connections.get(path + "-" + random % PATHS, "user-" + subject.getAsInt());
        }

        MeteredTurns turns(Operation operation, Duration leadIn) {
            return new MeteredTurns(operation, THREADS, leadIn, pids);
        }

        @Override
        public void close() throws IOException {
            connections.close();
        }
    }

    private int skewed() {
        int found = Arrays.binarySearch(popularity, ThreadLocalRandom.current().nextDouble(popularity[SUBJECTS - 1]));
        return found < 0 ? -found - 1 : found;
    }

    /** Rejects requests while Redis is unavailable, which fails the run. */
    private static LimitEntry limit(String name) {
        return Policies.limit(
                name,
                LimitEntry.Algorithm.TokenBucket,
                Policies.NEVER_REACHED,
                Duration.ofMinutes(1),
                new LimitEntry.When(List.of("/*/" + name + "-*"), List.of()));
    }
}
