package io.redtier.operator.rediscluster.model;

import static io.redtier.operator.rediscluster.model.AnnouncedHostnames.ENDPOINT_TYPE;
import static io.redtier.operator.rediscluster.model.AnnouncedHostnames.HOSTNAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.ClusterModeSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AnnouncedHostnamesTest {

    private static final String NAME = "shop-0.shop-nodes.shop.svc";

    @Test
    void prefersHostNamesOnlyAfterAllAreKnown() {
        assertThat(next(true, "ip", false)).isEqualTo(Map.of(HOSTNAME, NAME));
        assertThat(next(true, "ip", true)).isEqualTo(Map.of(HOSTNAME, NAME, ENDPOINT_TYPE, "hostname"));
    }

    @Test
    void keepsTheHostNameWhileAPeerPrefersIt() {
        assertThat(next(false, "hostname", true)).isEqualTo(Map.of(ENDPOINT_TYPE, "ip"));
        assertThat(next(false, "ip", true)).isEqualTo(Map.of(ENDPOINT_TYPE, "ip", HOSTNAME, ""));
    }

    private static Map<String, String> next(boolean on, String typeOfPeer, boolean knowsAll) {
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().setCluster(new ClusterModeSpec());
        cluster.getSpec().getCluster().setAnnounceHostnames(on);
        Map<String, Map<String, String>> observed = Map.of(
                "shop-0", Map.of(HOSTNAME, NAME, ENDPOINT_TYPE, "ip"),
                "shop-1", Map.of(HOSTNAME, "peer", ENDPOINT_TYPE, typeOfPeer));
        return AnnouncedHostnames.addTo(Map.of(), cluster, observed, pod -> knowsAll)
                .get("shop-0");
    }
}
