package io.redtier.devcluster.client;

import static io.redtier.devcluster.client.DaemonThreads.daemon;
import static io.redtier.testredis.Waits.eventually;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeriodicTaskTest {
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(daemon("periodic"));

    @AfterEach
    void end() {
        executor.shutdownNow();
    }

    @Test
    void goesOnAfterAFailure() {
        AtomicInteger turns = new AtomicInteger();

        PeriodicTask.start(executor, Duration.ofMillis(1), () -> {
            turns.incrementAndGet();
            throw new IllegalStateException("not now");
        });

        eventually().until(turns::get, seen -> seen > 2);
    }
}
