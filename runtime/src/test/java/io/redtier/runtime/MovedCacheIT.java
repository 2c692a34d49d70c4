package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

@Timeout(300)
class MovedCacheIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @ParameterizedTest
    @ValueSource(strings = {"\"onlyCopy\": true", "\"onRedisFailure\": {\"mode\": \"Fail\"}"})
    void theOnlyCopyGetsItsWholeTtlAfterAMove(String setting) {
        String settings = "\"ttl\": \"24h\", " + setting;
        PolicyDocument before = Documents.cacheDocument(REDIS.server().address(), settings);
        PolicyDocument after = Documents.products(
                        before.clusters().get(Documents.CLUSTER),
                        before.caches().get("products").toBuilder()
                                .keyPrefix("moved:")
                                .build())
                .withGeneration(2);
        try (Redtier app = Instances.withProducts(REDIS.server(), settings);
                Jedis redis = REDIS.server().connect()) {
            Cache<String> sessions = app.cache("products", String.class);
            assertThat(sessions.put("first", "session")).isTrue();
            redis.set(
                    KeySchema.policyKey(Documents.WORKLOAD).getBytes(StandardCharsets.UTF_8),
                    PolicyDocuments.write(after));
            redis.publish(KeySchema.policyChannel(Documents.WORKLOAD), "2");
            eventually().until(() -> app.generation() == 2);

            assertThat(sessions.put("ann", "session")).isTrue();
            assertThat(sessions.putAll(Map.of("bob", "session"))).isTrue();

            assertThat(Duration.ofSeconds(redis.ttl("moved:products:{ann}"))).isGreaterThan(Duration.ofHours(23));
            assertThat(Duration.ofSeconds(redis.ttl("moved:products:{bob}"))).isGreaterThan(Duration.ofHours(23));
            assertThat(sessions.explain("ann").toString().contains("Redis holds the only copy"))
                    .isEqualTo(setting.contains("onlyCopy"));
        }
    }
}
