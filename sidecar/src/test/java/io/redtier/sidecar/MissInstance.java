package io.redtier.sidecar;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.Storage;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.objects.ObjectCache;
import io.redtier.runtime.objects.Read;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.proxy.ProxyCache;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.sidecar.MissTraffic.Call;
import io.redtier.sidecar.MissTraffic.Family;
import io.redtier.sidecar.MissTraffic.Kind;
import io.redtier.sidecar.MissTraffic.Policy;
import io.redtier.sidecar.MissTraffic.Route;
import io.redtier.sidecar.api.ApiLimits;
import io.redtier.sidecar.config.SidecarConfig;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A pod of {@link CacheMissesIT}: a library and a sidecar, and a client for each route through them. */
final class MissInstance implements AutoCloseable {
    static final String CALL_HEADER = "Test-Call";
    private static final Duration TTL = Duration.ofHours(1);

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Redtier library;
    private final Sidecar sidecar;

    MissInstance(String redis, Origin app) {
        library = builder(redis).meterRegistry(meters).build();
        sidecar = new Sidecar(
                SidecarConfig.from(Map.of(
                        "REDTIER_APP_HOST", "127.0.0.1",
                        "REDTIER_APP_PORT", Integer.toString(app.port()),
                        "REDTIER_API_PORT", "0",
                        "REDTIER_LISTEN_HOST", "127.0.0.1",
                        "REDTIER_LISTEN_PORT", "0",
                        "REDTIER_MANAGEMENT_PORT", "0",
                        "REDTIER_DRAIN", "0s")),
                builder(redis));
        sidecar.start(2, ApiLimits.DEFAULT);
        Instances.awaitConnected(library);
        ApiWorld.patiently().until(() -> management("/health/ready"), text -> text.contains("\"shop/shop\":true"));
    }

    private static Redtier.Builder builder(String redis) {
        Map<String, CacheEntry> caches = new HashMap<>();
        for (Policy policy : Policy.values()) {
            String pages = policy.cache(Family.RESPONSES);
            CacheEntry entry = CachingWorld.cache("/" + pages + "/**").toBuilder()
                    .negativeTtl(null)
                    .stampedeProtection(policy.protection())
                    .storage(new Storage(Storage.Format.Json, MissOrigin.MAX_VALUE_BYTES, null))
                    .build();
            caches.put(pages, entry);
            caches.put(policy.cache(Family.VALUES), entry.withHttp(null));
        }
        return Instances.patient()
                .retryFor(Duration.ZERO)
                .document(PolicyDocument.of(
                                Documents.WORKLOAD,
                                Map.of(Documents.CLUSTER, Documents.standalone(redis)),
                                caches,
                                Map.of(),
                                Map.of())
                        .withGeneration(1));
    }

    /** Returns the caller's value, or throws its failure. */
    String read(String name, String key, Call call, MissOrigin origin) {
        Supplier<CompletableFuture<String>> query = () -> origin.query(call).thenApply(answer -> answer.value(call));
        Supplier<String> blocking = () -> origin.query(call).join().value(call);
        Cache<String> cache = library.cache(name, String.class).withTtl((same, value) -> ttl(value));
        ProxyCache<String> async =
                library.internals().asyncCache(name, String.class).withTtl((same, value) -> ttl(value));
        return switch (call.route()) {
            case BLOCKING -> cache.get(key, same -> blocking.get()).value();
            case ASYNC ->
                async.get(key, same -> query.get()).toCompletableFuture().join().value();
            case CLAIM -> claim(async.claim(key).toCompletableFuture().join(), blocking);
            case BULK, BULK_WITH_OWN_KEY ->
                cache.getAll(
                                call.route() == Route.BULK ? List.of(key) : List.of(key, key + "-" + call.id()),
                                keys -> Collections.singletonMap(key, blocking.get()))
                        .get(key)
                        .value();
            case LOCAL_API -> localApi("/v1/caches/" + name + "/keys/" + key, blocking);
            case METHOD -> (String) methods(name).get(key, blocking::get);
            case ASYNC_METHOD ->
                (String) methods(name)
                        .getAsync(key, () -> query.get().thenApply(Object.class::cast), call.id() % 2 == 0)
                        .toCompletableFuture()
                        .join();
            case PROTECTED_METHOD -> unlessPrivate(methods(name).readProtected(key, () -> true), blocking);
            case METHOD_WITHOUT_SYNC ->
                withoutSync(
                        call.id() % 2 == 0
                                ? methods(name).read(key)
                                : methods(name).readAsync(key).join(),
                        blocking);
            case ANONYMOUS, USER -> get("/" + name + "/" + key, call);
        };
    }

