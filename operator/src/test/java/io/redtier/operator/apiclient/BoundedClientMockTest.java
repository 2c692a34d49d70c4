package io.redtier.operator.apiclient;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.informers.cache.Store;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.testredis.NeedsLinux;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsLinux
class BoundedClientMockTest {

    private static final String LARGE = "x".repeat(700_000);
    private static final List<String> REQUESTS = new CopyOnWriteArrayList<>();

    private static EmbeddedCluster cluster;
    private static KubernetesClient client;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = EmbeddedCluster.builder()
                .directory(directory)
                .plainClient()
                .nodes(false)
                .controllers(false)
                .start();
        Config config = cluster.client().getConfiguration();
        client = new BoundedClient(
                new VertxHttpClientFactory().newBuilder(config).addOrReplaceInterceptor("record", new Interceptor() {
                    @Override
                    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                        REQUESTS.add(request.uri().toString());
                    }
                }),
                config,
                new TolerantSerialization(new ObjectMapper(), true),
                2 << 20);
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName("crowd")
                        .endMetadata()
                        .build())
                .create();
        for (int i = 0; i < 6; i++) {
            client.resource(map("crowd", "large-" + i, LARGE)).create();
        }
        client.resource(map("default", "small", "value")).create();
    }

    @AfterAll
    static void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void anInformerListsOnlyTheMetadataOfLargeObjectsAndKeepsThoseThatAreRead() {
        try (var informer = client.resources(ConfigMap.class)
                .inAnyNamespace()
                .withLabelSelector("test")
                .runnableInformer(0)
                .run()) {
            Store<ConfigMap> store = informer.getStore();
            assertThat(store.list()).hasSize(7).allMatch(Placeholder::is);
            assertThat(Placeholder.resolve(store.getByKey("default/small"), client)
                            .getData())
                    .containsEntry("key", "value");
            assertThat(Placeholder.is(client.getKubernetesSerialization().clone(store.getByKey("crowd/large-0"))))
                    .isTrue();

            assertThat(Placeholder.resolve(store.getByKey("crowd/large-0"), client)
                            .getData()
                            .get("key"))
                    .hasSameSizeAs(LARGE);
            cluster.client()
                    .resource(map("crowd", "large-0", LARGE + "changed"))
                    .update();
            eventually()
                    .until(
                            () -> Placeholder.resolve(store.getByKey("crowd/large-0"), client)
                                    .getData()
                                    .get("key"),
                            seen -> seen.endsWith("changed"));

            assertThat(REQUESTS)
                    .filteredOn(request -> request.endsWith("/large-0"))
                    .hasSize(1);
        }
    }

    @Test
    void aPageOfLargeObjectsIsRequestedAgainWithFewerOfThem() {
        var page = client.configMaps()
                .inNamespace("crowd")
                .list(new ListOptionsBuilder().withLimit(20L).build());

        assertThat(page.getItems()).hasSize(2);
        assertThat(page.getMetadata().getContinue()).isNotEmpty();
    }

    @Test
    void anOversizedListFailsWithARemedyAndReleasesItsBudget() {
        assertThatThrownBy(() -> client.configMaps().inNamespace("crowd").list())
                .hasMessageContaining("the configmaps of namespace crowd exceed the 2 MiB");

        eventually().ignoreExceptions().untilAsserted(() -> assertThat(client.configMaps()
                        .inNamespace("crowd")
                        .withField("metadata.name", "large-1")
                        .list()
                        .getItems())
                .hasSize(1));
    }

    @Test
    void aPlaceholderHasShortMetadataAndResolvesToNullAfterADeletion() {
        ConfigMap map = map("crowd", "deleted", LARGE);
        map.getMetadata().setAnnotations(Map.of("large", LARGE, "redtier.io/small", "kept"));
        BoundedStore<ConfigMap> store = new BoundedStore<>(client.getKubernetesSerialization(), same -> same);

        store.put("key", map);

        assertThat(store.get("key").getMetadata().getAnnotations()).containsOnlyKeys("redtier.io/small");
        assertThat(Placeholder.resolve(store.get("key"), client)).isNull();
    }

    private static ConfigMap map(String namespace, String name, String value) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .addToLabels("test", "true")
                .endMetadata()
                .addToData("key", value)
                .build();
    }
}
