package io.redtier.operator.rediscluster.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.resize.PodResize.Action;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodResizeTest {

    private static final String SMALL = "requests: {memory: 256Mi}, limits: {memory: 256Mi}";
    private static final String LARGE = "requests: {memory: 512Mi}, limits: {memory: 512Mi}";
    private static final String HUGE = "requests: {memory: 64Gi}, limits: {memory: 64Gi}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            limits: {memory: 256Mi}         | limits: {memory: 512Mi}         | REQUEST
            requests: {cpu: 100m}           | requests: {cpu: 500m}           | REQUEST
            requests: {cpu: 500m}           | requests: {cpu: 100m}           | REQUEST
            limits: {memory: 512Mi}         | limits: {memory: 256Mi}         | REPLACE
            requests: {memory: 64Mi}        | limits: {memory: 512Mi}         | REPLACE
            limits: {cpu: 1, memory: 256Mi} | limits: {memory: 512Mi}         | REPLACE
            limits: {memory: 256Mi}         | limits: {memory: 512Mi, ephemeral-storage: 1Gi} | REPLACE
            """)
    void resizesOnlyWhatKubernetesCanChangeSafely(String before, String after, Action action) {
        assertThat(resize(SizedPods.pod(before, before), before, after).next(false))
                .isEqualTo(action);
    }

    @Test
    void replacesAPodWhoseTemplateHasAlsoChangedOtherwise() {
        RedisCluster snapshots = Specs.persistent();
        snapshots.getSpec().getPersistence().setMode(PersistenceMode.Snapshot);
        PodResize longerGracePeriod = new PodResize(
                SizedPods.pod(SMALL, SMALL),
                SizedPods.wanted(snapshots, SMALL).getSpec().getTemplate(),
                SizedPods.wanted(snapshots, LARGE).getSpec().getTemplate(),
                "new");

        assertThat(longerGracePeriod.next(false)).isEqualTo(Action.REPLACE);
    }

    @Test
    void replacesAFailingPodAndOneWhoseKubeletReportsNoResources() {
        Pod pod = SizedPods.pod(SMALL, SMALL);
        assertThat(resize(pod, SMALL, LARGE).next(true)).isEqualTo(Action.REPLACE);

        pod.getStatus().getContainerStatuses().get(0).setResources(null);
        assertThat(resize(pod, SMALL, LARGE).next(false)).isEqualTo(Action.REPLACE);
    }

    @Test
    void raisesALimitThatCameFromALimitRange() {
        assertThat(resize(SizedPods.pod(SMALL, SMALL), "", LARGE).next(false)).isEqualTo(Action.REQUEST);
    }

    @Test
    void completesOnlyWhenTheStatusShowsTheNewResources() {
        assertThat(resize(SizedPods.requested(LARGE, SMALL), SMALL, LARGE).next(false))
                .isEqualTo(Action.WAIT);
        assertThat(resize(SizedPods.requested(LARGE, LARGE), SMALL, LARGE).next(false))
                .isEqualTo(Action.COMPLETE);
    }

    @Test
    void keepsTheHigherValuesOfAnotherControllerAndAsksOnlyOnce() {
        assertThat(resize(SizedPods.pod(HUGE, HUGE), SMALL, LARGE).next(false)).isEqualTo(Action.COMPLETE);
        assertThat(resize(SizedPods.requested(SMALL, SMALL), SMALL, LARGE).next(false))
                .isEqualTo(Action.COMPLETE);
    }

    @Test
    void aCorrectedSizeReplacesAnInfeasibleRequest() {
        Pod pod = SizedPods.infeasible(HUGE, SMALL, 2);
        pod.getMetadata().getAnnotations().put(PodResize.ANNOTATION, "huge");

        assertThat(resize(pod, SMALL, LARGE).next(false)).isEqualTo(Action.REQUEST);
        assertThat(resize(pod, SMALL, LARGE).target()).isEqualTo(SizedPods.size(LARGE));
    }

    @Test
    void ignoresTheKubeletsVerdictOnAnEarlierRequest() {
        assertThat(resize(SizedPods.infeasible(LARGE, SMALL, 1), SMALL, LARGE).blocker())
                .isEmpty();
        assertThat(resize(SizedPods.infeasible(LARGE, SMALL, 2), SMALL, LARGE).blocker())
                .contains("Infeasible: not enough capacity");
    }

    private static PodResize resize(Pod pod, String before, String after) {
        return new PodResize(pod, SizedPods.template(before), SizedPods.template(after), "new");
    }
}
