package io.redtier.operator.policy.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvictionRulesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | memory: {evictCachedValues: true}                              | {}
            false | memory: {}                                                     | {}
            false | memory: {evictCachedValues: true}, paused: true                | {}
            false | memory: {evictCachedValues: true}, source: {externalRedis: a}  | {}
            false | memory: {evictCachedValues: true}                              | {source: {externalRedis: a}}
            true  | memory: {evictCachedValues: true}, source: {externalRedis: a}  | {source: {phase: Promoted}}
            """)
    void evictsOnlyOnRequestAndNeverWhilePausedOrFollowing(boolean evicts, String spec, String status) {
        RedisCluster cluster = Serialization.unmarshal(
                "metadata: {namespace: shop, name: redis}\nspec: {mode: Standalone, " + spec + "}\nstatus: " + status,
                RedisCluster.class);

        assertThat(EvictionRules.evicts(cluster)).isEqualTo(evicts);
    }
}
