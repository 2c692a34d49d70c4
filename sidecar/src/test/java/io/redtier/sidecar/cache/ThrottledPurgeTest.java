package io.redtier.sidecar.cache;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ThrottledPurgeTest {

    @Test
    void combinesPurgesAfterABurstIntoOneAtTheEndOfTheInterval() {
        List<String> events = new CopyOnWriteArrayList<>();
        ThrottledPurge purge = new ThrottledPurge(Duration.ofSeconds(2), reason -> {
            events.add(reason);
            return Future.succeededFuture();
        });
        Vertx vertx = Vertx.vertx();
        try {
            vertx.runOnContext(start -> {
                List.of("1", "2", "3", "4", "5", "6", "7").forEach(purge::request);
                events.add("requested");
            });

            eventually().until(events::size, size -> size >= 7);
            assertThat(events).containsExactly("1", "2", "3", "4", "5", "requested", "6");
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }
}
