package io.redtier.runtime;

import static org.awaitility.Awaitility.await;

import io.redtier.runtime.document.KeySchema;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** Redis evicts both keys of a cache's generation. */
@Timeout(180)
class PurgeEvictionIT {
    private static final String GENERATION = KeySchema.generationKey("catalog:", "products");

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @Test
    void anInstanceThatRestoresAnOlderGenerationDoesNotUndoAPurge() {
        try (Redtier one = Instances.withProducts(REDIS.server(), "\"ttl\": \"1h\"");
                Redtier other = Instances.withProducts(REDIS.server(), "\"ttl\": \"1h\"");
                Jedis redis = REDIS.server().connect()) {
            Cache<String> purging = one.cache("products", String.class);
            Cache<String> behind = other.cache("products", String.class);
            behind.invalidateAll();
            behind.put("42", "old");
            purging.invalidateAll();
            redis.del(GENERATION, KeySchema.generationCopyKey("catalog:", "products"));
            await().until(() -> behind.get("none", key -> null).value() == null && redis.exists(GENERATION));

            purging.get("none", key -> null);
            await().until(() -> behind.get("42", key -> "new").value().equals("new"));
        }
    }
}
