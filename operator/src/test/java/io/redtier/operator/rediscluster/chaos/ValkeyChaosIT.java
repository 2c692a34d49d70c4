package io.redtier.operator.rediscluster.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Tier;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * RedisClusters of Valkey 8: they form, fail over or come back when the primary dies, and grow out of one of Redis 7.0.
 */
@ExtendWith(Arena.Provider.class)
@NeedsServers(ServerLine.VALKEY_8_0)
class ValkeyChaosIT {

    private final Arena arena;

    ValkeyChaosIT(Arena arena) {
        this.arena = arena;
    }

    static Stream<Mode> allModes() {
        return Tier.allOrFirst(Mode.Sentinel, Mode.Standalone, Mode.Cluster);
    }

    @ParameterizedTest
    @MethodSource("allModes")
    @Slow
    void formsAndSurvivesAKilledPrimary(Mode mode) {
        try (ClusterUnderTest shop = arena.shop("valkey", mode, ofValkey(mode))) {
            shop.awaitHealthy();
            assertThat(Mode.primary(shop).getVersion()).as("version of Valkey").startsWith("8.");
            CrashChaosIT.killPrimary(arena, shop, mode);
        }
    }

    /** For a while nodes of both copy from each other, in the end a Redis from a Valkey. */
    @ParameterizedTest
    @EnumSource
    @Slow
    void takesThePlaceOfRedis(Mode mode) {
        String valkey = ofValkey(mode);
        try (ClusterUnderTest shop = arena.shop("upgrade", mode, mode.onDisk())) {
            Trial.run(shop, mode, Fault.UpgradedToValkey, () -> {
                Set<String> before = RollChaosIT.uids(shop);
                shop.apply(valkey);
                RollChaosIT.awaitReplaced(shop, before);
            });
            assertThat(shop.status().getNodes())
                    .extracting(NodeStatus::getVersion)
                    .allMatch(version -> version.startsWith("8."));
        }
    }

    private static String ofValkey(Mode mode) {
        return mode.onDisk().replace(Mode.SERVER.spec(), "image: \"valkey/valkey:8.0\"");
    }
}
