package io.redtier.benchmarks.gateway;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.HttpConnections;
import io.redtier.benchmarks.Load;
import io.redtier.benchmarks.Processes;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.gateway.GatewayServers.Service;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import redis.clients.jedis.Jedis;

/** Measures what a rate limit costs a request in Traefik, and the throughput and memory of the rate limit service. */
@Command(
        name = GatewayBenchmark.COMMAND,
        mixinStandardHelpOptions = true,
        description = "Compares the rate limit service with no limit, with a check that allows everything, and with"
                + " Traefik's own rate limit.")
public final class GatewayBenchmark implements Callable<Integer> {
    static final String COMMAND = "bench gateway";

    private static final int THREADS = 32;
    private static final int PATHS = 1000;
    private static final int PROBES = 20;
    private static final Pattern SCRIPT_CALLS = Pattern.compile("cmdstat_eval(?:sha)?:calls=(\\d+)");
    private static final double OF_ALLOW_ALL = 0.9;
    private static final double SIDECAR_MIB = 160;

    private static final String NO_LIMIT = "no limit";
    private static final String ALLOW_ALL = "check that allows everything";
    private static final String TRAEFIK = "Traefik's Redis rate limit";
    private static final String REDTIER = "rate limit service";
    private static final String HTTP = "HTTP check";
    private static final String GRPC = "envoy.service.ratelimit.v3";

    private static final String FORWARDED = "X-Forwarded-For: 192.0.2.1\r\nX-Forwarded-Method: GET\r\n"
            + "X-Forwarded-Host: bench\r\nX-Forwarded-Uri: /redtier/1\r\n";

    @Option(names = "--quick", description = "Short rounds: about 90 s in all.")
    private boolean quick;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the results as JSON.")
    private Path json;

    @Option(names = "--sidecar", required = true, hidden = true)
    private Path jar;

    @Option(names = "--gateways", required = true, hidden = true)
    private Path gateways;

    @Option(names = "--directory", required = true, hidden = true)
    private Path directory;

    public static void main(String[] arguments) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        System.exit(new CommandLine(new GatewayBenchmark()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        Report report = new Report(System.out);
        try (RedisProcess redis = new RedisProcess();
                GatewayServers servers = new GatewayServers(directory, gateways)) {
            report.sayMachine(redis);
            int app = servers.nginx("app", "x".repeat(1024));
            int allowAll = servers.nginx("allow-all", "");
            Service service = servers.service(jar, redis);
            int traefik = servers.traefik(app, allowAll, service, redis);
            Contest alone = measureAlone(report, service, allowAll);
            measureThroughTraefik(report, traefik, redis);
            double memory = Processes.peakMebibytes(service.pid());
            report.say("%npeak memory of the rate limit service: %.0f MiB", memory);
            report.add("gateway-memory", SIDECAR_MIB / memory, null, "160 MiB", alone, HTTP);
        }
        if (json != null) {
            report.write(json);
        }
        return 0;
    }

    private Contest measureAlone(Report report, Service service, int allowAll) throws IOException {
        try (HttpConnections peer = new HttpConnections(allowAll, "", 1);
                HttpConnections http = new HttpConnections(service.httpPort(), "", 1);
                GrpcConnections grpc = new GrpcConnections(service.grpcPort())) {
            warmUp(check(http));
            warmUp(grpc);
            Contest contest = new Contest("decisions without a gateway", THREADS)
                    .with(ALLOW_ALL, check(peer))
                    .with(HTTP, check(http))
                    .with(GRPC, grpc)
                    .run(effort(5, Duration.ofMillis(600)));
            report.raw(contest);
            report.add("gateway-decisions-http", contest, HTTP, ALLOW_ALL, null);
            report.add("gateway-decisions-grpc", contest, GRPC, HTTP, null);
            return contest;
        }
    }

    private static Load.Operation check(HttpConnections connections) {
        return random -> connections.getWithHeaders(
                "/check/forward-auth", FORWARDED + "X-User-Id: user-" + random % 100 + "\r\n");
    }

    private void measureThroughTraefik(Report report, int port, RedisProcess redis) throws IOException {
        try (HttpConnections none = new HttpConnections(port, "/none/", PATHS);
                HttpConnections allowAll = new HttpConnections(port, "/allow-all/", PATHS);
                HttpConnections traefik = new HttpConnections(port, "/traefik/", PATHS);
                HttpConnections redtier = new HttpConnections(port, "/redtier/", PATHS)) {
            warmUp(redtier);
            requireCounting(REDTIER, redtier, redis);
            requireCounting(TRAEFIK, traefik, redis);
            Contest contest = new Contest("requests through Traefik", THREADS)
                    .with(NO_LIMIT, none)
                    .with(ALLOW_ALL, allowAll)
                    .with(TRAEFIK, traefik)
                    .with(REDTIER, redtier)
                    .run(effort(8, Duration.ofMillis(800)));
            report.raw(contest);
            report.add("gateway-traefik", contest, REDTIER, ALLOW_ALL, OF_ALLOW_ALL);
            report.add("gateway-traefik", contest, REDTIER, TRAEFIK, null);
            report.add("gateway-traefik", contest, REDTIER, NO_LIMIT, null);
        }
    }

    private Effort effort(int rounds, Duration slice) {
        return quick
                ? new Effort(Duration.ofMillis(300), rounds, slice)
                : new Effort(Duration.ofSeconds(2), 2 * rounds, Duration.ofSeconds(2));
    }

    /** Lets the service's JVM compile its code; a contest waits only for the JVM of this process. */
    private void warmUp(Load.Operation operation) {
        Load.Operation tolerant = random -> {
            try {
                operation.run(random);
            } catch (IOException e) {
                // A cold service may time out on Redis. A lasting failure ends the contest that follows.
            }
        };
        Load.run(tolerant, THREADS, Duration.ofSeconds(quick ? 11 : 30));
    }

    /** Fails if a limit is not in effect, which would make its contestant look fast. */
    private static void requireCounting(String name, HttpConnections connections, RedisProcess redis)
            throws IOException {
        try (Jedis jedis = redis.connect()) {
            jedis.configResetStat();
            for (int i = 0; i < PROBES; i++) {
                connections.run(i);
            }
            long scripts = SCRIPT_CALLS
                    .matcher(jedis.info("commandstats"))
                    .results()
                    .mapToLong(calls -> Long.parseLong(calls.group(1)))
                    .sum();
            if (scripts < PROBES) {
                throw new IOException(name + " ran " + scripts + " scripts in Redis for " + PROBES + " requests");
            }
        }
    }
}
