package io.redtier.operator.policy.watch;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.operator.policy.PolicyWorld;
import io.redtier.operator.policy.PolicyWorldExtension;
import io.redtier.operator.policy.watch.Informers.WatchedObjects;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** An object that exists is found, also while its informer stores a new version of it. */
@ExtendWith(PolicyWorldExtension.class)
@Timeout(120)
class ConcurrentReadsMockTest {

    private final KubernetesClient client;

    ConcurrentReadsMockTest(PolicyWorld world) {
        client = world.client();
    }

    @Test
    void anIndexKeepsAnObjectDuringItsUpdate() throws Exception {
        client.resource(map("indexed", "1")).create();
        Informers informers = new Informers(client, Duration.ofSeconds(60));
        WatchedObjects<ConfigMap> maps =
                informers.add(List.of(client.configMaps().inNamespace("default")), (_, _) -> {});
        CompletableFuture<Void> updating = new CompletableFuture<>();
        CompletableFuture<Void> resume = new CompletableFuture<>();
        maps.addIndexers(Map.of("name", map -> {
            if ("2".equals(map.getMetadata().getLabels().get("version"))) {
                updating.complete(null);
                resume.join();
            }
            return List.of(map.getMetadata().getName());
        }));
        informers.start();
        FutureTask<Long> found =
                new FutureTask<>(() -> maps.storedByIndex("name", "indexed").count());
        try {
            client.resource(map("indexed", "2")).update();
            updating.get();
            Thread reader = Thread.ofPlatform().start(found);
            eventually("the reader has ended or waits for the update")
                    .until(() -> found.isDone() || reader.getState() == Thread.State.BLOCKED);
        } finally {
            resume.complete(null);
            informers.stop();
        }

        assertThat(found.get()).isOne();
    }

    @Test
    void aWrittenObjectIsFoundIfAnotherReaderGetsItFromTheInformerMeanwhile() {
        AtomicReference<Supplier<ConfigMap>> informer = new AtomicReference<>(() -> null);
        ReadAfterWriteCache<ConfigMap> cache =
                new ReadAfterWriteCache<>(client, (_, _) -> informer.get().get());
        ConfigMap written = cache.apply(map("written", "1"));
        informer.set(() -> {
            informer.set(() -> written);
            assertThat(cache.get("default", "written")).isEqualTo(written);
            return null;
        });

        assertThat(cache.get("default", "written")).isEqualTo(written);
    }

    private static ConfigMap map(String name, String version) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .addToLabels("version", version)
                .endMetadata()
                .build();
    }
}
