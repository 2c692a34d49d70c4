package io.redtier.operator.rediscluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.sentinel.SentinelApprovalCases;
import io.redtier.operator.rediscluster.sentinel.Views;
import io.redtier.operator.rediscluster.sharding.ShardApprovalCases;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecoveryChoiceTest {

    private static final ApprovalRequest BEST = ApprovalRequest.losing(ApprovalKind.TakeOverSlots, "1", "a", "b");
    private static final ApprovalRequest WORSE = ApprovalRequest.losing(ApprovalKind.TakeOverSlots, "2", "b", "a");

    @Test
    void choosesTheFirstRequestOrNone() {
        List<NodeView> loading = List.of(Views.silent(0, NodeView.State.LOADING));

        assertThat(choice(BEST, WORSE)).contains(BEST);
        assertThat(choice(BEST.undoneIf("a replica returns"), WORSE)).isEmpty();
        assertThat(choice(BEST.during("0-99", loading), WORSE)).isEmpty();
    }

    @Test
    void leavesOtherDecisionsToAnAdministrator() {
        assertThat(List.of(
                        ShardApprovalCases.missingExcessPod(),
                        ShardApprovalCases.keysOfUnassignedSlots(),
                        SentinelApprovalCases.emptyPrimary(),
                        SentinelApprovalCases.disagreeingSentinels()))
                .allSatisfy(situation -> {
                    Plan plan = situation.reconcile().get().state().plan();
                    assertThat(plan.problems()).flatMap(Problem::approvals).isNotEmpty();
                    assertThat(RecoveryChoice.of(plan)).isEmpty();
                });
    }

    private static Optional<ApprovalRequest> choice(ApprovalRequest... requests) {
        return RecoveryChoice.of(new Problem(Degraded.WAITING_FOR_NODES, "waiting", List.of(requests)));
    }
}
