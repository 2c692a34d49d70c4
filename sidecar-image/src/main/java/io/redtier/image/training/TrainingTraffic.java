package io.redtier.image.training;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The app behind the trained sidecar, and the clients in front of it. The paths are those of {@code policies.json}. */
final class TrainingTraffic implements AutoCloseable {
    static final String HOST = "127.0.0.1";

    private static final int CLIENTS = 32;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String BODY = "{\"text\": \"" + "x".repeat(500) + "\"}";

    /** The cache is useful only if the sidecar has taken each of these paths. */
    private enum Outcome {
        FORWARDED,
        CACHED,
        REJECTED
    }

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client =
            vertx.createHttpClient(new HttpClientOptions(), new PoolOptions().setHttp1MaxSize(CLIENTS));
    private final Random random = new Random(1);
    private final Set<Outcome> outcomes = ConcurrentHashMap.newKeySet();
    private final int appPort;

    TrainingTraffic() throws Exception {
        appPort = await(vertx.createHttpServer()
                        .requestHandler(TrainingTraffic::answer)
                        .listen(0, HOST))
                .actualPort();
    }

    int appPort() {
        return appPort;
    }

    private static void answer(HttpServerRequest request) {
        request.end().onSuccess(ended -> request.response()
                .setChunked(request.path().endsWith("7"))
                .putHeader("Content-Type", "application/json")
                .putHeader("Cache-Control", "public, max-age=60")
                .putHeader("ETag", "\"1\"")
                .end(BODY));
    }

    void awaitReady(int managementPort, BooleanSupplier running) throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!await(exchange(request(managementPort, "/health/ready"))
                .map(response -> response.statusCode() == 200)
                .otherwise(false))) {
            if (!running.getAsBoolean() || System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("the sidecar did not become ready for the training run; see its log");
            }
            Thread.sleep(100);
        }
    }

    /** Sends requests for the duration, and longer if a slow machine has not produced every outcome yet. */
    void send(int port, Duration duration) throws Exception {
        long end = System.nanoTime() + duration.toNanos();
        BooleanSupplier done = () -> System.nanoTime() - end > 0 && outcomes.size() == Outcome.values().length;
        Future<?> clients = Future.all(Stream.generate(Promise::<Void>promise)
                .limit(CLIENTS)
                .map(finished -> sendUntil(port, done, finished))
                .toList());
        try {
            await(clients, duration.plus(TIMEOUT));
        } catch (TimeoutException e) {
            throw new IllegalStateException(
                    "the training run saw only " + outcomes + " of " + Arrays.toString(Outcome.values())
                            + "; see the sidecar's log",
                    e);
        }
    }

    private Future<Void> sendUntil(int port, BooleanSupplier done, Promise<Void> finished) {
        if (done.getAsBoolean()) {
            finished.complete();
        } else {
            exchange(next(port)).onFailure(finished::fail).onSuccess(response -> {
                record(response);
                sendUntil(port, done, finished);
            });
        }
        return finished.future();
    }

    /** Mostly reads, with some writes, rejections, conditional requests and new connections. */
    private RequestOptions next(int port) {
        int percent = random.nextInt(100);
        String prefix = percent < 45 ? "/api/" : percent < 65 ? "/cached/" : percent < 97 ? "/near/" : "/login/";
        RequestOptions request = request(port, prefix + random.nextInt(200))
                .putHeader("Accept", "application/json")
                .putHeader("X-Forwarded-For", "192.0.2." + random.nextInt(200))
                .putHeader("X-User-Id", "user-" + random.nextInt(100));
        return switch (random.nextInt(200)) {
            case 0 -> request.setMethod(HttpMethod.POST);
            case 1 -> request.setURI(request.getURI() + "?page=" + random.nextInt());
            case 2 -> request.putHeader("If-None-Match", "\"1\"");
            case 3 -> request.putHeader("Connection", "close");
            default -> request;
        };
    }

    private void record(HttpClientResponse response) {
        String cacheStatus = response.getHeader("Cache-Status");
        if (response.statusCode() == 429) {
            outcomes.add(Outcome.REJECTED);
        } else if (response.statusCode() == 200) {
            outcomes.add(cacheStatus != null && cacheStatus.contains("hit") ? Outcome.CACHED : Outcome.FORWARDED);
        }
    }

    void scrape(int managementPort) throws Exception {
        await(exchange(request(managementPort, "/metrics")));
    }

    private static RequestOptions request(int port, String path) {
        return new RequestOptions().setHost(HOST).setPort(port).setURI(path);
    }

    private Future<HttpClientResponse> exchange(RequestOptions options) {
        return client.request(options)
                .compose(request -> (HttpMethod.POST.equals(options.getMethod()) ? request.send(BODY) : request.send())
                        .compose(response -> response.end().map(response)));
    }

    private static <T> T await(Future<T> future) throws InterruptedException, ExecutionException, TimeoutException {
        return await(future, TIMEOUT);
    }

    private static <T> T await(Future<T> future, Duration timeout)
            throws InterruptedException, ExecutionException, TimeoutException {
        return future.toCompletionStage().toCompletableFuture().get(timeout.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
