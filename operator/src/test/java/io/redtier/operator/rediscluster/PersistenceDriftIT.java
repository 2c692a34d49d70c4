package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** An administrator turns persistence off with CONFIG SET. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class PersistenceDriftIT {

    EmbeddedCluster kubernetes;

    @ParameterizedTest
    @CsvSource({"AppendOnly, appendonly, no, AppendOnlyDisabled", "Snapshot, save, '', ConfigurationSet"})
    void theOperatorReportsAndRestoresTheDirective(String mode, String directive, String off, String event) {
        String spec = """
                mode: Standalone
                version: "7.0"
                memory: {maxMemory: 64Mi}
                persistence: {mode: %s, size: 1Gi}
                """.formatted(mode);
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "drift-" + mode.toLowerCase(Locale.ROOT), spec)) {
            shop.awaitHealthy();
            try (Jedis redis = shop.connectTo(shop.status().getNodes().get(0))) {
                Map<String, String> specified = redis.configGet(directive);

                redis.configSet(directive, off);

                eventually("the directive is restored").until(() -> redis.configGet(directive), specified::equals);
            }
            shop.awaitEvents(event);
            shop.awaitHealthy();
        }
    }
}
