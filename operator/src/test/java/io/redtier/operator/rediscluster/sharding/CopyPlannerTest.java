package io.redtier.operator.rediscluster.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.PodPlacement;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.sharding.ClusterNodesEntry.Liveness;
import io.redtier.operator.rediscluster.sharding.ClusterNodesEntry.MigratingSlots;
import io.redtier.operator.rediscluster.sharding.ClusterNodesEntry.SlotClaim;
import io.redtier.operator.rediscluster.sharding.ShardNode.NodeMemory;
import io.redtier.operator.rediscluster.sharding.ShardNode.Vitals;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Four pods follow a source with two shards: shop-0 and shop-2 the first shard, shop-1 and shop-3 the second. */
class CopyPlannerTest {

    private static final String RELAY = "10.96.0.9";
    private static final SourceLayout LAYOUT =
            new SourceLayout(List.of(Slots.parseAll("0-99,16000-16383"), Slots.parseAll("100-15999")), RELAY);

    private final List<Pod> pods = IntStream.range(0, 4).mapToObj(Pod::new).toList();
    private final List<ClusterNodesEntry> extraEntries = new ArrayList<>();
    private ShardsSpec spec = new ShardsSpec(2, 1, 5000, false, false, "");

    @Test
    void aCompleteCopyNeedsNoStepsAndOffersOneTakeoverPerShard() {
        assertThat(planner().plan(false).steps()).isEmpty();
        assertThat(planner().shortcomings()).isEmpty();
        assertThat(describe(planner().copy().promotion())).containsExactly("Takeover by shop-0", "Takeover by shop-1");
        assertThat(planner().copy().promoted()).isFalse();
    }

    @Test
    void emptyPodsThatStartedDuringTheChecksAreReplacedAndGetNoSlots() {
        pods.forEach(Pod::blank);

        assertThat(steps(false))
                .containsExactlyInAnyOrder("Restart shop-0", "Restart shop-1", "Restart shop-2", "Restart shop-3");
        assertThat(followers()).isEmpty();
    }

    @Test
    void aPrimaryWithKeysIsNeverReplaced() {
        pods.get(2).blank();
        pods.get(2).keys = 5;

        assertThat(steps(false)).isEmpty();
        assertThat(planner().shortcomings()).containsExactly("shop-2 has no shard of the source yet");
    }

    @Test
    void theFollowerChangesOnlyForALargeLag() {
        pods.get(2).offset += 1000;
        pods.get(3).offset += 2 << 20;

        assertThat(followers()).containsExactly("shop-0", "shop-3");
    }

    @Test
    void withoutTheSourceTheNewestCopyIsPromoted() {
        pods.forEach(pod -> pod.linkDownMillis = 5000);
        pods.get(2).offset++;
        pods.get(1).loseData();

        assertThat(followers()).containsExactly("shop-2", "shop-3");
    }

    @Test
    void anEmptyRedisNodeIsNotPromotedWhileAnotherPodMayHoldTheCopy() {
        pods.get(1).loseData();
        pods.get(3).state = State.UNREACHABLE;

        assertThat(followers()).isEmpty();
        assertThat(planner().copy().promotion()).isEmpty();
    }

    @Test
    void aRestartedPodIsIntroducedAndNotPromotedBefore() {
        pods.get(0).met = false;

        assertThat(steps(false)).containsExactly("Meet 4 nodes");
        assertThat(followers()).containsExactly("shop-2", "shop-1");

        pods.get(2).met = false;
        assertThat(followers()).isEmpty();
    }

    @Test
    void aLostNodeIdIsForgottenOnlyWhileAllPodsAnswer() {
        extraEntries.add(entry("lost", "10.0.9.9", false, SourceLayout.placeholder(0), Slots.NONE));
        assertThat(steps(false)).containsExactly("Forget lost on shop-0, shop-1, shop-2, shop-3");

        pods.get(3).state = State.LOADING;
        assertThat(steps(false)).isEmpty();
    }

    @Test
    void aNewRelayAddressReplacesOnePodPerShardButNeverTheLastCopy() {
        pods.forEach(pod -> pod.relay = "10.96.0.1");
        assertThat(steps(false)).containsExactly("Restart shop-0", "Restart shop-1");

        pods.get(0).relay = RELAY;
        pods.get(0).loseData();
        pods.get(1).state = State.STOPPED;
        assertThat(steps(false)).isEmpty();
        assertThat(planner().plan(false).problems())
                .extracting(one -> one.reason().name())
                .containsOnly("DataAtRisk");
    }

    @Test
    void anInterruptedPromotionContinuesWithTheNewestCopyOfTheRemainingShard() {
        pods.get(0).owner = true;
        pods.get(3).offset++;

        assertThat(steps(true)).containsExactly("Takeover by shop-3", "Replicate shop-2 from shop-0");
        assertThat(planner().copy().promoted()).isFalse();

        pods.get(3).owner = true;
        assertThat(steps(true)).containsExactly("Replicate shop-2 from shop-0", "Replicate shop-1 from shop-3");
        assertThat(planner().copy().promoted()).isTrue();
    }

