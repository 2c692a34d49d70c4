package io.redtier.operator.policy.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.redtier.runtime.document.Workload;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An API server takes connections and says nothing. */
class SelectedPodsReleaseTest {

    private static final Workload BOOKS = new Workload("shop", "Rollout", "books");
    private static final LabelSelector SELECTOR =
            new LabelSelectorBuilder().addToMatchLabels("app", "books").build();

    private final AtomicBoolean needed = new AtomicBoolean(true);
    private ServerSocket silent;
    private KubernetesClient client;
    private SelectedPods pods;

    @BeforeEach
    void start() throws IOException {
        silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder()
                        .withMasterUrl("http://127.0.0.1:" + silent.getLocalPort())
                        .build())
                .build();
        pods = new SelectedPods(client, workload -> {}, (workload, selector) -> needed.get());
    }

    @AfterEach
    void stop() throws IOException {
        pods.stop();
        client.close();
        silent.close();
    }

    @Test
    void whoWaitsForAnAnswerHoldsNobodyWhoReleasesTheSelector() throws IOException {
        CompletableFuture<Boolean> asked = CompletableFuture.supplyAsync(
                () -> pods.any(BOOKS, SELECTOR), Thread.ofPlatform().daemon()::start);
        try (Socket request = silent.accept()) {
            assertThat(request.getInputStream().read()).isEqualTo('G');
            assertThat(asked).isNotDone();
            needed.set(false);

            pods.release(BOOKS, SELECTOR);

            // Less than anybody waits for an answer.
            await("the question is dropped with the selector")
                    .atMost(Duration.ofSeconds(8))
                    .until(asked::isDone);
            assertThat(asked.join()).isFalse();
            assertThat(pods.isIdle()).isTrue();
        }
    }

    @Test
    void whoAsksForAPolicyThatIsGoneLeavesNothingBehind() {
        needed.set(false);

        assertThat(pods.any(BOOKS, SELECTOR)).isFalse();
        assertThat(pods.isIdle()).isTrue();
    }
}
