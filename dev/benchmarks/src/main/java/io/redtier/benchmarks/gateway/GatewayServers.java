package io.redtier.benchmarks.gateway;

import io.redtier.benchmarks.Processes;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.RouteEntry;
import io.redtier.runtime.document.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Starts the programs of the gateway benchmark, each on a free loopback port. */
final class GatewayServers implements AutoCloseable {
    private static final String CLUSTER = "bench/redis";
    private static final String POLICY = "bench/edge";

    /** The rate and the burst of both token buckets, which no user reaches. */
    private static final long PER_SECOND = 1_000_000;

    private final Path directory;
    private final Path gateways;
    private final Processes processes;

    /** @param gateways the directory with the programs nginx and traefik */
    GatewayServers(Path directory, Path gateways) {
        this.directory = directory;
        this.gateways = gateways;
        this.processes = new Processes(directory);
    }

    /** The running rate limit service. */
    record Service(int httpPort, int grpcPort, long pid) {}

    /** Starts an nginx that answers every request with status 200 and this body, and returns its port. */
    int nginx(String name, String body) throws IOException {
        int port = Processes.freePort();
        Path home = Files.createDirectories(directory.resolve(name));
        Files.writeString(home.resolve("nginx.conf"), """
            daemon off;
            master_process off;
            pid nginx.pid;
            events { worker_connections 1024; }
            http {
              access_log off;
              client_body_temp_path body;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              uwsgi_temp_path uwsgi;
              scgi_temp_path scgi;
              server {
                listen 127.0.0.1:%s;
                keepalive_requests 100000000;
                return 200 "%s";
              }
            }
            """.formatted(port, body));
        processes.start(
                name,
                port,
                Map.of(),
                List.of(gateways.resolve("nginx").toString(), "-e", "stderr", "-p", home + "/", "-c", "nginx.conf"));
        return port;
    }

    /** Starts the rate limit service with the settings of its image. */
    Service service(Path jar, RedisProcess redis) throws IOException {
        int http = Processes.freePort();
        int grpc = Processes.freePort();
        int management = Processes.freePort();
        Path policies = Files.createDirectories(directory.resolve("policies"));
        Files.write(policies.resolve("policies.json"), PolicyDocuments.write(document(redis)));
        long pid = processes.start(
                "service",
                management,
                Map.of(
                        "MALLOC_ARENA_MAX",
                        "1",
                        "MALLOC_TRIM_THRESHOLD_",
                        "131072",
                        "REDTIER_LISTEN_HOST",
                        "127.0.0.1",
                        "REDTIER_LISTEN_PORT",
                        "" + http,
                        "REDTIER_GRPC_PORT",
                        "" + grpc,
                        "REDTIER_MANAGEMENT_PORT",
                        "" + management,
                        "REDTIER_SHUTDOWN_DELAY",
                        "1s",
                        "REDTIER_DRAIN",
                        "1s",
                        "REDTIER_POLICY_DIR",
                        policies.toString(),
                        "REDTIER_BINDING_DIR",
                        policies.toString()),
                Processes.java(
                        "@" + jar.resolveSibling("jvm.options"),
                        "-Djava.library.path=" + jar.resolveSibling("native"),
                        "-jar",
                        jar.toString(),
                        "ratelimit"));
        return new Service(http, grpc, pid);
    }

    /** The limit fails closed, so a decision without Redis ends the benchmark instead of improving its result. */
    private static PolicyDocument document(RedisProcess redis) {
        LimitEntry limit = LimitEntry.builder(
                        CLUSTER,
                        "rl:bench:edge:per-user:",
                        LimitEntry.Algorithm.TokenBucket,
                        new LimitEntry.Rate(PER_SECOND, Duration.ofSeconds(1), PER_SECOND),
                        List.of(new LimitEntry.KeyPart(LimitEntry.KeyPart.Source.Header, "X-User-Id")))
                .policy(POLICY)
                .onRedisFailure(LimitEntry.OnRedisFailure.Deny)
                .build();
        RouteEntry route = new RouteEntry(
                "HTTPRoute/bench",
                "Gateway/bench/traefik",
                List.of(),
                List.of(RouteEntry.Match.ofPath(RouteEntry.MatchType.Prefix, "/")),
                List.of(POLICY));
        return PolicyDocument.of(
                        new Workload("bench", "RateLimitService", "gateway"),
                        Map.of(
                                CLUSTER,
                                new ClusterEntry(
                                        ClusterEntry.Mode.Standalone, List.of(redis.address()), null, false, "")),
                        Map.of(),
                        Map.of(),
                        Map.of(GatewayEntry.qualifiedLimit(POLICY, "per-user"), limit))
                .withGateway(new GatewayEntry(Map.of(), List.of(route)))
                .withGeneration(1);
    }

    /** Starts Traefik with one path prefix for each contestant, and returns its port. */
    int traefik(int app, int allowAll, Service service, RedisProcess redis) throws IOException {
        int port = Processes.freePort();
        Path file = directory.resolve("traefik-routes.yaml");
        Files.writeString(file, """
            http:
              routers:
                none: {rule: "PathPrefix(`/none/`)", service: app}
                allow-all: {rule: "PathPrefix(`/allow-all/`)", service: app, middlewares: [allow-all]}
                traefik: {rule: "PathPrefix(`/traefik/`)", service: app, middlewares: [traefik]}
                redtier: {rule: "PathPrefix(`/redtier/`)", service: app, middlewares: [redtier]}
              middlewares:
                allow-all: %s
                redtier: %s
                traefik:
                  rateLimit:
                    average: %3$s
                    burst: %3$s
                    sourceCriterion: {requestHeaderName: X-User-Id}
                    redis: {endpoints: ["%4$s"]}
              services:
                app: {loadBalancer: {servers: [{url: "http://127.0.0.1:%5$s"}]}}
            """.formatted(
                        forwardAuth(allowAll), forwardAuth(service.httpPort()), PER_SECOND, redis.address(), app));
        processes.start(
                "traefik",
                port,
                Map.of(),
                List.of(
                        gateways.resolve("traefik").toString(),
                        "--global.checkNewVersion=false",
                        "--global.sendAnonymousUsage=false",
                        "--entryPoints.web.address=127.0.0.1:" + port,
                        "--entryPoints.web.transport.lifeCycle.graceTimeOut=1s",
                        "--providers.file.filename=" + file));
        return port;
    }

    /** Returns the middleware that {@code kubectl redtier gateway} prints. */
    private static String forwardAuth(int port) {
        return "{forwardAuth: {address: \"http://127.0.0.1:" + port + "/check/forward-auth\","
                + " trustForwardHeader: false, authResponseHeaders: [Redtier-Counted]}}";
    }

    @Override
    public void close() {
        processes.close();
    }
}