    @Test
    void aShardIsNotPromotedAgainWhenItsNewPrimaryStopsAnswering() {
        pods.get(0).owner = true;
        pods.get(0).state = State.UNREACHABLE;

        assertThat(steps(true)).containsExactly("Takeover by shop-1");
    }

    @Test
    void anInterruptedPromotionNeedsApprovalIfASilentPodMayHoldNewerData() {
        pods.get(0).owner = true;
        pods.get(1).state = State.UNREACHABLE;
        pods.get(3).linkDownMillis = 1000;

        Plan plan = planner().plan(true);
        assertThat(describe(plan.steps())).containsExactly("Replicate shop-2 from shop-0");

        String approval = plan.problems().get(0).approvals().get(0).id();
        spec = new ShardsSpec(2, 1, 5000, false, false, approval);
        assertThat(steps(true)).startsWith("Takeover by shop-3");
    }

    @Test
    void aManualTakeoverIsReportedAndPromotesNoOtherShard() {
        pods.get(0).owner = true;

        assertThat(steps(false)).isEmpty();
        assertThat(planner().plan(false).problems())
                .extracting(one -> one.reason().name())
                .containsExactly("PromotedManually");
    }

    @Test
    void excessPodsStayUntilTheRemainingPodsHaveTheCopy() {
        spec = new ShardsSpec(2, 0, 5000, false, false, "");
        assertThat(planner().podsNeeded(4, true)).isEqualTo(2);

        pods.get(1).loseData();
        assertThat(planner().podsNeeded(4, true)).isEqualTo(4);
        assertThat(planner().podsNeeded(4, false)).isEqualTo(2);
    }

    private CopyPlanner planner() {
        return new CopyPlanner(new ShardsView(pods.stream().map(Pod::observe).toList()), spec, LAYOUT);
    }

    private List<String> steps(boolean promoting) {
        return describe(planner().plan(promoting).steps());
    }

    private List<String> followers() {
        return planner().copy().followers().stream().map(NodeView::pod).toList();
    }

    private static List<String> describe(List<Step> steps) {
        return steps.stream().map(Step::describe).toList();
    }

    private static ClusterNodesEntry entry(String id, String ip, boolean self, String primaryId, Slots slots) {
        return new ClusterNodesEntry(
                id,
                ip,
                self,
                primaryId.isEmpty(),
                primaryId,
                new Liveness(false, true, 0),
                new SlotClaim(0, slots, MigratingSlots.NONE));
    }

    /** A pod that is in sync with the source until a test changes it. */
    private final class Pod {
        final int ordinal;
        State state = State.UP;
        String relay = RELAY;
        boolean follows = true;
        boolean owner;
        boolean met = true;
        long keys = 100;
        long offset = 5000;
        long linkDownMillis;

        Pod(int ordinal) {
            this.ordinal = ordinal;
        }

        void loseData() {
            keys = 0;
            offset = 0;
            linkDownMillis = Long.MAX_VALUE;
        }

        void blank() {
            loseData();
            follows = false;
            met = false;
        }

        private ClusterNodesEntry line(boolean self) {
            return entry(
                    "id-" + ordinal,
                    "10.0.0." + ordinal,
                    self,
                    follows && !owner ? SourceLayout.placeholder(ordinal % 2) : "",
                    owner ? LAYOUT.shards().get(ordinal % 2) : Slots.NONE);
        }

        ShardNode observe() {
            boolean replica = follows && !owner;
            Data data = new Data(
                    replica ? Role.REPLICA : Role.PRIMARY,
                    "history",
                    "",
                    offset,
                    keys,
                    relay,
                    replica && linkDownMillis == 0,
                    "7.0.15");
            NodeView view = new NodeView(
                    "shop-" + ordinal, "uid-" + ordinal, "10.0.0." + ordinal, state, false, "replica", data);
            String shard = String.valueOf(ordinal % 2);
            if (state != State.UP) {
                return ShardNode.silent(view, new PodPlacement("", "", shard));
            }
            List<ClusterNodesEntry> entries = new ArrayList<>(extraEntries);
            pods.stream()
                    .filter(other -> other == this || (met && other.met))
                    .forEach(other -> entries.add(other.line(other == this)));
            for (int i = 0; follows && i < 2; i++) {
                boolean taken = pods.get(i).owner || pods.get(i + 2).owner;
                entries.add(entry(
                        SourceLayout.placeholder(i),
                        relay,
                        false,
                        "",
                        taken ? Slots.NONE : LAYOUT.shards().get(i)));
            }
            return new ShardNode(
                    view,
                    new PodPlacement("", "", shard),
                    "id-" + ordinal,
                    "",
                    new Vitals(1000, linkDownMillis, true, NodeMemory.NONE),
                    entries);
        }
    }
}
