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
import java.util.Arrays;
import java.util.List;
import java.util.Map;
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
     * @param warmUp for how long each sidecar gets requests before the first comparison
     */
    void run(Servers servers, Server app, Server nginx, Duration warmUp) throws IOException {
        Map<String, LimitEntry> limits =
                Map.of(EXACT, limit(EXACT), RESERVED, limit(RESERVED).withReservation(new LimitEntry.Reservation(5)));
        Server bareServer = servers.sidecar("modes-bare", app, null);
        Server server = servers.sidecar("modes", app, SidecarPolicies.document(redis, limits));
        try (HttpConnections bare = new HttpConnections(bareServer.port(), "", 1);
                HttpConnections sidecar = new HttpConnections(server.port(), "", 1);
                HttpConnections other = nginx == null ? null : new HttpConnections(nginx.port(), "", 1)) {
            Load.run(requests(bare, FORWARDED + EXACT, this::skewed), THREADS, warmUp);
            List<Operation> all = List.of(
                    requests(sidecar, FORWARDED + EXACT, this::skewed),
                    requests(sidecar, FORWARDED + RESERVED, this::skewed),
                    requests(sidecar, NEAR + EXACT, this::skewed),
                    requests(sidecar, NEAR + RESERVED, this::skewed));
            Load.run(
                    random -> all.get(random % all.size()).run(random / all.size()),
                    THREADS,
                    warmUp.multipliedBy(3).dividedBy(2));
            for (String subjects : List.of("one", "skewed")) {
                IntSupplier subject = subjects.equals("one") ? () -> 0 : this::skewed;
                compare(subjects + "-bare", FORWARDED, subject, sidecar, "sidecar without policies", bare, OF_BARE);
                if (other != null) {
                    compare(subjects + "-near-nginx", NEAR, subject, sidecar, "nginx", other, OF_NGINX);
                }
            }
        }
    }

    private void compare(
            String name,
            String path,
            IntSupplier subject,
            HttpConnections sidecar,
            String peerName,
            HttpConnections peer,
            double goal) {
        Operation reserved = requests(sidecar, path + RESERVED, subject);
        Contest contest = new Contest("limits: " + name, THREADS)
                .with(peerName, requests(peer, path + EXACT, subject))
                .with(EXACT, requests(sidecar, path + EXACT, subject))
                .with(RESERVED, reserved)
                .run(effort);
        report.raw(contest);
        report.say(
                "  script calls per 1000 requests with reservation: %.1f",
                1000 * redis.scriptCallsPerOperation(reserved, THREADS, effort.slice()));
        report.add("sidecar-exact-" + name, contest, EXACT, peerName, null);
        report.add("sidecar-reserved-" + name, contest, RESERVED, peerName, goal);
    }

    private static Operation requests(HttpConnections connections, String path, IntSupplier subject) {
        return random -> connections.get(path + "-" + random % PATHS, "user-" + subject.getAsInt());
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
