package io.redtier.benchmarks.sidecar;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.HttpConnections;
import io.redtier.benchmarks.Load;
import io.redtier.benchmarks.Load.Operation;
import io.redtier.benchmarks.Processes;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.sidecar.Servers.Server;
import io.redtier.runtime.document.JwtEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Compares a limit by a verified claim with a limit by a header, and measures memory with many distinct tokens. */
final class TokenContests {
    private static final int THREADS = 32;
    private static final int USERS = 1000;
    private static final double OF_HEADER = 0.9;
    private static final double OF_HALF = 0.95;
    private static final double MEMORY_MIB = 160;
    private static final String BY_CLAIM = "limit by claim";
    private static final String BY_HEADER = "limit by header";

    private final CheapTokens tokens = new CheapTokens();
    private final Report report;
    private final Server sidecar;

    /** Starts one sidecar with both limits. It rejects invalid tokens, so a failed verification fails the run. */
    TokenContests(Report report, Servers servers, Server app, RedisProcess redis) throws IOException {
        this.report = report;
        JwtEntry jwt = new JwtEntry(
                List.of(new JwtEntry.Issuer(
                        CheapTokens.ISSUER, List.of(CheapTokens.AUDIENCE), null, null, tokens.keySet())),
                "Authorization",
                JwtEntry.OnInvalidToken.Reject);
        Map<String, LimitEntry> limits = Map.of(
                "header", limit("header", new KeyPart(KeyPart.Source.Header, "X-User-Id")),
                "claims",
                        limit("claims", new KeyPart(KeyPart.Source.Claim, "sub"))
                                .withJwt(jwt));
        this.sidecar = servers.sidecar("tokens", app, SidecarPolicies.document(redis, limits));
    }

    private static LimitEntry limit(String name, KeyPart key) {
        return SidecarPolicies.limit(name, key, new LimitEntry.When(List.of("/" + name), List.of()));
    }

    /** Both limits get the same requests, with a user header and a token. Only the path differs. */
    void throughput(boolean quick) throws IOException {
        List<String> headers = IntStream.range(0, USERS)
                .mapToObj(user -> headers("user-" + user))
                .toList();
        try (HttpConnections connections = new HttpConnections(sidecar.port(), "", 1)) {
            Operation byHeader = random -> connections.getWithHeaders("/header", headers.get(random % USERS));
            Operation byClaim = random -> connections.getWithHeaders("/claims", headers.get(random % USERS));
            // On a slow machine, a timed warm-up would leave tokens to be verified during the contest.
            AtomicInteger sent = new AtomicInteger();
            Load.run(random -> byClaim.run(sent.getAndIncrement()), THREADS, () -> sent.get() >= USERS);
            // A contest warms up only until this process has compiled its code, and the sidecar takes longer.
            Load.run(
                    random -> (random % 2 == 0 ? byHeader : byClaim).run(random / 2),
                    THREADS,
                    Duration.ofSeconds(quick ? 18 : 40));
            Contest contest = new Contest("cached tokens", THREADS)
                    .with(BY_HEADER, byHeader)
                    .with(BY_CLAIM, byClaim)
                    .run(
                            quick
                                    ? new Effort(Duration.ofMillis(250), 14, Duration.ofMillis(400))
                                    : new Effort(Duration.ofSeconds(1), 20, Duration.ofSeconds(1)));
            report.raw(contest);
            report.add("sidecar-claim-header", contest, BY_CLAIM, BY_HEADER, OF_HEADER);
        }
    }

    /** Each request has a new valid token of a new user. */
    void memory(long count) throws IOException {
        AtomicLong sent = new AtomicLong();
        try (HttpConnections connections = new HttpConnections(sidecar.port(), "", 1)) {
            Operation next =
                    random -> connections.getWithHeaders("/claims", headers("distinct-" + sent.incrementAndGet()));
            double perSecond = 0;
            double peakAtHalf = 0;
            for (long goal : new long[] {count / 4, count / 2, count}) {
                peakAtHalf = Processes.peakMebibytes(sidecar.pid());
                perSecond = Load.run(next, THREADS, () -> sent.get() >= goal).opsPerSecond();
                report.say(
                        "  after %d distinct tokens: peak memory of the sidecar %.0f MiB, %.0f requests/s",
                        goal, Processes.peakMebibytes(sidecar.pid()), perSecond);
            }
            report.add(
                    "sidecar-growth-distinct-tokens",
                    peakAtHalf / Processes.peakMebibytes(sidecar.pid()),
                    OF_HALF,
                    "half as many tokens",
                    THREADS,
                    perSecond);
            report.add(
                    "sidecar-memory-distinct-tokens",
                    MEMORY_MIB / Processes.peakMebibytes(sidecar.pid()),
                    1.0,
                    "160 MiB",
                    THREADS,
                    perSecond);
        }
    }

    private String headers(String user) {
        return "X-User-Id: " + user + "\r\nAuthorization: Bearer " + tokens.of(user) + "\r\n";
    }
}
