package io.redtier.operator.rediscluster.model;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.devcluster.apiserver.ApiServer;
import io.redtier.devcluster.apiserver.ApiServerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnedUpdateMockTest {

    private static ApiServer server;
    private static KubernetesClient client;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        server = ApiServer.start(ApiServerConfig.in(directory));
        client = server.client();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void doesNotRestoreTheOwnerOfAnObjectThatWasOrphanedMeanwhile() {
        ConfigMap owner = client.resource(map("deleted-owner", "")).create();
        ConfigMap observed = client.resource(owned(owner, "before")).serverSideApply();
        client.resource(owner).withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
        eventually().until(() -> client.resource(owner).get() == null);

        ConfigMap orphan = update(observed, owned(owner, "after"));
        update(orphan, owned(owner, "after"));

        ConfigMap stored = client.resource(observed).get();
        assertThat(stored).isNotNull();
        assertThat(stored.getMetadata().getOwnerReferences()).isEmpty();
    }

    @Test
    void updatesAnObjectThatHasChangedButKeptItsOwner() {
        ConfigMap owner = client.resource(map("owner", "")).create();
        ConfigMap observed = client.resource(owned(owner, "before")).serverSideApply();
        client.resource(owned(owner, "meanwhile")).serverSideApply();

        update(observed, owned(owner, "after"));

        assertThat(client.resource(observed).get().getData()).containsEntry("value", "after");
    }

    private static ConfigMap update(ConfigMap observed, ConfigMap desired) {
        return OwnedUpdate.apply(observed, desired, client, actual -> client.resource(desired)
                .forceConflicts()
                .serverSideApply());
    }

    private static ConfigMap owned(ConfigMap owner, String value) {
        ConfigMap map = map(owner.getMetadata().getName() + "-dependent", value);
        map.addOwnerReference(owner);
        return map;
    }

    private static ConfigMap map(String name, String value) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace("default")
                .endMetadata()
                .withData(Map.of("value", value))
                .build();
    }
}
