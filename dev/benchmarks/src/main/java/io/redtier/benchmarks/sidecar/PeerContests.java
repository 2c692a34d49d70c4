package io.redtier.benchmarks.sidecar;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.HttpConnections;
import io.redtier.benchmarks.Load.Operation;
import io.redtier.benchmarks.Pause;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.sidecar.Servers.Server;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares an exact limit for 10,000 users with proxies that also keep their limits in Redis. To be closed. */
final class PeerContests implements AutoCloseable {
    private static final String NGINX_LUA = "nginx with Lua and Redis";
    private static final String TRAEFIK = "Traefik with Redis";
    private static final String NGINX = "nginx";
    private static final String BASELINE = "baseline sidecar";
    private static final String SIDECAR = "sidecar";
    private static final int THREADS = 32;
    private static final int PATHS = 1000;
    private static final String PATH = "/limited/";

    /** nginx alone shares nothing, so it shows the upper bound and sets no goal. */
    private static final Map<String, Double> GOALS = Map.of(NGINX_LUA, 1.15, TRAEFIK, 1.0, BASELINE, 0.97);

    private final Report report;
    private final RedisProcess redis;
    private final Server app;
    private final SharedLimitPeers programs;
    private final SkewedSubjects subjects = new SkewedSubjects();
    private final List<HttpConnections> opened = new ArrayList<>();

    /**
     * What the sidecar is compared with. Each peer is left out if it is null.
     *
     * @param nginxLua see {@link SharedLimitPeers#nginxWithLua}
     * @param baseline the jar of another version of the sidecar
     */
    record Peers(Path nginxLua, Path traefik, Server nginx, Path baseline) {}

    PeerContests(Report report, Path directory, RedisProcess redis, Server app) {
        this.programs = new SharedLimitPeers(directory, app, redis);
        this.report = report;
        this.redis = redis;
        this.app = app;
    }

    /** Returns the policies of the sidecars. The limit rejects requests while Redis is unavailable, which fails the run. */
    static PolicyDocument document(RedisProcess redis) {
        LimitEntry limit = Policies.limit(
                "per-user", LimitEntry.Algorithm.TokenBucket, SharedLimitPeers.PER_MINUTE, Duration.ofMinutes(1));
        return SidecarPolicies.document(redis, Map.of("per-user", limit));
    }

    void run(Servers servers, Peers available, Effort effort) throws Exception {
        Map<String, Server> peers = new LinkedHashMap<>();
        if (available.nginxLua != null) {
            peers.put(NGINX_LUA, programs.nginxWithLua(available.nginxLua));
        }
        if (available.traefik != null) {
            peers.put(TRAEFIK, programs.traefik(available.traefik));
        }
        if (available.nginx != null) {
            peers.put(NGINX, available.nginx);
        }
        if (available.baseline != null) {
            peers.put(BASELINE, servers.sidecar("peers-baseline", app, document(redis), available.baseline, Map.of()));
        }
        compare(servers.sidecar("peers", app, document(redis)), peers, effort);
    }

    private void compare(Server sidecar, Map<String, Server> peers, Effort effort) throws Exception {
        Map<String, Server> proxies = new LinkedHashMap<>(Map.of(SIDECAR, sidecar));
        proxies.putAll(peers);
        Contest contest = new Contest("an exact limit for 10,000 users", THREADS);
        Map<String, MeteredTurns> turns = new LinkedHashMap<>();
        for (Map.Entry<String, Server> proxy : proxies.entrySet()) {
            Server server = proxy.getValue();
            MeteredTurns.Pids pids = new MeteredTurns.Pids(server.pid(), redis.pid(), app.pid());
            MeteredTurns metered = new MeteredTurns(requests(server), THREADS, Duration.ZERO, pids);
            JitWarmUp.run(server, metered.operation());
            turns.put(proxy.getKey(), metered);
            contest.with(proxy.getKey(), metered.operation(), metered);
        }
        report.raw(contest.run(effort));
        report.say("%s", MeteredTurns.HEADING);
        turns.forEach((name, metered) -> report.say("%s", metered.describe(name)));
        peers.keySet().forEach(peer -> report.add("sidecar-shared-limit", contest, SIDECAR, peer, GOALS.get(peer)));
        if (peers.containsKey(NGINX_LUA)) {
            HalfLoad half = HalfLoad.measure(
                    THREADS,
                    effort,
                    requests(app),
                    turns.get(SIDECAR).operation(),
                    turns.get(NGINX_LUA).operation());
            report.say("%nAgainst %s:%n%s%n%s", NGINX_LUA, half.describe(50), half.describe(99));
            report.add("sidecar-shared-limit-p99", half.againstNginx(99), 1.0, NGINX_LUA, THREADS, half.rate());
        }
    }

    /** Waits until a server responds 200, and returns the requests to it. */
    private Operation requests(Server server) throws IOException {
        HttpConnections connections = new HttpConnections(server.port(), PATH, PATHS);
        opened.add(connections);
        for (int i = 0; i < 300 && connections.status(PATH, "first") != 200; i++) {
            Pause.millis(100);
        }
        return random -> connections.get(PATH + random % PATHS, "user-" + subjects.next());
    }

    @Override
    public void close() throws IOException {
        programs.close();
        for (HttpConnections connections : opened) {
            connections.close();
        }
    }
}
