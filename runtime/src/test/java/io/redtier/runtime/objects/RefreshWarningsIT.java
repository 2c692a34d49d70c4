package io.redtier.runtime.objects;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.cache.fill.ClaimedLease;
import io.redtier.runtime.proxy.CacheLease;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.testing.AgedValues;
import io.redtier.runtime.testing.OneRedis;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RefreshWarningsIT {
    private static final String POLICY =
            "\"ttl\": \"1h\", \"strategy\": \"RefreshAhead\", \"refreshAhead\": {\"threshold\": \"10m\"}";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private volatile boolean originFails;

    enum Reader {
        BLOCKING,
        ASYNCHRONOUS,
        ASYNCHRONOUS_METHOD,
        SPLIT_METHOD,
        CLAIMANT
    }

    @ParameterizedTest
    @EnumSource
    void eachSeriesOfFailedRefreshesIsLoggedOnce(Reader reader) {
        PrintStream stderr = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try (Instance app = Instance.start(REDIS.server(), POLICY, null)) {
            Runnable read = read(app, reader, reader.name());
            readUntil(app, read, "load", 1);

            for (int series = 0; series < 2; series++) {
                originFails = true;
                readUntil(app, read, "refresh_failed", 2);
                originFails = false;
                readUntil(app, read, "refresh", 1);
            }

            assertThat(log.toString(StandardCharsets.UTF_8).lines())
                    .filteredOn(line -> line.contains("could not refresh a value"))
                    .hasSize(2);
        } finally {
            System.setErr(stderr);
        }
    }

    private static void readUntil(Instance app, Runnable read, String result, int times) {
        double expected = app.calls(result) + times;
        eventually().until(() -> {
            AgedValues.age(REDIS.server(), "products", "*");
            read.run();
            return app.calls(result) >= expected;
        });
    }

    private String load() {
        if (originFails) {
            throw new IllegalStateException("the origin is down");
        }
        return "value";
    }

    private Runnable read(Instance app, Reader reader, String key) {
        ObjectCache methods = app.cache(String.class);
        Supplier<CompletableFuture<Object>> loadAsync = () -> CompletableFuture.supplyAsync(this::load, Runnable::run);
        return switch (reader) {
            case BLOCKING -> () -> app.redtier().cache("products", String.class).get(key, same -> load());
            case ASYNCHRONOUS ->
                () -> app.redtier()
                        .asyncCache("products", Object.class)
                        .get(key, same -> loadAsync.get())
                        .toCompletableFuture()
                        .join();
            case ASYNCHRONOUS_METHOD ->
                () -> methods.getAsync(key, loadAsync::get, true)
                        .toCompletableFuture()
                        .join();
            case SPLIT_METHOD ->
                () -> {
                    Read read = methods.readProtected(key, () -> true);
                    if (read.hit() == null) {
                        loadInto(value -> read.prepareStore(value).run(), read::fail);
                    }
                };
            case CLAIMANT ->
                () -> {
                    CacheSteps<String> steps = app.redtier().internals().cacheSteps("products", String.class);
                    CacheLease<String> lease =
                            steps.find(key) == null ? steps.claim(key).lease() : steps.claimRefresh(key);
                    loadInto(value -> lease.store(value, Duration.ofHours(1)), ((ClaimedLease<String>) lease)::fail);
                };
        };
    }

    private void loadInto(Consumer<String> onValue, Consumer<RuntimeException> onFailure) {
        try {
            onValue.accept(load());
        } catch (IllegalStateException e) {
            onFailure.accept(e);
        }
    }
}
