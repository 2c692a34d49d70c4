package io.redtier.operator.policy;

import static io.redtier.testredis.Waits.throughout;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.acl.UserSecret;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The objects of a workload's policy are restored one after the other, in Velero's order and without owners. */
@ExtendWith(PolicyWorldExtension.class)
class RestoredPolicyMockTest {

    private static final String NAMESPACE = "restored";

    private final PolicyWorld world;
    private final KubernetesClient client;

    RestoredPolicyMockTest(PolicyWorld world) {
        this.world = world;
        this.client = world.client();
    }

    @Test
    void theWorkloadKeepsItsPasswordAndItsSigningKey() {
        world.objects().shop(NAMESPACE);
        applyPolicy();
        world.published(NAMESPACE);
        Resource<Secret> current =
                client.secrets().inNamespace(NAMESPACE).withName("deployment-catalog-redtier-binding");
        Secret binding = current.get();
        Secret user = client.secrets()
                .inNamespace(NAMESPACE)
                .withName(UserSecret.name("redis", new Workload(NAMESPACE, "Deployment", "catalog")))
                .get();
        ConfigMap document = world.configMap(NAMESPACE);
        world.restartOperator(() -> {
            client.resources(CachePolicy.class).inNamespace(NAMESPACE).delete();
            client.resources(RedisCluster.class).inNamespace(NAMESPACE).delete();
            List.of(binding, user, document)
                    .forEach(object -> client.resource(object).delete());
        });

        Secret withOutdatedEntry = Serialization.clone(binding);
        withOutdatedEntry.getData().put("outdated", "eA==");
        restore(withOutdatedEntry);
        throughout(Duration.ofMillis(1500), () -> world.bindingChecks(NAMESPACE), () -> assertThat(current.get())
                .isNotNull());
        restore(user);
        restore(document);
        applyPolicy();
        world.condition(NAMESPACE, "data", "Accepted", "ClusterNotFound");
        world.objects().redisClusterWithoutSecret(NAMESPACE, "redis", "noeviction", "");
        world.condition(NAMESPACE, "data", "Accepted", "Accepted");

        world.eventually("the binding is as before", () -> {
            assertThat(current.get().getData()).isEqualTo(binding.getData());
            assertThat(current.get().getMetadata().getOwnerReferences())
                    .anyMatch(owner -> owner.getName().equals("data"));
        });
    }

    private void applyPolicy() {
        world.objects().cachePolicy(NAMESPACE, "data", "{name: redis}", "catalog:", "caches: {products: {ttl: 1m}}");
    }

    private void restore(HasMetadata original) {
        HasMetadata object = Serialization.clone(original);
        object.setMetadata(new ObjectMetaBuilder()
                .withNamespace(NAMESPACE)
                .withName(original.getMetadata().getName())
                .withLabels(original.getMetadata().getLabels())
                .withAnnotations(original.getMetadata().getAnnotations())
                .build());
        client.resource(object).create();
    }
}
