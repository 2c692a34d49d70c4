package io.redtier.benchmarks.sidecar;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.HttpConnections;
import io.redtier.benchmarks.Load;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.Processes;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.sidecar.Servers.Server;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocument;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./redtier bench api}: cache hits and jobs through the sidecar's local API. */
@Command(
        name = "bench api",
        mixinStandardHelpOptions = true,
        description = "Compares the local API with cached responses and with BullMQ.")
public final class ApiBenchmark implements Callable<Integer> {
    private static final int CONNECTIONS = 32;
    private static final int KEYS = 1000;
    private static final double OF_RESPONSES = 0.8;
    private static final String API = "local API";
    private static final String RESPONSES = "cached responses";

    private enum Part {
        CACHES,
        JOBS
    }

    @Option(names = "--only", paramLabel = "caches|jobs", description = "Runs one part.")
    private Part only;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the results as JSON.")
    private Path json;

    @Option(names = "--sidecar", required = true, hidden = true)
    private Path jar;

    @Option(names = "--worker", required = true, hidden = true)
    private Path worker;

    @Option(names = "--directory", required = true, hidden = true)
    private Path directory;

    public static void main(String[] arguments) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        System.exit(new CommandLine(new ApiBenchmark())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        Report report = new Report(System.out);
        try (RedisProcess redis = new RedisProcess()) {
            report.sayMachine(redis);
            if (only != Part.JOBS) {
                caches(report, redis);
            }
            if (only != Part.CACHES) {
                new JobContest(redis, directory, jar, worker).run(report);
            }
        }
        if (json != null) {
            report.write(json);
        }
        return 0;
    }

    /** One sidecar serves both from Redis: 1000 bodies of 1 KiB, without a near cache or a limit. */
    private void caches(Report report, RedisProcess redis) throws IOException {
        PolicyDocument pages = SidecarPolicies.document(redis, Map.of());
        CacheEntry responses = pages.caches().get("pages");
        PolicyDocument document = PolicyDocument.of(
                        pages.workload(),
                        pages.clusters(),
                        Map.of("pages", responses, "values", responses.withHttp(null)),
                        Map.of(),
                        Map.of())
                .withGeneration(1);
        try (Redtier app =
                Policies.connected(Redtier.builder().document(document).commandTimeout(Duration.ofSeconds(5)))) {
            IntStream.range(0, KEYS)
                    .forEach(key -> app.cache("values", String.class).put("" + key, "x".repeat(1022)));
        }
        int port = Processes.freePort();
        try (Servers servers = new Servers(directory, jar)) {
            Server sidecar =
                    servers.sidecar("caches", servers.origin(), document, jar, Map.of("REDTIER_API_PORT", "" + port));
            try (HttpConnections proxy = new HttpConnections(sidecar.port(), "/cached/", KEYS);
                    HttpConnections api = new HttpConnections(port, "", 1).withHost("127.0.0.1:" + port)) {
                Load.Operation read =
                        random -> api.getWithHeaders("/v1/caches/values/keys/" + random % KEYS, "Redtier-Api: 1\r\n");
                // The sidecar's JVM compiles both paths.
                for (int i = 0; i < 3; i++) {
                    Load.run(proxy, CONNECTIONS, Duration.ofSeconds(2));
                    Load.run(read, CONNECTIONS, Duration.ofSeconds(2));
                }
                Contest contest = new Contest("cache hits", CONNECTIONS)
                        .with(RESPONSES, proxy)
                        .with(API, read)
                        .run(new Effort(Duration.ofMillis(300), 7, Duration.ofMillis(500)));
                requireOnlyHits(read, redis);
                report.raw(contest);
                sayCpu(report, RESPONSES, proxy, sidecar, redis);
                sayCpu(report, API, read, sidecar, redis);
                report.add("api-cache-hits", contest, API, RESPONSES, OF_RESPONSES);
            }
        }
    }

    private static void sayCpu(Report report, String name, Load.Operation read, Server sidecar, RedisProcess redis) {
        long[] before = cpuTimes(sidecar, redis);
        double reads = Load.run(read, CONNECTIONS, Duration.ofSeconds(1)).opsPerSecond();
        long[] after = cpuTimes(sidecar, redis);
        report.say(
                "  %-32s CPU per read: sidecar %.1f us (event loops %.1f, compilers %.1f), Redis %.1f us",
                name,
                (after[0] - before[0]) / reads,
                (after[1] - before[1]) / reads,
                (after[2] - before[2]) / reads,
                (after[3] - before[3]) / reads);
    }

    private static long[] cpuTimes(Server sidecar, RedisProcess redis) {
        return new long[] {
            CpuTimes.of(sidecar.pid()),
            CpuTimes.ofThreads(sidecar.pid(), CpuTimes.EVENT_LOOPS),
            CpuTimes.ofThreads(sidecar.pid(), CpuTimes.COMPILERS),
            CpuTimes.of(redis.pid())
        };
    }

    /** A miss also has status 200, but takes a lease with a script. */
    private static void requireOnlyHits(Load.Operation read, RedisProcess redis) {
        if (redis.scriptCallsPerOperation(read, 1, Duration.ofMillis(300)) > 0.5) {
            throw new IllegalStateException("the reads through the API are not hits");
        }
    }
}
