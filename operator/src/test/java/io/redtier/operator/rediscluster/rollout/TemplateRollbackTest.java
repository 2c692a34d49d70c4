package io.redtier.operator.rediscluster.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The life of a StatefulSet's template. Every step starts from nothing but what the StatefulSet itself says. */
class TemplateRollbackTest {

    private static final RolloutProgress FAILED = new RolloutProgress(Optional.of("shop-2 does not start"), Set.of());
    private static final RolloutProgress COMPLETE = new RolloutProgress(Optional.empty(), Set.of("shop"));

    private Optional<StatefulSet> actual = Optional.empty();

    private int replicas = 3;

    private StatefulSet wanted(String image) {
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withName("shop")
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .withNewTemplate()
                .withNewSpec()
                .addNewContainer()
                .withName("redis")
                .withImage(image)
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private String apply(String image, RolloutProgress progress, String approved) {
        actual = Optional.of(TemplateRollback.decide(wanted(image), actual, progress, approved, false));
        return image(actual.get());
    }

    private Optional<String> refused(String approved) {
        return TemplateRollback.refusal(actual.orElseThrow(), approved).map(TemplateRollback.Refusal::id);
    }

    @Test
    void whatWorksIsKeptUntilTheMaintenanceWindowOpens() {
        apply("old", RolloutProgress.none(), "");
        assertThat(hold("first")).as("nothing has worked yet").isEqualTo("first");
        apply("old", RolloutProgress.none(), "");
        apply("old", COMPLETE, "");

        assertThat(hold("new")).isEqualTo("old");
        assertThat(TemplateRollback.waiting(actual.orElseThrow())).contains("image new instead of old");
        assertThat(hold("old")).isEqualTo("old");
        assertThat(TemplateRollback.waiting(actual.orElseThrow())).isEmpty();

        assertThat(apply("new", COMPLETE, "")).isEqualTo("new");
        assertThat(hold("new")).as("it is under way").isEqualTo("new");
        assertThat(hold("other")).as("some pods have to be replaced anyway").isEqualTo("other");
    }

    private String hold(String image) {
        actual = Optional.of(TemplateRollback.decide(wanted(image), actual, RolloutProgress.none(), "", true));
        return image(actual.get());
    }

    private static String image(StatefulSet set) {
        return set.getSpec().getTemplate().getSpec().getContainers().get(0).getImage();
    }

    @Test
    void whatFailsIsTakenBackAndNotTriedAgainBeforeTheSpecChanges() {
        apply("good", RolloutProgress.none(), "");
        apply("good", COMPLETE, "");
        assertThat(apply("bad", COMPLETE, ""))
                .as("what was complete was the one before")
                .isEqualTo("bad");
        assertThat(apply("bad", RolloutProgress.none(), "")).isEqualTo("bad");

        assertThat(apply("bad", FAILED, "")).isEqualTo("good");
        assertThat(refused("")).isPresent();
        assertThat(TemplateRollback.refusal(actual.get(), "").orElseThrow().failure())
                .isEqualTo("shop-2 does not start");

        assertThat(apply("bad", FAILED, "")).as("the broken pod is still there").isEqualTo("good");
        assertThat(apply("bad", COMPLETE, "")).isEqualTo("good");
        assertThat(refused("")).isPresent();

        assertThat(apply("better", RolloutProgress.none(), "")).isEqualTo("better");
        assertThat(refused("")).isEmpty();
        apply("better", COMPLETE, "");
        apply("worse", RolloutProgress.none(), "");
        assertThat(apply("worse", FAILED, "")).isEqualTo("better");
    }

    @Test
    void anApprovalIsForOneTry() {
        apply("good", RolloutProgress.none(), "");
        apply("good", COMPLETE, "");
        apply("late", RolloutProgress.none(), "");
        apply("late", FAILED, "");
        String first = refused("").orElseThrow();

        assertThat(apply("late", COMPLETE, "something else")).isEqualTo("good");
        assertThat(apply("late", COMPLETE, first)).isEqualTo("late");
        assertThat(refused(first)).isEmpty();
        assertThat(apply("late", RolloutProgress.none(), first)).isEqualTo("late");
        assertThat(apply("late", FAILED, first))
                .as("it is spent, though it is still there")
                .isEqualTo("good");
        String second = refused(first).orElseThrow();
        assertThat(second).isNotEqualTo(first);

        assertThat(apply("late", COMPLETE, second)).isEqualTo("late");
        assertThat(apply("late", COMPLETE, second)).isEqualTo("late");
        assertThat(refused("")).as("it works now").isEmpty();
        assertThat(apply("late", FAILED, ""))
                .as("a pod of what works may fail, too")
                .isEqualTo("late");
    }

    @Test
    void anApprovalOfSomethingElseDoesNotTakeItBack() {
        apply("good", RolloutProgress.none(), "");
        apply("good", COMPLETE, "");
        apply("late", RolloutProgress.none(), "");
        apply("late", FAILED, "");

        assertThat(apply("late", RolloutProgress.none(), refused("").orElseThrow()))
                .isEqualTo("late");
        assertThat(apply("late", RolloutProgress.none(), "3f2a90c41d")).isEqualTo("late");
        assertThat(refused("3f2a90c41d")).isEmpty();
        assertThat(apply("late", FAILED, "3f2a90c41d")).isEqualTo("good");
    }

    @Test
    void itIsRememberedHowManyPodsServedBeforeAScaleOut() {
        apply("good", RolloutProgress.none(), "");
        assertThat(settled()).isEmpty();
        apply("good", COMPLETE, "");
        assertThat(settled()).hasValue(3);

        replicas = 6;
        apply("good", COMPLETE, ""); // what was complete were the three
        apply("better", RolloutProgress.none(), "");
        assertThat(settled()).hasValue(3);
        apply("better", COMPLETE, "");
        assertThat(settled()).hasValue(6);

        replicas = 4;
        apply("better", RolloutProgress.none(), "");
        replicas = 6;
        apply("better", RolloutProgress.none(), "");
        assertThat(settled()).as("the last two are other ones now").hasValue(4);
    }

    private Optional<Integer> settled() {
        return TemplateRollback.settled(actual.orElseThrow());
    }

    @Test
    void whereNothingHasWorkedYetThereIsNothingToGoBackTo() {
        apply("bad", RolloutProgress.none(), "");
        assertThat(apply("bad", FAILED, "")).isEqualTo("bad");
        assertThat(refused("")).isEmpty();
        assertThat(apply("good", FAILED, "")).isEqualTo("good");
    }
}
