package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.testing.OneRedis;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.Caching;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.LoggingCacheErrorHandler;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Cached methods of a cache that allows one load at a time. */
@Timeout(300)
class LoadLimitIT {

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @RestController
    static class Products {
        @GetMapping("/product")
        @Cacheable("a")
        public String product() {
            return "lamp";
        }

        @Cacheable(cacheNames = "a", key = "#key")
        public String plain(String key, Supplier<String> query) {
            return query.get();
        }

        @Caching(cacheable = {@Cacheable(cacheNames = "a", key = "#id"), @Cacheable(cacheNames = "a", key = "#name")})
        public String twice(String id, String name) {
            return name;
        }

        @Cacheable(cacheNames = "a", key = "#key", sync = true)
        public String synced(String key, Supplier<String> query) {
            return query.get();
        }

        @Cacheable(cacheNames = "a", key = "#key")
        public Mono<String> reactive(String key, Mono<String> query) {
            return query;
        }

        @Cacheable(cacheNames = "a", key = "#key", sync = true)
        public CompletableFuture<String> future(String key, CompletableFuture<String> query) {
            return query;
        }
    }

    @RestControllerAdvice
    static class IgnoringErrors implements CachingConfigurer {
        @Override
        public CacheErrorHandler errorHandler() {
            return new LoggingCacheErrorHandler();
        }

        @ExceptionHandler
        ResponseEntity<String> any(RuntimeException failure) {
            return ResponseEntity.internalServerError().build();
        }
    }

    private static SpringApplicationBuilder app(int maxQueued) {
        return Applications.builder(REDIS.server(), Products.class, IgnoringErrors.class)
                .properties(
                        "redtier.caches.a.stampede-protection.lease=10m",
                        "redtier.caches.a.load-limit.max-concurrent=1",
                        "redtier.caches.a.load-limit.queue-timeout=10m",
                        "redtier.caches.a.load-limit.max-queued=" + maxQueued);
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void everyKindOfMethodIsRejectedWhateverTheErrorHandlersDo(WebApplicationType type) throws Exception {
        try (ConfigurableApplicationContext app = Applications.start(app(0).web(type))) {
            Products products = app.getBean(Products.class);
            products.plain("cached", () -> "chair");
            CompletableFuture<String> query = new CompletableFuture<>();
            CompletableFuture<String> running = products.future("slow", query);

            assertThat(products.plain("cached", () -> "other")).isEqualTo("chair");
            assertThatThrownBy(() -> products.plain("1", () -> "")).isInstanceOf(LoadRejectedException.class);
            assertThatThrownBy(() -> products.synced("2", () -> "")).isInstanceOf(LoadRejectedException.class);
            assertThatThrownBy(() -> products.reactive("3", Mono.just("")).block())
                    .isInstanceOf(LoadRejectedException.class);
            assertThatThrownBy(() -> products.future("4", query).join())
                    .hasRootCauseInstanceOf(LoadRejectedException.class);
            HttpResponse<String> rejected = get(app);
            assertThat(rejected.statusCode()).isEqualTo(503);
            assertThat(rejected.headers().firstValue("Retry-After")).hasValue("1");

            query.complete("table");
            running.join();
            assertThat(get(app).body()).isEqualTo("lamp");
        }
    }

    @Test
    void theCallersOfOneHangingKeyShareOneFurtherLoadAndLeaveTheOtherSlotsFree() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        CompletableFuture<String> answer = new CompletableFuture<>();
        try (ConfigurableApplicationContext app = Applications.start(app(0).properties(
                        "redtier.caches.a.load-limit.max-concurrent=3",
                        "redtier.caches.a.stampede-protection.max-wait=100ms"))) {
            Products products = app.getBean(Products.class);
            AtomicInteger queries = new AtomicInteger();
            List<Future<String>> calls = new ArrayList<>();
            Runnable callHotKey = () -> calls.add(threads.submit(() -> products.plain("hot", () -> {
                queries.incrementAndGet();
                return answer.join();
            })));
            await().atMost(Duration.ofSeconds(60)).during(Duration.ofSeconds(1)).until(() -> {
                callHotKey.run();
                return queries.get() == 2;
            });

            assertThat(products.plain("other", () -> "chair")).isEqualTo("chair");
            answer.complete("lamp");
            for (Future<String> call : calls) {
                assertThat(call.get()).isEqualTo("lamp");
            }
        } finally {
            answer.complete(null);
            threads.shutdownNow();
        }
    }

    @Test
    void nestedFailedAndCanceledCallsLeaveTheSlotFree() {
        try (ConfigurableApplicationContext app = Applications.start(app(100))) {
            Products products = app.getBean(Products.class);
            assertThat(products.plain(
                            "page", () -> products.synced("part", () -> products.plain("word", () -> "nested"))))
                    .isEqualTo("nested");
            assertThat(products.twice("7", "lamp")).isEqualTo("lamp");
            assertThatThrownBy(() ->
                            products.plain("failing", () -> List.<String>of().get(0)))
                    .isInstanceOf(IndexOutOfBoundsException.class);
            var running = products.reactive("running", Mono.never()).subscribe();
            products.reactive("queued", Mono.never()).subscribe().dispose();
            running.dispose();

            AtomicInteger active = new AtomicInteger();
            Mono<String> query = Mono.fromSupplier(active::incrementAndGet)
                    .delayElement(Duration.ofMillis(10))
                    .map(count -> count + "/" + active.getAndDecrement());
            List<Mono<String>> calls = IntStream.range(0, 10)
                    .mapToObj(i -> products.reactive("k" + i, query))
                    .toList();
            var results = Flux.merge(calls).collectList().toFuture();
            eventually().until(results::isDone);
            assertThat(results.join()).hasSize(10).containsOnly("1/1");
        }
    }

    private static HttpResponse<String> get(ConfigurableApplicationContext app) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + app.getEnvironment().getProperty("local.server.port") + "/product");
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }
}
