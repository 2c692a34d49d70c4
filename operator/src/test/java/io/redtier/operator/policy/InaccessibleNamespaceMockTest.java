package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.UserSecret;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.testredis.NeedsLinux;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The objects of a watched namespace that is inaccessible do not count as deleted. */
@NeedsLinux(programs = "redis-server")
class InaccessibleNamespaceMockTest {

    private static final String PRODUCTS = "caches: {products: {ttl: 1h}}";
    private static final List<String> ALL = List.of("shop", "hidden", "guest", "taker");

    @Test
    void usersKeyPrefixesAndDocumentsStay(@TempDir Path directory) {
        try (PolicyWorld world = new PolicyWorld(directory)) {
            PolicyObjects objects = world.objects();
            for (String namespace : ALL) {
                objects.namespace(namespace, "");
                objects.deployment(namespace, "catalog");
            }
            objects.redisCluster("shop", "redis", "noeviction", "from: All");
            objects.redisCluster("hidden", "redis", "noeviction", "from: All");
            objects.cachePolicy("hidden", "catalog", "{name: redis, namespace: shop}", "mine:", PRODUCTS);
            objects.cachePolicy("guest", "catalog", "{name: redis, namespace: hidden}", "guest:", PRODUCTS);
            world.published("hidden");
            PolicyDocument guest = world.published("guest");
            Map<String, String> credentials = binding(world, "guest");

            world.restartOperator(ALL, List.of("shop", "guest", "taker"));
            objects.cachePolicy("taker", "catalog", "{name: redis, namespace: shop}", "mine:", PRODUCTS);

            assertThat(world.condition("taker", "catalog", "Accepted", "Conflicted"))
                    .contains("overlaps a prefix of another namespace");
            assertThat(world.condition("guest", "catalog", "Enforced", "ClusterNotReady"))
                    .contains("its namespace does not exist, or the operator may not watch it");
            assertThat(world.document("guest")).isEqualTo(guest);
            assertThat(binding(world, "guest")).isEqualTo(credentials);
            assertThat(users(world, "shop")).containsExactly("redtier-app.hidden.deployment.catalog");
            assertThat(users(world, "hidden")).containsExactly("redtier-app.guest.deployment.catalog");

            world.restartOperator(ALL, ALL);
            world.condition("guest", "catalog", "Accepted", "Accepted");
            assertThat(binding(world, "guest")).isEqualTo(credentials);

            List<String> remaining = List.of("shop", "guest", "taker");
            world.restartOperator(remaining, remaining);
            world.condition("taker", "catalog", "Accepted", "Accepted");

            new RouteObjects(world, "guest").ingress("a", "a.example");
            RouteObjects shop = new RouteObjects(world, "shop");
            shop.policy("edge", RouteObjects.ingressRef("a"), "10.0.0.0/24");
            assertThat(shop.condition("edge", "Accepted", "TargetNotFound"))
                    .as("the Ingress of another watched namespace")
                    .contains("does not exist in namespace shop");
            shop.ingress("a", "a.example");
            shop.condition("edge", "ServiceReady", "NoReadyPods");
        }
    }

    private static Map<String, String> binding(PolicyWorld world, String namespace) {
        return world.client()
                .secrets()
                .inNamespace(namespace)
                .withName("deployment-catalog-redtier-binding")
                .get()
                .getData();
    }

    private static List<String> users(PolicyWorld world, String namespace) {
        return world.client().secrets().inNamespace(namespace).list().getItems().stream()
                .flatMap(secret -> UserSecret.read(secret).stream())
                .map(AclUser::name)
                .toList();
    }
}
