package io.redtier.operator.rediscluster.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One failover on each recommended server in the default run. {@link VersionsIT} covers every server in every mode. */
@ExtendWith(Arena.Provider.class)
@NeedsServers
class RecommendedServersIT {

    @ParameterizedTest
    @MethodSource("io.redtier.testredis.ServerLine#recommended")
    void aFailoverLosesNoConfirmedWrite(ServerLine server, Arena arena) {
        String spec = Mode.Sentinel.inMemory().replace(Mode.SERVER.spec(), server.spec());
        String name = "recommended-" + server.version().replace('.', '-');
        try (ClusterUnderTest shop = arena.shop(name, Mode.Sentinel, spec)) {
            shop.awaitHealthy();
            assertThat(shop.status().getServer() + " " + Mode.primary(shop).getVersion())
                    .startsWith(server + ".");

            CrashChaosIT.killPrimary(arena, shop, Mode.Sentinel);
        }
    }
}