    private static Duration ttl(Object value) {
        return String.valueOf(value).startsWith(Kind.PRIVATE.name()) ? Duration.ZERO : TTL;
    }

    private ObjectCache methods(String name) {
        return library.internals()
                .objectCaches()
                .get(name, String.class, getClass().getClassLoader())
                .withTtl(MissInstance::ttl);
    }

    private static String claim(CacheSteps.Claim<String> claim, Supplier<String> query) {
        return claim.found() != null
                ? claim.found().value()
                : load(query, value -> claim.lease().store(value, TTL), failure -> claim.lease()
                        .release());
    }

    private static String withoutSync(Read read, Supplier<String> query) {
        return read.hit() != null
                ? (String) read.hit().value()
                : load(() -> read.call(query), value -> read.prepareStore(value).run(), failure -> read.abandon());
    }

    /** Does what Spring does for a method whose {@code unless} rejects private values. */
    private static String unlessPrivate(Read read, Supplier<String> query) {
        return read.hit() != null
                ? (String) read.hit().value()
                : load(
                        () -> read.call(query),
                        value -> {
                            if (ttl(value).isZero()) {
                                read.abandon();
                            } else {
                                read.prepareStore(value).run();
                            }
                        },
                        failure -> read.fail(new MissOrigin.Failure(failure)));
    }

    private String localApi(String path, Supplier<String> query) {
        String body = api("GET", path, "");
        JsonObject read = new JsonObject(body);
        if (read.containsKey("value")) {
            return read.getString("value");
        }
        if (!read.containsKey("lease")) {
            return body.contains(MissOrigin.LOAD_FAILED) ? MissOrigin.LOAD_FAILED : body;
        }
        String release = path + "/leases/" + read.getString("lease");
        return load(
                query,
                value -> {
                    if (ttl(value).isZero()) {
                        api("DELETE", release, "");
                    } else {
                        api("PUT", path + "?lease=" + read.getString("lease"), Json.encode(value));
                    }
                },
                failure -> api(
                        "DELETE",
                        release + (failure.contains(Kind.FAILING_PRIVATELY.name()) ? "" : "?failed=true"),
                        ""));
    }

    private static String load(Supplier<String> query, Consumer<String> store, Consumer<String> fail) {
        try {
            String value = query.get();
            store.accept(value);
            return value;
        } catch (MissOrigin.Failure e) {
            fail.accept(e.getMessage());
            throw e;
        }
    }

    String get(String path, Call call) {
        String[] response = page(
                        "GET",
                        path,
                        CALL_HEADER + ": " + call.id() + "\r\n"
                                + (call.route() == Route.USER
                                        ? call.identity() + ": session=" + call.id() + "\r\n"
                                        : "")
                                + (call.gzip() ? "Accept-Encoding: gzip\r\n" : ""))
                .split("\r\n\r\n", 2);
        String status = response[0].split(" ", 3)[1];
        return status.equals("500") && response[1].contains(MissOrigin.LOAD_FAILED)
                ? MissOrigin.LOAD_FAILED
                : status + (response[0].contains(": gzip") ? " gzip " : " identity ") + response[1];
    }

    void invalidate(Family family, String name, String key) {
        switch (family) {
            case VALUES -> library.cache(name, String.class).invalidate(key);
            case METHODS -> methods(name).evict(key);
            case RESPONSES -> page("DELETE", "/" + name + "/" + key, "");
        }
    }

    int waitingInLibrary(String name) {
        Gauge gauge =
                meters.find("redtier.cache.reads.waiting").tag("cache", name).gauge();
        return gauge == null ? 0 : (int) gauge.value();
    }

    int waitingInSidecar(String name) {
        return (int) management("/metrics")
                .lines()
                .filter(line -> line.startsWith("redtier_cache_reads_waiting{cache=\"" + name + "\""))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private String management(String path) {
        return send(request(sidecar.managementPort(), path)).body();
    }

    private String api(String method, String path, String body) {
        return send(request(sidecar.localApi().server().port(), path)
                        .header("Redtier-Api", "1")
                        .method(method, HttpRequest.BodyPublishers.ofString(body)))
                .body();
    }

    /** The host is part of the key, so it must be the same for all sidecars. The JDK's client cannot set it. */
    private String page(String method, String path, String headers) {
        try (Socket socket = ApiWorld.send(
                sidecar.port(),
                method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n" + headers + "\r\n")) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        sidecar.close();
        library.close();
    }
}
