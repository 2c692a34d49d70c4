package io.redtier.sidecar.http;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestBatcherTest {
    @Test
    void aBacklogLeavesInOneBatch() {
        Vertx vertx = Vertx.vertx();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        try {
            Context loop = vertx.getOrCreateContext();
            List<Integer> batches = new CopyOnWriteArrayList<>();
            List<Integer> answered = new CopyOnWriteArrayList<>();
            RequestBatcher<Integer, Integer> batcher = new RequestBatcher<Integer, Integer>(
                            vertx,
                            vertx.createSharedWorkerExecutor("test", 4),
                            batch -> {
                                batches.add(batch.size());
                                resumed.join();
                                return batch;
                            },
                            (request, result) -> answered.add(result))
                    .withBacklogBatches(1000);
            loop.runOnContext(now -> IntStream.range(0, 4 * 32).forEach(i -> batcher.send(i)));
            eventually().until(() -> batches.stream().mapToInt(size -> size).sum() == 4 * 32);
            loop.runOnContext(now -> {
                IntStream.range(0, 500).forEach(i -> batcher.send(i));
                // A later timer makes the backlog only older.
                vertx.setTimer(200, old -> resumed.complete(null));
            });

            eventually().until(() -> answered.size() == 4 * 32 + 500);
            assertThat(batches).contains(500);
        } finally {
            resumed.complete(null);
            vertx.close().await();
        }
    }
}
