package io.redtier.operator.policy.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.rules.PolicyReader;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.policy.Settings;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.contract.TagCalls;
import io.redtier.runtime.contract.TagNames;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.testredis.RedisProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Purges on a Redis that has reached maxmemory and may not evict. */
class FullRedisPurgeIT {

    private static final String PASSWORD = "secret";
    private static final String GENERATION = KeySchema.generationKey("shop:", "products");
    private static final Map<String, CacheEntry> CACHES = PolicyReader.read(
                    Serialization.unmarshal("""
                    metadata: {namespace: shop, name: catalog, uid: u}
                    spec:
                      clusterRef: {name: shop}
                      targetRefs: [{kind: Deployment, name: catalog}]
                      keyPrefix: "shop:"
                      caches:
                        products: {ttl: 1m, tags: {enabled: true}}
                    """, CachePolicy.class))
            .part()
            .caches();

    @TempDir
    Path directory;

    @Test
    void cachesAndTagsArePurged() {
        RedisDocuments documents = new RedisDocuments(
                Settings.with(Map.of("redtier.redis.connect-timeout", "20s", "redtier.redis.read-timeout", "20s"))
                        .operator());
        try (RedisProcess redis = RedisProcess.withPassword(directory, PASSWORD);
                Jedis jedis = redis.connect()) {
            ClusterEndpoint endpoint = new ClusterEndpoint(List.of(redis.host()), List.of(), PASSWORD, Transport.PLAIN);
            documents.invalidateTags(endpoint, CACHES, TagNames.hashes(List.of("earlier")));
            String log = TagCalls.read("shop:", new TagCalls.Position(0, ""), 0)
                    .keys()
                    .get(0);
            long members = jedis.zcard(log);
            long before = Long.parseLong(jedis.get(GENERATION));
            jedis.configSet(Map.of("maxmemory-policy", "noeviction", "maxmemory", "1"));
            assertThatThrownBy(() -> jedis.set("key", "value")).hasMessageStartingWith("OOM");

            documents.startGeneration(endpoint, "shop:", "products", Duration.ofMinutes(1));
            long purged = Long.parseLong(jedis.get(GENERATION));
            documents.invalidateTags(endpoint, CACHES, TagNames.hashes(List.of("lamps")));

            assertThat(purged).isGreaterThan(before);
            assertThat(Long.parseLong(jedis.get(GENERATION))).isGreaterThan(purged);
            assertThat(jedis.zcard(log)).isEqualTo(members + 1);
        }
    }
}
