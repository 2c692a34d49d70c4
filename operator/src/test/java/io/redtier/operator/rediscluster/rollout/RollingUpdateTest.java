package io.redtier.operator.rediscluster.rollout;

import static io.redtier.operator.rediscluster.rollout.RollingSets.NO_IMAGE;
import static io.redtier.operator.rediscluster.rollout.RollingSets.broken;
import static io.redtier.operator.rediscluster.rollout.RollingSets.line;
import static io.redtier.operator.rediscluster.rollout.RollingSets.pod;
import static io.redtier.operator.rediscluster.rollout.RollingSets.set;
import static io.redtier.operator.rediscluster.rollout.RollingSets.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.ReplicationGroup;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.RollingSets.Handed;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RollingUpdateTest {

    private static final SoleCopies NO_SOLE_COPIES = new SoleCopies(Map.of(), "", "", "");

    @Test
    void sentinelsThatCanNotSpeakToTheNodesAnyMoreGoAllAtOnce() {
        RollingSet old = set("shop-sentinel", false, false, false);
        RollingSet encrypted =
                new RollingSet(old.name(), old.replicas(), true, old.settled(), old.template(), true, old.pods());

        assertThat(next(new RollingUpdate(encrypted, set("shop", true, true)), false))
                .containsExactly("Restart shop-sentinel-0", "Restart shop-sentinel-1", "Restart shop-sentinel-2");
        assertThat(next(new RollingUpdate(old, set("shop", true, true)), false)).isEmpty();
    }

    private static List<String> next(RollingUpdate rollingUpdate, boolean settled, ReplicationGroup... groups) {
        return rollingUpdate.next(settled, settled, Set.of(), List.of(groups), NO_SOLE_COPIES).steps().stream()
                .map(Step::describe)
                .toList();
    }

    /** Carries out what is planned until nothing is, with every restarted pod back at once. */
    private static List<String> run(RollingSet sentinels, RollingSet data, List<ReplicationGroup> groups) {
        List<String> all = new ArrayList<>();
        List<ReplicationGroup> now = new ArrayList<>(groups);
        for (int i = 0; i < 50; i++) {
            List<Step> steps = new RollingUpdate(sentinels, data)
                    .next(true, true, Set.of(), now, NO_SOLE_COPIES)
                    .steps();
            if (steps.isEmpty()) {
                return all;
            }
            assertThat(steps).as("one at a time").hasSize(1);
            all.add(steps.get(0).describe());
            if (steps.get(0) instanceof Restart restart) {
                RollingPod fresh = pod(
                        restart.pod().name().replaceAll("-\\d+$", ""),
                        restart.pod().ordinal(),
                        true);
                sentinels = with(sentinels, fresh);
                data = with(data, fresh);
            } else if (steps.get(0) instanceof Handed handed) {
                now.replaceAll(
                        group -> group.primary().equals(handed.from()) ? line(handed.to(), handed.from()) : group);
            }
        }
        throw new AssertionError("does not end: " + all);
    }

    @Test
    void sentinelsThenReplicasThenTheFormerPrimary() {
        assertThat(run(
                        set("s", false, false, false),
                        set("shop", false, false, false),
                        List.of(line("shop-1", "shop-0", "shop-2"))))
                .containsExactly(
                        "Restart s-2",
                        "Restart s-1",
                        "Restart s-0",
                        "Restart shop-2",
                        "Restart shop-0",
                        "shop-1 -> shop-0",
                        "Restart shop-1");
    }

    @Test
    void shardAfterShardInModeCluster() {
        assertThat(run(
                        RollingSet.none(),
                        set("shop", false, false, false, false),
                        List.of(line("shop-0", "shop-2"), line("shop-3", "shop-1"))))
                .containsExactly(
                        "Restart shop-2",
                        "Restart shop-1",
                        "shop-0 -> shop-2",
                        "Restart shop-0",
                        "shop-3 -> shop-1",
                        "Restart shop-3");
    }

    @Test
    void aPrimaryWaitsForAReplicaThatCanBeElected() {
        ReplicationGroup waiting = new ReplicationGroup("shop-0", List.of("shop-1"), reason -> Optional.empty());

        assertThat(next(new RollingUpdate(RollingSet.none(), set("shop", false, true)), true, waiting))
                .isEmpty();
    }

    @Test
    void aPrimaryWithoutReplicasIsRestartedAndTheOnlyNodeNeedsNobodysLeave() {
        assertThat(run(RollingSet.none(), set("shop", false, false), List.of(line("shop-0"), line("shop-1"))))
                .containsExactly("Restart shop-1", "Restart shop-0");
        assertThat(next(new RollingUpdate(RollingSet.none(), set("shop", false)), false))
                .containsExactly("Restart shop-0");
    }

    @Test
    void dataThatNobodyElseHasIsNotLostUnlessAPersonAllowsItForThisChange() {
        RollingUpdate rollingUpdate = new RollingUpdate(RollingSet.none(), set("shop", false, false, false));
        List<ReplicationGroup> groups = List.of(line("shop-0"), line("shop-1"), line("shop-2"));
        SoleCopies sole = new SoleCopies(Map.of("shop-0", "3 keys", "shop-2", "5 keys"), "c1/7", "", "Write more.");

        assertThat(rollingUpdate.next(true, true, Set.of(), groups, sole).steps())
                .extracting(Step::describe)
                .as("it has nothing")
                .containsExactly("Restart shop-1");

        RollingUpdate rest = new RollingUpdate(RollingSet.none(), set("shop", false, true, false));
        RollingUpdate.Next held = rest.next(true, true, Set.of(), groups, sole);
        assertThat(held.steps()).isEmpty();
        assertThat(held.held()).extracting(Step::describe).containsExactly("Restart shop-0", "Restart shop-2");
        Problem problem = held.problem().orElseThrow();
        assertThat(problem.message()).contains("shop-0 (3 keys)", "shop-2 (5 keys)", "Write more.");

        String id = problem.approvals().get(0).id();
        SoleCopies allowed = new SoleCopies(sole.byPod(), "c1/7", id, "");
        assertThat(rest.next(true, true, Set.of(), groups, allowed).steps())
                .extracting(Step::describe)
                .containsExactly("Restart shop-2");
        assertThat(new RollingUpdate(RollingSet.none(), set("shop", false, true, true))
                        .next(true, true, Set.of(), groups, allowed)
                        .steps())
                .extracting(Step::describe)
                .as("it holds until all are replaced")
                .containsExactly("Restart shop-0");
        assertThat(rest.next(true, true, Set.of(), groups, new SoleCopies(sole.byPod(), "c1/8", id, ""))
                        .steps())
                .as("the spec has changed since")
                .isEmpty();
    }

    @Test
    void theOnlyNodeIsNotRestartedForItsKeysThoughItDoesNotServe() {
        RollingSet data = with(set("shop", false), broken(pod("shop", 0, false), null));
        SoleCopies sole = new SoleCopies(Map.of("shop-0", "it does not say how many keys"), "c1/7", "", "");

        assertThat(new RollingUpdate(RollingSet.none(), data)
                        .next(false, false, Set.of(), List.of(), sole)
                        .steps())
                .isEmpty();
    }

    @Test
    void nothingHappensBeforeEverybodyServesAgain() {
        RollingSet data = set("shop", false, false, true);
        ReplicationGroup group = line("shop-0", "shop-1", "shop-2");

        assertThat(next(new RollingUpdate(RollingSet.none(), data), false, group))
                .isEmpty();
        assertThat(next(
                        new RollingUpdate(RollingSet.none(), with(data, broken(pod("shop", 2, true), null))),
                        true,
                        group))
                .isEmpty();
        assertThat(next(
                        new RollingUpdate(
                                RollingSet.none(), new RollingSet("shop", 4, true, 3, "t1", false, data.pods())),
                        true,
                        group))
                .as("one does not exist yet")
                .isEmpty();
        assertThat(next(
                        new RollingUpdate(
                                RollingSet.none(), new RollingSet("shop", 3, false, 3, "t1", false, data.pods())),
                        true,
                        group))
                .as("Kubernetes has not seen the template")
                .isEmpty();
        assertThat(next(new RollingUpdate(RollingSet.none(), data), true, group))
                .containsExactly("Restart shop-1");
        assertThat(next(new RollingUpdate(RollingSet.none(), set("shop", true, true)), true, line("shop-0", "shop-1")))
                .isEmpty();
    }

    @Test
    void aPodOfAnEarlierTemplateThatCanNotRunIsReplacedWhateverElseIsWrong() {
        RollingSet data = with(set("shop", false, false, false), broken(pod("shop", 2, false), NO_IMAGE));

        assertThat(next(new RollingUpdate(RollingSet.none(), data), false)).containsExactly("Restart shop-2");
    }

    @Test
    void aReplicaThatRunsAndDoesNotServeGoesFirstIfItIsTheOnlyOne() {
        RollingSet data = with(set("shop", false, false, false), broken(pod("shop", 1, false), null));
        List<ReplicationGroup> groups = List.of(line("shop-0", "shop-2"));
        RollingUpdate rollingUpdate = new RollingUpdate(RollingSet.none(), data);

        assertThat(rollingUpdate
                        .next(true, false, Set.of(), groups, NO_SOLE_COPIES)
                        .steps())
                .extracting(Step::describe)
                .containsExactly("Restart shop-1");
        assertThat(rollingUpdate
                        .next(true, false, Set.of("shop-1"), groups, NO_SOLE_COPIES)
                        .steps())
                .as("it loads")
                .isEmpty();
        assertThat(rollingUpdate
                        .next(false, false, Set.of(), groups, NO_SOLE_COPIES)
                        .steps())
                .as("something is to be done about it")
                .isEmpty();
        assertThat(rollingUpdate
                        .next(true, false, Set.of(), List.of(line("shop-1")), NO_SOLE_COPIES)
                        .steps())
                .as("it is the primary")
                .isEmpty();
        RollingSet two = with(data, broken(pod("shop", 2, false), null));
        assertThat(new RollingUpdate(RollingSet.none(), two)
                        .next(true, false, Set.of(), groups, NO_SOLE_COPIES)
                        .steps())
                .isEmpty();
    }
}
