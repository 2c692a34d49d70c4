package io.redtier.sidecar;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.sidecar.NeighborDisturbance.Kind;
import io.redtier.sidecar.api.ApiLimits;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.sidecar.proxy.LoadLimits;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import redis.clients.jedis.Jedis;

/** The servers of one seed of {@link NeighborsIT}: Redis, an app, two sidecars, and a library that purges caches. */
final class NeighborWorld implements AutoCloseable {
    /** Small, so that a few hundred requests or a hundred jobs would fill it. */
    private static final long MEMORY_BUDGET = 24 << 20;

    private static final List<String> ALGORITHMS = List.of("SlidingWindowLog", "FixedWindow", "TokenBucket");

    private final RedisServers servers = new RedisServers();

    final RedisServers.Server redis = servers.primary();
    final Origin origin = new Origin();
    final NeighborApp app = new NeighborApp(origin);
    final List<Sidecar> sidecars = new ArrayList<>();
    final ExecutorService threads = Executors.newCachedThreadPool();

    private Redtier library;
    private String algorithm;

    /** @param status 0 if the connection ended without a response */
    record Reply(int status, String head, String body) {
        boolean isHit() {
            return head.contains("redtier; hit");
        }
    }

    void start(Kind kind, Random random) {
        algorithm = ALGORITHMS.get(random.nextInt(ALGORITHMS.size()));
        PolicyDocument document = document(kind);
        library = Instances.patient().document(document).build();
        Instances.awaitConnected(library);
        SidecarConfig config = SidecarConfig.from(Map.of(
                "REDTIER_APP_HOST", "127.0.0.1",
                "REDTIER_APP_PORT", Integer.toString(origin.port()),
                "REDTIER_API_PORT", "0",
                "REDTIER_LISTEN_HOST", "127.0.0.1",
                "REDTIER_LISTEN_PORT", "0",
                "REDTIER_MANAGEMENT_PORT", "0",
                "REDTIER_DRAIN", "0s",
                "REDTIER_JOB_QUEUES", "short,long",
                "REDTIER_JOB_TOKEN", ApiWorld.TOKEN));
        for (int i = 0; i < 2; i++) {
            Sidecar sidecar = new Sidecar(
                    config,
                    Redtier.builder().document(document).commandTimeout(kind.commandTimeout()),
                    new LoadLimits(1000, 1000, 100, 100, MEMORY_BUDGET));
            sidecars.add(sidecar);
            sidecar.start(1, ApiLimits.DEFAULT);
            ApiWorld.patiently()
                    .until(() -> management(sidecar, "/health/ready").contains("\"shop/shop\":true"));
        }
    }

    private PolicyDocument document(Kind kind) {
        Map<String, CacheEntry> caches = new HashMap<>();
        for (String name : NeighborApp.CACHES) {
            CacheEntry cache = CachingWorld.cache("/" + name + "/**");
            caches.put(
                    name,
                    (kind.hasVisitors() ? NeighborVisitors.prepareForPeak(cache) : cache)
                            .toBuilder()
                                    .tags(name.startsWith("tagged") ? new CacheEntry.Tags(true, false) : null)
                                    .nearCache(
                                            name.endsWith("near")
                                                    ? new CacheEntry.NearCache(true, 100, Duration.ofHours(1))
                                                    : null)
                                    .build());
        }
        // With a limit of one, each lost refund locks a user out.
        String limits = """
                {'failures': {'algorithm': '%s', 'rate': {'limit': 1, 'window': '1h'}, 'onRedisFailure': 'Allow',
                              'when': {'statuses': [401]}}}
                """.formatted(algorithm);
        return PolicyDocument.of(
                        Documents.WORKLOAD,
                        Map.of(Documents.CLUSTER, Documents.standalone(redis.address())),
                        caches,
                        Map.of(),
                        Documents.limits(limits))
                .withQueues(Map.of(
                        "short",
                        Documents.queue(2, Duration.ofSeconds(5)),
                        "long",
                        Documents.queue(120, Duration.ofMinutes(5))))
                .withGeneration(1);
    }

    String algorithm() {
        return algorithm;
    }

    /** Returns whether Redis has confirmed the purge. */
    boolean purge(String cache) {
        return library.cache(cache, Object.class).invalidateAll();
    }

    /** Returns the keys of the loads that are running. */
    Set<String> leases() {
        try (Jedis connection = redis.connect()) {
            return connection.keys(KeySchema.leaseKey("*"));
        }
    }

    boolean hasPendingInvalidations() {
        return sidecars.stream().anyMatch(sidecar -> isPositive(sidecar, "redtier_cache_invalidations_pending"));
    }

    static boolean hasShedLoad(Sidecar sidecar) {
        return isPositive(sidecar, "redtier_sidecar_shed_total");
    }

    private static boolean isPositive(Sidecar sidecar, String metric) {
        return management(sidecar, "/metrics")
                .lines()
                .anyMatch(line -> line.startsWith(metric) && !line.endsWith(" 0.0"));
    }

    private static String management(Sidecar sidecar, String path) {
        return send(sidecar.managementPort(), "GET " + path, "Host: shop", "", 0)
                .body();
    }

    static Reply postToApi(Sidecar sidecar, String path, String json) {
        int port = sidecar.localApi().server().port();
        return send(port, "POST /v1/" + path, "Host: 127.0.0.1:" + port + "\r\nRedtier-Api: 1", json, 1);
    }

    /** Sends a request whose body repeats a part. It uses a new connection, and never retries. */
    static Reply send(int port, String request, String headers, String part, int parts) {
        try (RawClient client = new RawClient(port)) {
            client.send(request + " HTTP/1.1\r\n" + headers + "\r\nConnection: close\r\nContent-Length: "
                    + part.length() * parts + "\r\n\r\n");
            for (int i = 0; i < parts; i++) {
                client.send(part);
            }
            String[] response = client.readAll().split("\r\n\r\n", 2);
            return response.length < 2
                    ? new Reply(0, "", "closed")
                    : new Reply(Integer.parseInt(response[0].substring(9, 12)), response[0], response[1]);
        } catch (IOException e) {
            return new Reply(0, "", e.toString());
        }
    }

    /** Returns whether a condition becomes true within 30 s. */
    static boolean eventually(BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        for (long millis = 5; !condition.getAsBoolean(); millis = Math.min(2 * millis, 250)) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            Thread.sleep(millis);
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        try (servers;
                origin;
                Redtier unused = library) {
            threads.shutdownNow();
            sidecars.forEach(Sidecar::close);
        }
    }
}
