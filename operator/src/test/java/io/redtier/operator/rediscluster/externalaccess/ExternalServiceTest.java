package io.redtier.operator.rediscluster.externalaccess;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.ExternalAccessSpec;
import io.redtier.crds.rediscluster.ExternalAccessType;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExternalServiceTest {

    @ParameterizedTest
    @CsvSource({
        "203.0.113.7/24, 203.0.113.0/24",
        "203.0.113.255/27, 203.0.113.224/27",
        "203.0.113.7/32, 203.0.113.7/32",
        "203.0.113.7/0, 0.0.0.0/0",
        "010.001.0.0/16, 10.1.0.0/16",
        "10.0.0.1/8 10.0.0.2/8 10.0.0.0/9, 10.0.0.0/8 10.0.0.0/9",
        "2001:DB8:0:ffff::1/52, 2001:db8:0:f000::/52",
        "fd00::/8, fd00::/8",
        "fd00::1/128, fd00::1/128",
        "fd00::1/0, ::/0",
        "10.0.0.1/33, 10.0.0.1/33"
    })
    void sourceRangesHaveNoHostBitsAndTheSpecIsUnchanged(String given, String passed) {
        RedisCluster cluster = Specs.sentinel();
        ExternalAccessSpec access = new ExternalAccessSpec();
        access.setType(ExternalAccessType.LoadBalancer);
        access.setSourceRanges(List.of(given.split(" ")));
        cluster.getSpec().setExternalAccess(access);

        assertThat(ExternalService.desired(cluster, 2).getSpec().getLoadBalancerSourceRanges())
                .containsExactly(passed.split(" "));
        assertThat(access.getSourceRanges()).containsExactly(given.split(" "));
    }
}
