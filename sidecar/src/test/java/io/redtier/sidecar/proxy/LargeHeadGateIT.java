package io.redtier.sidecar.proxy;

import static io.redtier.sidecar.http.UnreadableResponseException.MAX_HEADER_BYTES;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.sidecar.KeptClients;
import io.redtier.sidecar.Origin;
import io.redtier.sidecar.memory.MemoryBudget;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class LargeHeadGateIT {
    /** Shorter than the time after which a waiting response fails. */
    private static final Duration PATIENCE = Duration.ofSeconds(25);
    /** Gives the minimum budget, and lets one response wait. */
    private static final int HEAP = 400 * 1024;

    private static final int BUDGET = 2 * MAX_HEADER_BYTES;

    private final LargeHeadBudget budget = new LargeHeadBudget(HEAP, MemoryBudget.unlimited());
    private final List<String> results = new CopyOnWriteArrayList<>();

    @Test
    void largeHeadersWaitForMemoryAndAreShedIfTooManyWait() {
        Vertx vertx = Vertx.vertx();
        try (Origin origin = new Origin()) {
            origin.answer("/large", "X-Padding", "x".repeat(1_000_000));
            origin.answer("/small", "X-Padding", "x".repeat(1000));
            HttpClient client = KeptClients.keep(vertx.httpClientBuilder()
                    .withConnectHandler(
                            connection -> AppCodec.install(connection, MAX_HEADER_BYTES, budget, target -> {}))
                    .build());
            assertThat(budget.tryReserve(BUDGET)).isTrue();

            get(client, origin, "/large");
            get(client, origin, "/large");
            await().atMost(PATIENCE).until(() -> !results.isEmpty());
            get(client, origin, "/small");
            await().atMost(PATIENCE).until(() -> results.contains("1000"));
            assertThat(results).hasSize(2).first().asString().contains("too many responses with large headers");

            budget.release(BUDGET);
            eventually().until(() -> results.contains("1000000"));
            eventually("the reservation is returned").until(() -> budget.tryReserve(BUDGET));
            assertThat(budget.tryBeginWaiting()).isTrue();
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    private void get(HttpClient client, Origin origin, String path) {
        client.request(HttpMethod.GET, origin.port(), "127.0.0.1", path)
                .compose(request -> request.send())
                .map(response ->
                        Integer.toString(response.getHeader("X-Padding").length()))
                .otherwise(Throwable::getMessage)
                .onSuccess(results::add);
    }
}
