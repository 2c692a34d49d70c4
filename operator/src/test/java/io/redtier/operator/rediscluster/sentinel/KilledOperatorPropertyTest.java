package io.redtier.operator.rediscluster.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.FewerTries;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/**
 * Modes Sentinel and Standalone, wherever the operator is killed: of each plan only a part is carried out, and everything that
 * Redis and the sentinels do by themselves happens before the next one.
 */
@AddLifecycleHook(FewerTries.class)
class KilledOperatorPropertyTest {

    private static final int ROUNDS = 50;

    private final List<String> history = new ArrayList<>();

    private static TopologySpec spec(int replicas, boolean persistent) {
        return new TopologySpec(
                "shop", 1 + replicas, replicas == 0 ? 0 : 3, replicas == 0 ? null : Views.SETTINGS, persistent, "");
    }

    @Property(seed = "1", tries = 1000, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
    void everythingHealsAndNothingThatSomebodyHoldsIsLost(
            @ForAll long seed, @ForAll boolean persistent, @ForAll @IntRange(max = 3) int replicas) {
        history.clear();
        Random random = new Random(seed);
        ModelTier tier = new ModelTier(spec(replicas, persistent));
        heal(tier, random);
        for (int blow = 0; blow < 1 + random.nextInt(6); blow++) {
            hit(tier, random);
            if (random.nextBoolean()) {
                settle(tier);
            }
            if (random.nextInt(3) == 0) {
                carryOut(tier, Planner.plan(tier.view(), tier.spec), random);
            }
        }
        heal(tier, random);
    }

    /** All of it, or up to the step after which the operator is killed. */
    private void carryOut(ModelTier tier, Plan plan, Random random) {
        int count = random.nextBoolean()
                ? plan.steps().size()
                : random.nextInt(plan.steps().size() + 1);
        for (Step step : plan.steps().subList(0, count)) {
            history.add(step.describe());
            tier.execute(step);
            check(tier);
        }
        if (count == plan.steps().size()) {
            plan.primary().ifPresent(tier::report);
        } else {
            history.add("killed");
        }
    }

    private void settle(ModelTier tier) {
        tier.settle();
        history.add("settled");
        check(tier);
    }

    private void check(ModelTier tier) {
        assertThat(tier.nodes.stream().mapToInt(node -> node.newest).max())
                .as(() -> "the last write that anybody has " + story(tier))
                .hasValue(tier.newest);
    }

    /** Plans and acts until there is nothing to do, and finds everything in its place then. */
    private void heal(ModelTier tier, Random random) {
        tier.startAll();
        tier.sentinels.startAll();
        settle(tier);
        Plan plan = planWithApproval(tier);
        for (int round = 0; !plan.steps().isEmpty(); round++) {
            assertThat(round).as("rounds of %s", history).isLessThan(ROUNDS);
            carryOut(tier, plan, random);
            settle(tier);
            plan = planWithApproval(tier);
        }
        assertThat(plan.problems()).as(() -> story(tier)).isEmpty();
        assertThat(TopologyHealth.shortcomings(tier.view(), tier.spec, plan.primary()))
                .as(() -> story(tier))
                .isEmpty();
        assertThat(tier.nodes)
                .as(() -> story(tier))
                .allMatch(node -> node.newest == tier.newest)
                .filteredOn(node -> node.isPrimary() && node.label.equals(Labels.PRIMARY))
                .hasSize(1);
        tier.report(plan.primary().orElseThrow());
        tier.write(false, true);
    }

    /** Where the operator asks whose data is wanted, a person chooses the node with the last write. */
    private static Plan planWithApproval(ModelTier tier) {
        TopologySpec spec = tier.spec;
        Plan plan = Planner.plan(tier.view(), spec);
        return plan.problems().stream()
                .flatMap(problem -> problem.approvals().stream())
                .map(approval -> new TopologySpec(
                        spec.name(),
                        spec.dataPods(),
                        spec.sentinels(),
                        spec.settings(),
                        spec.persistent(),
                        approval.id()))
                .map(approved -> Planner.plan(tier.view(), approved))
                .filter(approved -> approved.primary()
                        .filter(primary -> tier.nodes.get(primary.ordinal()).newest == tier.newest)
                        .isPresent())
                .findFirst()
                .orElse(plan);
    }

    private String story(ModelTier tier) {
        return "after " + history + ": " + tier.describe();
    }

    private void hit(ModelTier tier, Random random) {
        int i = random.nextInt(tier.nodes.size());
        int what = random.nextInt(7);
        switch (what) {
            case 0 -> tier.stop(i);
            case 1 -> tier.crash(i);
            case 2 -> {
                tier.stop(i);
                tier.startAll();
            }
            case 3 -> {
                tier.nodes.forEach(node -> tier.stop(node.ordinal));
                tier.startAll();
            }
            case 4 -> {
                for (int s = 0; s < tier.sentinels.count(); s++) {
                    if (random.nextBoolean()) {
                        tier.sentinels.stop(s);
                    }
                }
            }
            case 5 -> tier.sentinels.startAll();
            default -> tier.write(random.nextBoolean(), random.nextBoolean());
        }
        history.add(List.of("stop", "crash", "replace", "replace all", "stop sentinels", "start sentinels", "write")
                        .get(what)
                + " " + i);
    }
}
