package io.redtier.compiler.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.MemoryReserve;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.runtime.document.ClusterEntry;
import org.junit.jupiter.api.Test;

class MemoryReserveTest {
    private static final String OBJECT = "metadata: {name: shop, namespace: shop}\nspec: ";

    @Test
    void documentsOmitTheDefaultAndSoKeepTheirRevision() {
        ClusterEntry entry = ClusterFacts.of(Serialization.unmarshal(OBJECT + "{memory: {}}", RedisCluster.class))
                .entry();
        assertThat(Serialization.asJson(entry)).doesNotContain("eservePercent");
        assertThat(entry.effectiveReservePercent()).isEqualTo(MemoryReserve.DEFAULT_PERCENT);
    }

    @Test
    void evictionNamesTheReserveSoThatPutsObeyIt() {
        assertThat(reserveOf("{evictCachedValues: true}")).isEqualTo(MemoryReserve.DEFAULT_PERCENT);
        assertThat(reserveOf("{evictCachedValues: true, reservePercent: 0}")).isZero();
        assertThat(reserveOf("{evictCachedValues: false}")).isNull();
    }

    private static Integer reserveOf(String memory) {
        return ClusterFacts.of(Serialization.unmarshal(OBJECT + "{memory: " + memory + "}", RedisCluster.class))
                .entry()
                .reservePercent();
    }

    @Test
    void theOwnerOfEitherKindOfRedisSetsTheReserve() {
        RedisCluster cluster = Serialization.unmarshal(OBJECT + "{memory: {reservePercent: 0}}", RedisCluster.class);
        ExternalRedis external = Serialization.unmarshal(
                OBJECT + "{endpoints: [{host: redis}], memory: {reservePercent: 25}}", ExternalRedis.class);
        assertThat(ClusterFacts.of(cluster).entry().effectiveReservePercent()).isZero();
        assertThat(ClusterFacts.of(external).entry().effectiveReservePercent()).isEqualTo(25);
    }
}
