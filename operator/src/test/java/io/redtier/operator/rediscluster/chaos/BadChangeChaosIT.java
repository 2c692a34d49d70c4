package io.redtier.operator.rediscluster.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A change with which no pod starts: it costs one pod that the others can spare, which is made anew as it was. The default tier
 * has these in ControlledChangeIT and LiveConfigIT.
 */
@ExtendWith(Arena.Provider.class)
@Slow
class BadChangeChaosIT {

    private final Arena arena;

    BadChangeChaosIT(Arena arena) {
        this.arena = arena;
    }

    @ParameterizedTest
    @EnumSource(names = {"Sentinel", "Cluster"})
    void anImageThatIsMissing(Mode mode) {
        String bad = mode.inMemory().replace(Mode.SERVER.spec(), "image: example.com/nothing:1");
        try (ClusterUnderTest shop = arena.shop("no-image", mode, mode.inMemory())) {
            takenBack(shop, mode, Fault.ImageMissing, bad, "example.com/nothing:1");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"Sentinel", "Cluster"})
    void aDirectiveThatRedisRefusesWhenItStarts(Mode mode) {
        String bad = mode.inMemory() + "config: {io-threads: many}\n";
        try (ClusterUnderTest shop = arena.shop("no-start", mode, mode.inMemory())) {
            takenBack(shop, mode, Fault.DirectiveRefused, bad, "io-threads");
        }
    }

    private static void takenBack(ClusterUnderTest shop, Mode mode, Fault fault, String bad, String why) {
        Trial.run(shop, mode, fault, () -> {
            Map<String, String> before = uids(shop);
            shop.apply(bad);
            shop.awaitCondition("ConfigurationApplied", "False", "RolloutFailed");
            String message = shop.condition("ConfigurationApplied")
                    .map(Condition::getMessage)
                    .orElseThrow();
            shop.awaitHealthy();
            Map<String, String> anew = new HashMap<>(uids(shop));
            assertThat(anew.keySet()).isEqualTo(before.keySet());
            anew.entrySet().removeAll(before.entrySet());
            assertThat(anew).as("pods that were made anew").hasSize(1);
            assertThat(message).contains(anew.keySet()).contains(why);

            shop.apply(mode.inMemory());
            shop.awaitCondition("ConfigurationApplied", "True", "Applied");
        });
    }

    private static Map<String, String> uids(ClusterUnderTest shop) {
        return EverythingAtOnceChaosIT.pods(shop).stream()
                .map(Pod::getMetadata)
                .collect(Collectors.toMap(pod -> pod.getName(), pod -> pod.getUid()));
    }
}
