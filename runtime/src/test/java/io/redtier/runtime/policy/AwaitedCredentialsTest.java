package io.redtier.runtime.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.Documents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A document that names a new Redis before the kubelet has mounted the credentials. */
class AwaitedCredentialsTest {
    @TempDir
    Path binding;

    private PolicyStore store;

    @BeforeEach
    void start() throws IOException {
        Files.writeString(binding.resolve("shop.old.provider"), "redtier");
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        store = new PolicyStore(
                new ConnectionSettings(binding, Duration.ofMillis(500), 2, true),
                meters,
                "test",
                new RecentCounts(meters, System::nanoTime));
        store.offer("the test", on("shop.old.", 1));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aDocumentTakesEffectOnlyWithItsCredentials() throws IOException {
        store.offer("the test", on("shop.new.", 3));
        store.offer("a late source", on("shop.new.", 2));
        assertThat(store.health().generation()).isEqualTo(1);
        assertThat(store.lastError()).isEmpty();

        Files.writeString(binding.resolve("shop.new.provider"), "redtier");

        // After three minutes, the document takes effect without its credentials.
        await().atMost(Duration.ofSeconds(30)).until(() -> store.health().generation() == 3);
    }

    @Test
    void aRevertedChangeDoesNotWait() {
        store.offer("the test", on("shop.new.", 2));
        store.offer("the test", on("shop.old.", 3));

        assertThat(store.health().generation()).isEqualTo(3);
    }

    @Test
    void nothingIsAwaitedInABindingThatTheOperatorDoesNotWrite() throws IOException {
        Files.delete(binding.resolve("shop.old.provider"));

        store.offer("the test", on("shop.new.", 2));

        assertThat(store.health().generation()).isEqualTo(2);
    }

    @Test
    void theWaitIsBounded() throws InterruptedException {
        CountDownLatch activated = new CountDownLatch(1);
        try (AwaitedCredentials credentials = new AwaitedCredentials(binding, Duration.ofMillis(200))) {
            credentials.whenMounted(on("shop.old.", 1), on("shop.new.", 2), activated::countDown);

            assertThat(activated.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    private static PolicyDocument on(String bindingPath, long generation) {
        return Documents.document(new ClusterEntry(
                        ClusterEntry.Mode.Standalone, List.of("127.0.0.1:1"), null, false, bindingPath))
                .withGeneration(generation);
    }
}
