package io.redtier.operator.rediscluster.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.model.StoppedPods;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.Plan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans for pods that do not return. */
class MissingPodsTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Instant START = Instant.EPOCH;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void fiveEmptyPodsGetAllSlotsAfterTheGracePeriodAndTheSixthJoinsLater(int missing) {
        ModelCluster model = new ModelCluster(ShardsApprovalTest.spec(1, false, ""), 6);
        model.stop(missing);

        Plan early = reconcile(model, State.STOPPED, MINUTE.minusSeconds(1));
        assertThat(SlotOwnership.of(model.view()).served()).isZero();
        assertThat(early.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.message()).endsWith("exceed their grace period: shop-" + missing);
            assertThat(problem.approvals()).isEmpty();
        });

        reconcile(model, State.STOPPED, MINUTE);
        assertThat(ShardsHealth.shortcomings(model.view(), model.spec))
                .containsExactly("shop-" + missing + " is not ready");

        model.restart(missing, false);
        reconcile(model, State.STOPPED, MINUTE);
        assertThat(ShardsHealth.shortcomings(model.view(), model.spec)).isEmpty();
    }

    @Test
    void aPodWhoseClaimHasNoVolumeCountsAsEmpty() {
        ModelCluster model = new ModelCluster(ShardsApprovalTest.spec(1, true, ""), 6);
        model.stop(0);

        reconcile(model, State.UNUSED, MINUTE);

        assertThat(SlotOwnership.of(model.view()).served()).isEqualTo(Slots.COUNT);
    }

    @ParameterizedTest
    @CsvSource({"UNREACHABLE,false", "DOWN,false", "FOREIGN,false", "STOPPED,true"})
    void aPodThatMayHoldDataIsGivenUpOnlyWithAnApproval(State state, boolean persistent) {
        ModelCluster model = new ModelCluster(ShardsApprovalTest.spec(1, persistent, ""), 6);
        model.stop(0);

        ApprovalRequest request = onlyRequest(reconcile(model, state, Duration.ofDays(1)));
        assertThat(SlotOwnership.of(model.view()).served()).isZero();
        assertThat(request.discards()).isEqualTo("any data in these slots on shop-0");
        assertThat(request.mayBeUndone()).isTrue();

        reconcile(model.as(ShardsApprovalTest.spec(1, persistent, request.id())), state, MINUTE);
        assertThat(SlotOwnership.of(model.view()).served()).isEqualTo(Slots.COUNT);
        assertThat(SlotOwnership.of(model.view()).shards()).hasSize(3);
    }

    @Test
    void anApprovalEndsAMigrationWhoseTargetIsMissing() {
        ModelCluster model = ShardsApprovalTest.formed(1, true);
        ModelServer owner = model.servers.get(0);
        owner.migrating.put(7, model.servers.get(5).id);
        model.stop(5);

        ApprovalRequest request = onlyRequest(reconcile(model, State.STOPPED, MINUTE));
        assertThat(owner.migrating).containsKey(7);

        reconcile(model.as(ShardsApprovalTest.spec(1, true, request.id())), State.STOPPED, MINUTE);
        assertThat(owner.migrating).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0,true", "2,true", "0,false", "2,false"})
    void keysThatWereImportedFromALostPrimaryAreServed(int target, boolean persistent) {
        ModelCluster model = ShardsApprovalTest.formed(0, persistent);
        int sample = 12;
        model.servers.get(target).importing.put(ModelCluster.SAMPLES[sample], model.servers.get(1).id);
        model.servers.get(target).data[sample] = 7;
        model.stop(1);

        Plan plan = reconcile(model, State.STOPPED, MINUTE);
        if (persistent) {
            reconcile(
                    model.as(ShardsApprovalTest.spec(0, true, onlyRequest(plan).id())), State.STOPPED, MINUTE);
        }

        assertThat(model.served(sample)).isEqualTo(7);
    }

    @Test
    void slotsAreNotOfferedWithoutDataWhileTheirFormerPrimaryRuns() {
        ModelCluster model = ShardsApprovalTest.formed(1, true);
        Shard shard = SlotOwnership.of(model.view()).shards().get(1);
        ModelServer former = ModelSteps.server(model, shard.primary());
        former.side = 1;
        model.settle();
        model.stop(shard.replicas().get(0).node().ordinal());
        former.side = 0;

        assertThat(ShardsPlanner.plan(model.view(), model.spec).problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.approvals()).isEmpty());
        assertThat(onlyRequest(reconcile(model, State.STOPPED, MINUTE)).what())
                .startsWith("let " + shard.primary().pod());
    }

    @Test
    void aPrimaryThatHasMissedAFailoverCanGetTheLostSlots() {
        ModelCluster model = ShardsApprovalTest.formed(0, true);
        ModelServer lost = model.servers.get(1);
        model.stop(1);
        for (int heir : List.of(0, 2)) {
            model.servers.get(heir).table.put("former", new ModelServer.Row("10.9.9.9", 0, lost.slots, ""));
        }

        ApprovalRequest request = onlyRequest(reconcile(model, State.STOPPED, MINUTE));
        reconcile(model.as(ShardsApprovalTest.spec(0, true, request.id())), State.STOPPED, MINUTE);

        assertThat(SlotOwnership.of(model.view()).served()).isEqualTo(Slots.COUNT);
    }

    @Test
    void theGracePeriodStartsWithTheFirstAnswerAndLastsAtLeastAMinute() {
        ModelCluster model = new ModelCluster(ShardsApprovalTest.spec(0, false, ""), 3);
        List.of(0, 1, 2).forEach(model::stop);
        StoppedPods pods = StoppedPods.NONE.after(model.view(), START.minus(Duration.ofHours(8)));
        model.restart(0, false);
        pods = pods.after(model.view(), START);
        model.restart(1, false);
        pods = pods.after(model.view(), START.plusSeconds(10));
        model.stop(1);
        pods = pods.after(model.view(), START.plusSeconds(20));

        assertThat(pods.overdue(Duration.ZERO, START.plusSeconds(59))).isEmpty();
        assertThat(pods.overdue(MINUTE, START.plus(MINUTE))).containsExactly("shop-2");
        assertThat(pods.overdue(Duration.ofMinutes(2), START.plus(MINUTE))).isEmpty();
    }

    private static ApprovalRequest onlyRequest(Plan plan) {
        List<ApprovalRequest> requests = plan.problems().stream()
                .flatMap(problem -> problem.approvals().stream())
                .toList();
        assertThat(requests).hasSize(1);
        return requests.get(0);
    }

    /** Returns the first plan without steps, while the stopped pods have been in {@code state} for the given time. */
    private static Plan reconcile(ModelCluster model, State state, Duration waited) {
        for (int round = 0; round < 20; round++) {
            model.settle();
            ShardsView view = new ShardsView(model.view().nodes().stream()
                    .map(node -> node.isUp()
                            ? node
                            : ShardNode.silent(
                                    new NodeView(node.pod(), "", "", state, false, "", NodeView.Data.NONE),
                                    node.placement()))
                    .toList());
            Set<String> overdue = StoppedPods.NONE.after(view, START).overdue(MINUTE, START.plus(waited));
            Plan plan = ShardsPlanner.plan(new ShardsView(view.nodes(), view.blocked(), overdue), model.spec);
            if (plan.steps().isEmpty()) {
                return plan;
            }
            plan.steps().forEach(new ModelSteps(model, ModelSteps.NEVER_KILLED)::execute);
        }
        throw new AssertionError("the operator does not finish");
    }
}
