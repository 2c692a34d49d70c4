package io.redtier.operator.rediscluster.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.scripts.FenceModel.Directives;
import io.redtier.operator.rediscluster.scripts.FenceModel.Situation;
import io.redtier.operator.rediscluster.scripts.Sentinels.View;
import io.redtier.operator.rediscluster.scripts.StaleDataModel.Node;
import io.redtier.testredis.ImageTools;
import io.redtier.testredis.NeedsLinux;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares the scripts' rules with their models on observations that SentinelAccidentsTest does not produce: both sides
 * of each threshold, errors, lost replies, other fences, and any number of sentinels.
 */
@NeedsLinux
class ScriptRulesTest {

    private static final String SELF = "10.0.0.1";
    private static final String OTHER = "10.0.0.12";
    private static final int PODS = 300;
    private static final int CHECKS = 25;

    private final SplittableRandom random = new SplittableRandom(1);
    private final Decisions decisions = new Decisions();

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void theFenceDecidesAsItsModel(ImageTools tools) {
        for (int pod = 0; pod < PODS; pod++) {
            FenceModel model = new FenceModel(SELF, decisions);
            int count = random.nextInt(2, 6);
            Long required = required();
            for (int check = 0; check < CHECKS; check++) {
                required = mostly(required, required());
                FenceModel.Actions actions = model.check(new FenceModel.Observation(
                        mostly(Situation.ALONE, oneOf(Situation.values())),
                        new Directives(
                                required, mostly(required, required()), oneOf(0L, 1L, 10L, null), mostly(true, false)),
                        sentinels(count, SELF),
                        sentinels(count, SELF),
                        mostly(false, true),
                        random.nextBoolean()));
                if (actions.set().isPresent()) {
                    required = actions.set().get().toWrite();
                }
            }
        }
        assertThat(List.of("park", "900000999 min-replicas-max-lag 10", "write 499 min-replicas-max-lag 0"))
                .allMatch(decisions::includes);
        decisions.assertSameIn(new Shell(tools, directory));
    }

    @ParameterizedTest
    @EnumSource
    void theCheckForStaleDataDecidesAsItsModel(ImageTools tools) {
        for (int pod = 0; pod < PODS; pod++) {
            StaleDataModel model = new StaleDataModel(SELF, oneOf("new", "barred", "running"), decisions);
            int count = random.nextInt(2, 6);
            long now = oneOf(5, 1000);
            boolean primary = false;
            boolean connected = random.nextBoolean();
            for (int check = 0; check < CHECKS; check++) {
                now += oneOf(0, 1, 1, 2, 5, 6, 9, 10);
                primary ^= random.nextInt(primary ? 8 : 16) == 0;
                connected = mostly(connected, !connected);
                model.next(new StaleDataModel.Observation(
                        now,
                        node(primary, connected),
                        node(mostly(true, false), true),
                        sentinels(count, OTHER),
                        mostly(true, false)));
            }
        }
        assertThat(List.of("restore", "priority 0;", "REPLICAOF")).allMatch(decisions::includes);
        decisions.assertSameIn(new Shell(tools, directory));
    }

    private Long required() {
        return oneOf(0L, 2L, 499L, 500L, 899_999_999L, 900_000_000L, 900_000_999L, 900_001_000L, 1_000_042_000L, null);
    }

    private Node node(boolean primary, boolean connected) {
        String history = mostly("a1", "b2");
        long offset = 5_000_000_000L + random.nextInt(3);
        Node node = primary
                ? new Node(StaleDataModel.PRIMARY, connected, "", "", history, offset)
                : new Node(
                        StaleDataModel.REPLICA,
                        connected,
                        mostly("100", "0"),
                        mostly(OTHER, "127.0.0.1"),
                        history,
                        offset);
        return mostly(node, Node.SILENT);
    }

    /** Sentinels mostly agree, because one objection would otherwise decide nearly every check. */
    private Sentinels sentinels(int count, String primary) {
        View usual = view(primary);
        List<View> views = new ArrayList<>();
        for (int i = oneOf(count, random.nextInt(count + 1)); i > 0; i--) {
            View view = mostly(usual, oneOf(view(primary), view(primary), View.error("")));
            views.add(new View("s" + i, view.epoch(), view.primary(), view.silentMillis(), view.role(), view.flags()));
        }
        return new Sentinels(count, views);
    }

    private View view(String primary) {
        return new View(
                "",
                oneOf(0, 1, 9, 10),
                mostly(primary, oneOf(SELF, OTHER, "fd00::1")),
                oneOf(0, 1999, 2000, 3000, 10_500, 60_000),
                oneOf("master", "master", "slave"),
                mostly("master", oneOf("s_down,master", "master,disconnected", "master,failover_in_progress")));
    }

    private <T> T mostly(T usual, T rare) {
        return random.nextInt(5) > 0 ? usual : rare;
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
