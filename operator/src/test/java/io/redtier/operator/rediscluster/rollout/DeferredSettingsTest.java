package io.redtier.operator.rediscluster.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * The life of settings that are worth no restart. Every step starts from nothing but what the StatefulSet itself says.
 */
class DeferredSettingsTest {

    private static final RolloutProgress FAILED = new RolloutProgress(Optional.of("shop-2 does not start"), Set.of());
    private static final RolloutProgress COMPLETE = new RolloutProgress(Optional.empty(), Set.of("shop"));

    private Optional<StatefulSet> actual = Optional.empty();

    private static StatefulSet wanted(String image) {
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withName("shop")
                .endMetadata()
                .withNewSpec()
                .withReplicas(3)
                .withNewTemplate()
                .withNewMetadata()
                .endMetadata()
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

    private static StatefulSet put(StatefulSet set, Map<String, String> settings) {
        return settings.isEmpty()
                ? set
                : new StatefulSetBuilder(set)
                        .editSpec()
                        .editTemplate()
                        .editMetadata()
                        .withLabels(settings)
                        .endMetadata()
                        .endTemplate()
                        .endSpec()
                        .build();
    }

    /** {@return the settings that the pods have then; empty without} */
    private String apply(String image, Map<String, String> latest, RolloutProgress progress) {
        StatefulSet with =
                DeferredSettings.add(wanted(image), actual, List.of(Map.of()), () -> latest, DeferredSettingsTest::put);
        return keep(TemplateRollback.decide(with, actual, progress, "", false));
    }

    private String keep(StatefulSet set) {
        actual = Optional.of(set);
        return Optional.ofNullable(set.getSpec().getTemplate().getMetadata().getLabels())
                .map(labels -> labels.get("memory"))
                .orElse("");
    }

    private static Map<String, String> memory(String amount) {
        return Map.of("memory", amount);
    }

    @Test
    void podsAreNotReplacedForThem() {
        assertThat(apply("7.0", memory("1Gi"), RolloutProgress.none())).isEqualTo("1Gi");
        assertThat(apply("7.0", memory("2Gi"), COMPLETE)).isEqualTo("1Gi");
        assertThat(apply("7.0", Map.of(), COMPLETE)).isEqualTo("1Gi");

        assertThat(apply("7.2", memory("2Gi"), COMPLETE)).isEqualTo("2Gi");
        assertThat(apply("7.2", memory("3Gi"), COMPLETE)).isEqualTo("2Gi");
    }

    @Test
    void aStatefulSetOfAnEarlierOperatorGetsThemWithItsNextChange() {
        keep(TemplateRollback.decide(wanted("7.0"), actual, RolloutProgress.none(), "", false));
        StatefulSet before = actual.orElseThrow();

        assertThat(apply("7.0", memory("1Gi"), RolloutProgress.none())).isEmpty();
        assertThat(actual).as("nothing is written").contains(before);

        assertThat(apply("7.2", memory("1Gi"), RolloutProgress.none())).isEqualTo("1Gi");
    }

    @Test
    void whatHasFailedIsNotTriedAgainForThem() {
        keep(TemplateRollback.decide(wanted("7.0"), actual, RolloutProgress.none(), "", false));
        keep(TemplateRollback.decide(wanted("7.0"), actual, COMPLETE, "", false));
        keep(TemplateRollback.decide(wanted("bad"), actual, RolloutProgress.none(), "", false));
        keep(TemplateRollback.decide(wanted("bad"), actual, FAILED, "", false));
        StatefulSet before = actual.orElseThrow();

        apply("bad", memory("1Gi"), RolloutProgress.none());
        assertThat(actual).as("refused under an earlier operator").contains(before);

        apply("worse", memory("1Gi"), RolloutProgress.none());
        apply("worse", memory("1Gi"), FAILED);
        before = actual.orElseThrow();
        apply("worse", memory("2Gi"), RolloutProgress.none());
        assertThat(actual).as("the settings would be others now").contains(before);
    }

    @Test
    void whoGoesBackToWhatWorkedGetsTheSamePods() {
        apply("7.0", memory("1Gi"), RolloutProgress.none());
        apply("7.0", memory("1Gi"), COMPLETE);
        StatefulSet worked = actual.orElseThrow();
        assertThat(apply("bad", memory("2Gi"), RolloutProgress.none())).isEqualTo("2Gi");

        assertThat(apply("bad", memory("2Gi"), FAILED)).as("held back").isEqualTo("1Gi");
        assertThat(apply("7.0", memory("2Gi"), RolloutProgress.none())).isEqualTo("1Gi");
        assertThat(actual.orElseThrow().getSpec().getTemplate())
                .isEqualTo(worked.getSpec().getTemplate());
    }
}
