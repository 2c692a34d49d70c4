package io.redtier.operator.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class NamespaceLimitsCacheMockTest {

    private static final RedisCluster IDLE = cluster(1, "Exporting");

    KubernetesClient client;

    private final ManualClock clock = new ManualClock(Instant.EPOCH);

    @Test
    void onlyAnIdleClusterGetsLimitsThatAreOlderThanThirtySeconds() {
        NamespaceLimitsCache cache = new NamespaceLimitsCache(client, clock);
        assertThat(cache.get(IDLE).quotas()).isEmpty();

        int known = 0;
        for (RedisCluster busy : List.of(cluster(2, "Exporting"), cluster(1, "PodRejected"))) {
            addQuota("team-" + known);
            clock.advance(Duration.ofSeconds(30));
            assertThat(cache.get(IDLE).quotas()).hasSize(known);
            known++;
            assertThat(cache.get(busy).quotas()).hasSize(known);
        }

        addQuota("late");
        clock.advance(Duration.ofMinutes(5));
        assertThat(cache.get(IDLE).quotas()).hasSize(3);
    }

    private void addQuota(String name) {
        ResourceQuota quota = Namespaces.quota(name, "spec: {hard: {pods: '9'}}");
        client.resourceQuotas().inNamespace("shop").resource(quota).create();
    }

    private static RedisCluster cluster(int generation, String exporter) {
        return Serialization.unmarshal("""
                metadata: {name: shop, namespace: shop, generation: %s}
                status:
                  observedGeneration: 1
                  conditions:
                    - {type: Ready, status: 'True'}
                    - {type: ConfigurationApplied, status: 'True'}
                    - {type: MetricsExported, reason: %s}
                """.formatted(generation, exporter), RedisCluster.class);
    }
}
