package io.redtier.runtime.policy;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.document;
import static io.redtier.runtime.testing.Documents.standalone;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.Features;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PolicyStoreTest {
    private static final byte[] DAMAGED = "{\"schemaVersion\": 1".getBytes(StandardCharsets.UTF_8);
    private static final PolicyDocument DOCUMENT = document(standalone("127.0.0.1:1"));

    private final PolicyStore store = new PolicyStore(
            new ConnectionSettings(Path.of("none"), Duration.ofMillis(500), 2, true),
            new SimpleMeterRegistry(),
            "catalog-0",
            new RecentCounts(new SimpleMeterRegistry(), System::nanoTime));

    @BeforeEach
    void load() {
        store.offer("the test", DOCUMENT);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aDamagedDocumentIsReportedUntilAGoodOneComes() {
        store.offer("the test", DAMAGED);
        assertThat(store.lastError()).get().asString().startsWith("the test: ");
        store.offer("the test", DOCUMENT);
        assertThat(store.lastError()).isEmpty();
    }

    @Test
    void reportsWhatIsInForceAndWhyTheNextDocumentIsNot() {
        assertThat(store.report(Set.of()))
                .usingRecursiveComparison()
                // It depends on whether the first attempt to connect has failed yet.
                .ignoringFields("unusableNodes")
                .isEqualTo(new InstanceReport(
                        "catalog-0",
                        1,
                        DOCUMENT.revision(),
                        null,
                        Map.of(),
                        Map.of(),
                        Set.of(),
                        List.of(),
                        Map.of(),
                        null,
                        Features.SUPPORTED,
                        Map.of(),
                        List.of(),
                        List.of()));
        store.offer("the test", DAMAGED);
        InstanceReport report = store.report(Set.of());
        assertThat(report.generation()).isEqualTo(1);
        assertThat(report.error()).startsWith("the test: ");
        assertThat(InstanceReport.read(report.write())).contains(report);
    }

    @Test
    void reportsWhoseClientsCountAsOne() {
        store.reportUntrustedProxies(() -> List.of("10.0.0.1"));
        assertThat(InstanceReport.read(store.report(Set.of()).write())
                        .orElseThrow()
                        .untrustedProxies())
                .containsExactly("10.0.0.1");
        assertThat(InstanceReport.read("{\"instance\":\"a\",\"generation\":1,\"revision\":\"r\"}")
                        .orElseThrow()
                        .untrustedProxies())
                .as("an earlier version of the library")
                .isEmpty();
    }

    @Test
    void aClusterThatWasLeftIsNotListenedTo() {
        PolicyFeed left = new PolicyFeed(CLUSTER, store.current().redis(CLUSTER), store, "me", List.of());
        store.offer(left, DAMAGED);
        assertThat(store.lastError()).isEmpty();
        store.offer(left, PolicyDocuments.write(DOCUMENT.withGeneration(7)));
        assertThat(store.current().document().generation()).isEqualTo(1);
    }

    @Test
    void instancesAreToldWhileAPolicyChanges() throws Exception {
        synchronized (store) {
            assertThat(CompletableFuture.supplyAsync(
                                    () -> store.instances(CLUSTER),
                                    Thread.ofPlatform().daemon()::start)
                            .get(30, TimeUnit.SECONDS))
                    .isEqualTo(1);
        }
    }
}
