package io.redtier.sidecar.transparency;

import io.redtier.runtime.thread.Sleep;
import io.redtier.sidecar.transparency.RealServer.Product;
import io.redtier.testredis.Waits;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.StreamResetException;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Sends POSTs in bursts over persistent connections. Repeats a POST only if HTTP/2 says that it was not processed. */
final class BurstClient {
    static final int POSTS = 10_000;
    private static final int CONCURRENCY = 16;

    /** The pauses add up to about this time. */
    private static final int IDLE_SECONDS = 150;

    private final Product product;
    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client;

    private BurstClient(Product product, int port) {
        this.product = product;
        HttpClientOptions options = new HttpClientOptions()
                .setDefaultHost("127.0.0.1")
                .setDefaultPort(port)
                .setProtocolVersion(product.h2c ? HttpVersion.HTTP_2 : HttpVersion.HTTP_1_1)
                .setHttp2ClearTextUpgrade(false)
                .setKeepAliveTimeout(0)
                .setHttp2KeepAliveTimeout(0);
        client = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(CONCURRENCY));
    }

    /** Returns the reason for each ID that failed. */
    static Map<String, String> send(Product product, int port) throws InterruptedException {
        BurstClient client = new BurstClient(product, port);
        try {
            return client.sendBursts();
        } finally {
            client.vertx.close();
        }
    }

    private Map<String, String> sendBursts() throws InterruptedException {
        Map<String, String> failures = new ConcurrentSkipListMap<>();
        Semaphore free = new Semaphore(CONCURRENCY);
        Random random = new Random(1);
        int burst = POSTS / (IDLE_SECONDS / product.idleSeconds + 1) + 1;
        for (int number = 1; number <= POSTS; number++) {
            String id = Integer.toString(number);
            free.acquire();
            vertx.runOnContext(now -> post(id).timeout(Waits.LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .onFailure(failure -> failures.put(id, String.valueOf(failure.getMessage())))
                    .onComplete(done -> free.release()));
            if (number % burst == 0) {
                free.acquire(CONCURRENCY);
                // The next burst races with the timeout. Some servers notice it only a second later.
                int seconds = product.idleSeconds + (number / burst % 4 == 2 ? 1 : 0);
                if (!Sleep.forMillis(1000L * seconds - 20 + random.nextInt(30))) {
                    throw new InterruptedException();
                }
                free.release(CONCURRENCY);
            }
        }
        free.acquire(CONCURRENCY);
        return failures;
    }

    private Future<Void> post(String id) {
        // The body is an empty message of gRPC, which the other servers ignore.
        return client.request(HttpMethod.POST, "/" + RealServer.METHOD)
                .compose(request -> request.putHeader(RealServer.ID, id)
                        .putHeader("content-type", "application/grpc")
                        .putHeader("te", "trailers")
                        .send(Buffer.buffer(new byte[5]))
                        .compose(
                                response -> response.end().compose(end -> check(response)),
                                failure -> wasRefused(request, failure) ? post(id) : Future.failedFuture(failure)));
    }

    private Future<Void> check(HttpClientResponse response) {
        String grpcStatus = response.getTrailer("grpc-status");
        return response.statusCode() == 200 && (product != Product.GRPC_JAVA || "0".equals(grpcStatus))
                ? Future.succeededFuture()
                : Future.failedFuture("status " + response.statusCode() + ", grpc-status " + grpcStatus);
    }

    private static boolean wasRefused(HttpClientRequest request, Throwable failure) {
        if (failure instanceof HttpClosedException closed && closed.goAway() != null) {
            return request.streamId() < 0
                    || request.streamId() > closed.goAway().getLastStreamId();
        }
        return failure instanceof StreamResetException reset && reset.getCode() == Wire.REFUSED_STREAM;
    }
}
