package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.policy.CachePolicy;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;

/** Policies with the cache names of existing applications. */
@ExtendWith(PolicyWorldExtension.class)
class CacheNamesMockTest {

    private static final String NAMESPACE = "names";

    @Test
    void theStatusListsUndeclaredCachesUntilAPolicyDeclaresThem(PolicyWorld world) {
        world.objects().shop(NAMESPACE);
        world.objects()
                .cachePolicy(
                        NAMESPACE,
                        "catalog",
                        "{name: redis}",
                        "names:",
                        "caches: {userProfiles: {ttl: 1h}, com.example.User_roles: {ttl: 1h}}");
        PolicyDocument document = world.published(NAMESPACE);
        String many = IntStream.range(10, 50).mapToObj(i -> "\"z" + i + "\"").collect(Collectors.joining(","));
        try (Jedis redis = world.redis().connect()) {
            redis.hset(KeySchema.reportsKey(document.workload()), "one", """
                    {"instance": "one", "revision": "", "undeclaredCaches": [%s, "userprofiles", "userProfiles", "not valid"]}
                    """.formatted(many));
        }
        world.eventually(
                "the caches are listed",
                () -> assertThat(undeclared(world)).hasSize(20).startsWith("userprofiles", "z10"));

        world.objects()
                .cachePolicy(NAMESPACE, "other", "{name: redis}", "others:", "caches: {userprofiles: {ttl: 5m}}");

        world.eventually("the declared cache is not listed", () -> assertThat(undeclared(world))
                .startsWith("z10"));
        assertThat(world.published(NAMESPACE, document.generation() + 1).caches())
                .containsOnlyKeys("userProfiles", "userprofiles", "com.example.User_roles");
    }

    private static List<String> undeclared(PolicyWorld world) {
        CachePolicy policy = world.client()
                .resources(CachePolicy.class)
                .inNamespace(NAMESPACE)
                .withName("catalog")
                .get();
        return policy.getStatus() == null ? null : policy.getStatus().getUndeclaredCaches();
    }
}
