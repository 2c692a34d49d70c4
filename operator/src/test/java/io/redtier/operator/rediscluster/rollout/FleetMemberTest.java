package io.redtier.operator.rediscluster.rollout;

import static io.redtier.operator.rediscluster.rollout.RollingSets.NOW;
import static io.redtier.operator.rediscluster.rollout.RollingSets.NO_IMAGE;
import static io.redtier.operator.rediscluster.rollout.RollingSets.broken;
import static io.redtier.operator.rediscluster.rollout.RollingSets.pod;
import static io.redtier.operator.rediscluster.rollout.RollingSets.set;
import static io.redtier.operator.rediscluster.rollout.RollingSets.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.fleet.FleetMember;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.RejectedPods.Rejection;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FleetMemberTest {

    private final StatefulSet onTrial = new StatefulSetBuilder()
            .withNewMetadata()
            .withName("shop")
            .withAnnotations(Map.of(TemplateRollback.PROVEN, "{}", TemplateRollback.APPLIED, "new"))
            .endMetadata()
            .build();
    private final FleetMember member = new FleetMember(Specs.sentinel(), List.of(onTrial));
    private final RollingUpdate update = new RollingUpdate(set("sentinel", true), set("shop", false, false));
    private final Step restart = new Restart(pod("shop", 0, false), "outdated");

    @Test
    void aTemplateThatMayRepairAPodDoesNotWait() {
        Instant later = NOW.plusSeconds(1);
        assertThat(waiting(null, Set.of(), NOW)).as("a starting pod").contains("shop");
        assertThat(waiting(null, Set.of("shop-0"), later)).as("a loading pod").contains("shop");
        assertThat(waiting(null, Set.of(), later)).as("an overdue pod").containsExactly("sentinel");
        assertThat(waiting(NO_IMAGE, Set.of(), NOW)).containsExactly("sentinel");
        assertThat(FleetMember.setsThatCanWait(
                        update, List.of(new Rejection(onTrial, 0, "violates PodSecurity")), Set.of(), NOW))
                .containsExactly("sentinel");
    }

    @Test
    void onlyTheRestartOfAWorkingPodNeedsAPlace() {
        Step repair = new Restart(broken(pod("shop", 1, false), NO_IMAGE), "not running");

        assertThat(member.stepsThatNeedAPlace(List.of(restart, repair), update)).containsExactly(restart);
    }

    @Test
    void sentinelsWithANewCertificateNeedNoPlace() {
        Step sentinel = new Restart(pod("sentinel", 0, false), "outdated");

        assertThat(member.stepsThatNeedAPlace(
                        List.of(sentinel), new RollingUpdate(set("sentinel", false), update.data())))
                .isEmpty();
    }

    @Test
    void aRollbackNeedsNoPlace() {
        onTrial.getMetadata().getAnnotations().put(TemplateRollback.APPLIED, TemplateRollback.hash("{}"));

        assertThat(member.stepsThatNeedAPlace(List.of(restart), update)).isEmpty();
    }

    @Test
    void theRemovalOfAllReplicasDoesNotWaitForAPlace() {
        member.cluster().getSpec().setReplicas(0);

        assertThat(member.stepsThatNeedAPlace(List.of(restart), update)).isEmpty();
    }

    private Set<String> waiting(PodStartFailure failure, Set<String> loading, Instant overdue) {
        RollingSet data = with(set("shop", true, true), broken(pod("shop", 0, true), failure));
        return FleetMember.setsThatCanWait(new RollingUpdate(update.sentinels(), data), List.of(), loading, overdue);
    }
}
