package io.redtier.sample.page;

import io.redtier.sample.page.Round.Answer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;

/** Sends the shop real requests, as people would. Thread-safe; its calls block until all are answered. */
@ApplicationScoped
public class Visitors {
    /** As many as wait for an answer at once; more than the shop works at, so that it always has enough. */
    private static final int CONNECTIONS = 64;

    private static final int LONGEST_WAIT_MS = 30_000;

    private final HttpClient client;

    Visitors(Vertx vertx) {
        this.client = vertx.createHttpClient(
                new HttpClientOptions().setConnectTimeout(5_000).setIdleTimeout(60),
                new PoolOptions().setHttp1MaxSize(CONNECTIONS));
    }

    /**
     * One request.
     *
     * @param product what is asked for
     * @param user    who asks
     */
    record Visit(long product, String user) {}

    /**
     * Sends all at once, as far as there are connections.
     *
     * @param shop  where to
     * @param visit the nth
     */
    Round send(SocketAddress shop, int count, IntFunction<Visit> visit) {
        long begun = System.nanoTime();
        List<Future<Answer>> answers = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            answers.add(send(shop, visit.apply(i)));
        }
        try {
            Future.join(answers).toCompletionStage().toCompletableFuture().get(LONGEST_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the shop at " + shop + " does not answer", e);
        }
        return Round.of(answers.stream().map(Future::result).toList(), millisSince(begun));
    }

    private Future<Answer> send(SocketAddress shop, Visit visit) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.GET)
                .setServer(shop)
                .setHost("shop")
                .setPort(shop.port())
                .setURI("/api/v1/products/" + visit.product())
                .putHeader("X-User-Id", visit.user());
        return client.request(options)
                .compose(request -> answer(request, System.nanoTime()))
                .otherwise(Answer.NONE);
    }

    private static Future<Answer> answer(HttpClientRequest request, long sent) {
        return request.send().compose(response -> response.body()
                .map(body -> new Answer(
                        response.statusCode(),
                        Objects.requireNonNullElse(response.getHeader("X-Cache"), ""),
                        number(response.getHeader("X-Database-Queries")),
                        number(response.getHeader("Retry-After")),
                        millisSince(sent))));
    }

    private static int number(String header) {
        return header == null ? 0 : Integer.parseInt(header);
    }

    private static long millisSince(long nanoTime) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanoTime);
    }

    @PreDestroy
    void close() {
        client.close();
    }
}
