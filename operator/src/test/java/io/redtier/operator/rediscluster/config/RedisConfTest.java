package io.redtier.operator.rediscluster.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisConfTest {

    /** The pod has a limit of 100 MB, and has got a successor with more that waits for its turn. */
    @ParameterizedTest
    @CsvSource({
        "90M, 80000000, ", // as all others
        "200M, 80000000, 80000000",
        "200M, 200000000, 75000000", // it was started anew meanwhile, by the files of its successor
        "200M, , 75000000"
    })
    void nobodyMayUseMoreThanItsOwnLimit(String wanted, String present, String own) {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().getMemory().setMaxMemory(new Quantity(wanted));
        Pod pod = Serialization.unmarshal("""
                metadata: {name: shop-0}
                spec: {containers: [{name: redis, resources: {limits: {memory: 100M}}}]}
                """, Pod.class);

        assertThat(RedisConf.byPod(
                                cluster,
                                new MaxMemory(cluster, Optional.empty()),
                                List.of(pod),
                                Set.of(),
                                name -> Optional.ofNullable(present).map(bytes -> Map.of("maxmemory", bytes)))
                        .get("shop-0")
                        .get("maxmemory"))
                .isEqualTo(own);
    }
}
