package io.redtier.operator.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SharedExecutorTest {

    @Test
    void blockedTasksDelayOnlyTheirTenantAndAreNotLost() throws Exception {
        SharedExecutor executor = new SharedExecutor("test", 4);
        CompletableFuture<String> server = new CompletableFuture<>();
        CountDownLatch done = new CountDownLatch(50);
        try {
            for (int i = 0; i < 50; i++) {
                executor.of("slow").execute(() -> {
                    server.join();
                    done.countDown();
                });
            }
            assertThat(executor.submit("other", "kind", () -> "served").get()).isEqualTo("served");
        } finally {
            server.complete("");
        }
        done.await();
        executor.pool().shutdown();
    }
}
