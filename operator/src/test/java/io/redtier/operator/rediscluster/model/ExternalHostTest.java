package io.redtier.operator.rediscluster.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.redtier.crds.rediscluster.EndpointsStatus;
import io.redtier.crds.rediscluster.ExternalAccessType;
import io.redtier.crds.rediscluster.IpFamily;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExternalHostTest {

    private static final Service PENDING = new ServiceBuilder()
            .withNewMetadata()
            .withName("shop-external")
            .endMetadata()
            .build();
    private static final Pod POD = new PodBuilder()
            .withNewMetadata()
            .withName("shop-0")
            .endMetadata()
            .withNewStatus()
            .withHostIP("192.0.2.1")
            .endStatus()
            .build();

    private final RedisCluster cluster = Specs.external();

    @Test
    void theAddressOfTheLoadBalancerStaysWhileTheServiceIsMadeAnew() {
        cluster.getSpec().getExternalAccess().setType(ExternalAccessType.LoadBalancer);
        reachedAt("redis.example.com:6379");

        assertThat(ExternalHost.of(cluster, ReconciliationContext.with(cluster, PENDING, POD)))
                .hasValue("redis.example.com");
    }

    @Test
    void theAddressOfANodeIsNotTakenForThatOfALoadBalancer() {
        cluster.getSpec().getExternalAccess().setType(ExternalAccessType.LoadBalancer);
        reachedAt("192.0.2.1:31000");

        assertThat(ExternalHost.of(cluster, ReconciliationContext.with(cluster, PENDING, POD)))
                .isEmpty();
    }

    @Test
    void theAddressOfALoadBalancerIsNotTakenForThatOfANode() {
        reachedAt("203.0.113.7:6379");

        assertThat(ExternalHost.of(cluster, ReconciliationContext.with(cluster, PENDING, POD)))
                .hasValue("192.0.2.1");
    }

    @Test
    void aNodePortServiceOfTheSecondIpFamilyUsesThatAddressOfTheNode() {
        cluster.getSpec().getExternalAccess().setIpFamilies(List.of(IpFamily.IPv6));
        reachedAt("192.0.2.1:31000");
        Pod dualStack = new PodBuilder(POD)
                .editStatus()
                .addNewHostIP("192.0.2.1")
                .addNewHostIP("2001:db8::1")
                .endStatus()
                .build();

        assertThat(ExternalHost.of(cluster, ReconciliationContext.with(cluster, PENDING, dualStack)))
                .hasValue("2001:db8::1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[2001:db8::7]:6379", "2001:db8::7:6379"})
    void readsAnIpv6AddressFromTheStatusOfAnyVersion(String endpoint) {
        cluster.getSpec().getExternalAccess().setType(ExternalAccessType.LoadBalancer);
        reachedAt(endpoint);

        assertThat(ExternalHost.of(cluster, ReconciliationContext.with(cluster, PENDING, POD)))
                .hasValue("2001:db8::7");
    }

    private void reachedAt(String endpoint) {
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setEndpoints(new EndpointsStatus());
        cluster.getStatus().getEndpoints().setExternal(endpoint);
    }
}
