package io.redtier.operator.rediscluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.placement.NodeSpread.Group;
import io.redtier.operator.rediscluster.plan.PodPlacement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodMovesTest {

    /** Machines a and b are in zone x, c in zone y; none of the others takes pods. */
    private static final Map<String, String> ALL = Map.of("a", "x", "b", "x", "c", "y");

    @ParameterizedTest
    @CsvSource({
        "aaa, shop-2",
        "aab, shop-1",
        "abc, ",
        "ab, shop-1", // in one zone
        "ac, ",
        "aabbc, shop-3", // four of five in one zone
        "aaabc, shop-2",
        "de, " // of zones that are not known yet
    })
    void aReplicaMovesWhereAnotherPlaceHasNone(String machines, String moved) {
        List<PodRef> pods = new ArrayList<>();
        for (int i = 0; i < machines.length(); i++) {
            String machine = machines.substring(i, i + 1);
            pods.add(new PodRef(
                    "shop-" + i,
                    "uid-" + i,
                    "10.0.0." + i,
                    true,
                    PodRef.Storage.VOLUME,
                    false,
                    i == 0 ? "primary" : "replica",
                    new PodPlacement(machine, ALL.getOrDefault(machine, ""), "")));
        }

        assertThat(new PodMoves(pods, ALL, (pod, node) -> true)
                        .separating(new Group("all copies", pods))
                        .map(PodRef::name))
                .isEqualTo(Optional.ofNullable(moved));
        assertThat(new PodMoves(pods, Map.of(), (pod, node) -> true).separating(new Group("all copies", pods)))
                .as("nobody knows the machines")
                .isEmpty();
    }
}
