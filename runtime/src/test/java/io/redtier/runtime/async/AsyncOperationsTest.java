package io.redtier.runtime.async;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.context.AppContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class AsyncOperationsTest {
    private static final int MAX_OPEN = 100_000;

    @Test
    void refusesMoreThanFitUntilSomeHaveEnded() {
        try (AsyncOperations operations = new AsyncOperations(AppContext.plain())) {
            List<CompletableFuture<String>> results = new ArrayList<>();
            for (int i = 0; i < MAX_OPEN; i++) {
                results.add(operations.run(CompletableFuture::new));
            }
            CompletableFuture<String> refused = operations.run(CompletableFuture::new);
            assertThatThrownBy(refused::join).hasCauseInstanceOf(RejectedExecutionException.class);
            results.get(0).cancel(false);
            assertThat(operations.run(CompletableFuture::new)).isNotDone();
        }
    }

    @Test
    void closingFailsWhatIsUnderWayAndWhatComesLater() {
        AsyncOperations operations = new AsyncOperations(AppContext.plain());
        CompletableFuture<String> underWay = operations.run(CompletableFuture::new);
        operations.close();
        assertThatThrownBy(underWay.orTimeout(30, TimeUnit.SECONDS)::join)
                .hasCauseInstanceOf(IllegalStateException.class);
        assertThatThrownBy(operations.run(CompletableFuture::new)::join)
                .hasCauseInstanceOf(IllegalStateException.class);
    }

    @Test
    void aResultThatNobodyTakesIsGivenBack() {
        AtomicReference<String> unwanted = new AtomicReference<>();
        try (AsyncOperations operations = new AsyncOperations(AppContext.plain())) {
            CompletableFuture<String> inner = new CompletableFuture<>();
            operations.run(() -> inner, unwanted::set).cancel(false);
            inner.complete("late");
        }
        assertThat(unwanted).hasValue("late");
    }

    @Test
    void callbacksThatBlockGetThreadsOfTheirOwn() {
        CountDownLatch end = new CountDownLatch(1);
        AtomicInteger blocked = new AtomicInteger();
        try (AsyncOperations operations = new AsyncOperations(AppContext.plain())) {
            for (int i = 0; i < 50; i++) {
                operations.callbacks().execute(() -> {
                    blocked.incrementAndGet();
                    try {
                        end.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
            }
            CompletableFuture<Void> other = CompletableFuture.runAsync(() -> {}, operations.callbacks());
            eventually("it runs while all the others block").until(() -> other.isDone() && blocked.get() == 50);
        } finally {
            end.countDown();
        }
    }
}
