package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.Time;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.NearCache;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.redtier.runtime.document.CacheEntry.Storage;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.HttpCaching;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import io.redtier.runtime.testing.Documents;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.sidecar.internals.Buffers;
import io.redtier.sidecar.proxy.LoadLimits;
import io.redtier.testredis.RedisProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import redis.clients.jedis.Jedis;

/** An app behind a sidecar whose policies cache its responses in a real Redis. */
final class CachingWorld implements AutoCloseable {
    private static final String CLUSTER = "shop/shop";
    private static final Workload WORKLOAD = new Workload("shop", "Deployment", "hello");

    final RedisProcess redis;
    final Origin origin = new Origin();
    final Sidecar sidecar;
    final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, CacheEntry> caches;
    private final Map<String, LimitEntry> limits;
    private long generation = 1;

    CachingWorld(Path directory, Map<String, CacheEntry> caches) throws IOException {
        this(directory, caches, Map.of());
    }

    CachingWorld(Path directory, Map<String, CacheEntry> caches, Map<String, LimitEntry> limits) throws IOException {
        this(directory, caches, limits, List.of());
    }

    CachingWorld(
            Path directory,
            Map<String, CacheEntry> caches,
            Map<String, LimitEntry> limits,
            List<Network> trustedProxies)
            throws IOException {
        this(directory, caches, limits, trustedProxies, Time.system());
    }

    CachingWorld(
            Path directory,
            Map<String, CacheEntry> caches,
            Map<String, LimitEntry> limits,
            List<Network> trustedProxies,
            Time time)
            throws IOException {
        this(
                directory,
                caches,
                limits,
                trustedProxies,
                time,
                LoadLimits.of(Runtime.getRuntime().maxMemory(), Buffers.maxDirectMemory()));
    }

    CachingWorld(
            Path directory,
            Map<String, CacheEntry> caches,
            Map<String, LimitEntry> limits,
            List<Network> trustedProxies,
            Time time,
            LoadLimits load)
            throws IOException {
        this.limits = limits;
        this.redis = RedisProcess.start(directory);
        this.caches = new TreeMap<>(caches);
        this.sidecar = new Sidecar(
                new SidecarConfig(
                        "127.0.0.1",
                        0,
                        "127.0.0.1",
                        origin.port(),
                        SidecarConfig.AppProtocol.Http1,
                        SidecarConfig.SourceAddress.Pod,
                        0,
                        trustedProxies,
                        Duration.ofSeconds(20),
                        "",
                        null),
                Redtier.builder().time(time).document(document()).commandTimeout(Duration.ofSeconds(10)),
                load);
        sidecar.start();
        eventually("Redis is connected to")
                .until(() -> management("/health/ready").contains("\"shop/shop\":true"));
    }

    /** Caches for an hour, exactly. */
    static CacheEntry cache(String paths, String... vary) {
        return cache(Duration.ofHours(1), null, new OnRedisFailure(OnRedisFailure.Mode.Bypass, null), paths, vary);
    }

    static CacheEntry cache(Duration ttl, NearCache near, OnRedisFailure onRedisFailure, String paths, String... vary) {
        return entry(ttl, Duration.ofSeconds(20), near, onRedisFailure, paths, vary);
    }

    static CacheEntry entry(
            Duration ttl, Duration lease, NearCache near, OnRedisFailure onRedisFailure, String paths, String... vary) {
        return CacheEntry.builder(CLUSTER, "hello:", ttl)
                .policy("shop/hello")
                .negativeTtl(Duration.ofSeconds(30))
                .stampedeProtection(
                        new StampedeProtection(StampedeProtection.Mode.Lock, lease, Duration.ofSeconds(20), 1))
                .storage(new Storage(Storage.Format.Json, 64 << 10, null))
                .nearCache(near)
                .onRedisFailure(onRedisFailure)
                .invalidation(CacheEntry.Invalidation.Delete)
                .build()
                .withHttp(new HttpCaching(
                        List.of("GET", "HEAD"),
                        List.of(paths),
                        List.of(vary),
                        null,
                        List.of(),
                        List.of(),
                        List.of(),
                        false));
    }

    /**
     * Returns the cache with further fields of {@code http}.
     *
     * @param fields the members of a JSON object, with single quotes
     */
    static CacheEntry withHttpFields(CacheEntry cache, String fields) {
        JsonObject http =
                JsonObject.mapFrom(cache.http()).mergeIn(new JsonObject("{" + fields.replace('\'', '"') + "}"));
        return cache.withHttp(Documents.cacheDocument("127.0.0.1:1", "\"ttl\": \"1h\", \"http\": " + http)
                .caches()
                .get("products")
                .http());
    }

    PolicyDocument document() {
        return PolicyDocument.of(
                        WORKLOAD,
                        Map.of(
                                CLUSTER,
                                new ClusterEntry(
                                        ClusterEntry.Mode.Standalone,
                                        List.of(redis.address()),
                                        null,
                                        false,
                                        "shop.shop.")),
                        caches,
                        Map.of(),
                        limits)
                .withGeneration(generation);
    }

    /** Publishes another policy of a cache, as the operator does. */
    void change(String name, CacheEntry entry) {
        caches.put(name, entry);
        generation++;
        try (Jedis jedis = new Jedis(redis.host(), 6379)) {
            jedis.set(
                    KeySchema.policyKey(WORKLOAD).getBytes(java.nio.charset.StandardCharsets.UTF_8),
                    PolicyDocuments.write(document()));
            jedis.publish(KeySchema.policyChannel(WORKLOAD), Long.toString(generation));
        }
        eventually("it is in force").until(() -> management("/health/ready").contains("\"generation\":" + generation));
    }

    /** As an app of the same policies does. */
    void invalidateAll(String cache) {
        try (Redtier app = Redtier.builder()
                .document(document())
                .commandTimeout(Duration.ofSeconds(10))
                .build()) {
            assertThat(app.cache(cache, Object.class).invalidateAll()).isTrue();
        }
    }

    /** As a Java app of the same policies does. */
    void invalidateTag(String tag) {
        try (Redtier app = Redtier.builder()
                .document(document())
                .commandTimeout(Duration.ofSeconds(10))
                .build()) {
            assertThat(app.invalidateTags(List.of(tag))).isTrue();
        }
    }

    String management(String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + sidecar.managementPort() + path);
        return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                .body();
    }

    URI uri(String path) {
        return URI.create("http://127.0.0.1:" + sidecar.port() + path);
    }

    /** @param headers names and values in turn */
    HttpResponse<String> get(String path, String... headers) throws IOException, InterruptedException {
        return send("GET", path, headers);
    }

    HttpResponse<String> send(String method, String path, String... headers) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri(path)).method(method, BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    static String status(HttpResponse<?> response) {
        return response.headers().firstValue("Cache-Status").orElse("");
    }

    /** Asks until the answer comes from the cache: it is stored a moment after it was sent. */
    HttpResponse<String> hit(String path, String... headers) {
        // After 30 s, the sidecar forgets that a response could not be shared.
        return await(path + " is stored")
                .atMost(Duration.ofSeconds(30))
                .until(() -> get(path, headers), answer -> status(answer).startsWith("redtier; hit"));
    }

    /** Asks twice, and expects that the app was asked both times. */
    void isNotStored(String path, String... headers) throws IOException, InterruptedException {
        int before = origin.asked(path);
        get(path, headers);
        get(path, headers);
        assertThat(origin.asked(path)).as(path).isEqualTo(before + 2);
    }

    @Override
    public void close() {
        sidecar.close();
        origin.close();
        redis.close();
    }
}
