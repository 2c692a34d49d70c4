package io.redtier.compiler.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import org.junit.jupiter.api.Test;

class ConvertedClusterTest {

    @Test
    void workloadsUseTheSentinelsOnlyWhenTheStatusNamesThem() {
        RedisCluster cluster = Serialization.unmarshal("""
                metadata: {name: shop, namespace: shop}
                spec: {mode: Sentinel, replicas: 2}
                status: {endpoints: {primary: "shop.shop.svc:6379"}}
                """, RedisCluster.class);
        assertThat(ClusterFacts.of(cluster).entry().endpoints()).containsExactly("shop.shop.svc:6379");

        cluster.getStatus().getEndpoints().setSentinel("shop-sentinel.shop.svc:26379");
        assertThat(ClusterFacts.of(cluster).entry().endpoints()).containsExactly("shop-sentinel.shop.svc:26379");
    }
}
