package io.redtier.operator.rediscluster.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.sharding.ClusterNodesEntry.Liveness;
import io.redtier.operator.rediscluster.sharding.ShardNode.Vitals;
import io.redtier.operator.rediscluster.sharding.ShardStep.Election;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When the operator does not wait for the nodes to notice that a primary is gone. */
class ElectionTest {

    private static final ShardsSpec SPEC = new ShardsSpec(3, 1, 5000, true, false, "");
    private static final long JUST_NOW = 300;

    private ModelCluster model = formed(SPEC);
    /** Whether connections to the primary that is gone still look open. */
    private boolean connected;

    /** One whose first primary has just ended. */
    private static ModelCluster formed(ShardsSpec spec) {
        ModelCluster model = new ModelCluster(spec, spec.pods());
        ModelSteps steps = new ModelSteps(model, ModelSteps.NEVER_KILLED);
        for (int round = 0; round < 6; round++) {
            ShardsPlanner.plan(model.view(), spec).steps().forEach(steps::execute);
            model.settle();
        }
        model.write();
        model.servers.get(0).running = false;
        return model;
    }

    @Test
    void theReplicaOfAProcessThatHasEndedIsElectedAtOnce() {
        for (State ended : List.of(State.STOPPED, State.DOWN)) {
            assertThat(elections(ended, JUST_NOW)).singleElement().satisfies(election -> {
                assertThat(model.servers.get(election.replica().node().ordinal()).primaryId)
                        .isEqualTo(model.servers.get(0).id);
                assertThat(election.describe()).startsWith("Election of shop-");
            });
        }
    }

    @Test
    void aPrimaryThatIsOnlySilentIsLeftToTheNodes() {
        assertThat(elections(State.UNREACHABLE, JUST_NOW)).isEmpty();
    }

    @Test
    void aReplicaThatWasCutOffForLongerIsNotElected() {
        assertThat(elections(State.DOWN, SPEC.nodeTimeoutMillis() + 1)).isEmpty();
    }

    @Test
    void nobodyIsElectedBeforeTheReplicasHaveNoticed() {
        assertThat(elections(State.DOWN, 0, true)).isEmpty();
    }

    @Test
    void aPrimaryThatItsReplicaIsConnectedToHasNotEnded() {
        connected = true;

        assertThat(elections(State.DOWN, JUST_NOW)).isEmpty();
        assertThat(elections(State.STOPPED, JUST_NOW)).hasSize(1);
    }

    @Test
    void nobodyIsElectedWhileAnotherReplicaMayHaveMore() {
        model = formed(new ShardsSpec(3, 2, 5000, true, false, ""));
        List<ModelServer> replicas = model.servers.stream()
                .filter(server -> server.primaryId.equals(model.servers.get(0).id))
                .toList();
        assertThat(elections(State.STOPPED, JUST_NOW)).hasSize(1);

        replicas.get(0).running = false;

        assertThat(elections(State.STOPPED, JUST_NOW)).isEmpty();
    }

    private List<Election> elections(State state, long linkDownMillis) {
        return elections(state, linkDownMillis, false);
    }

    private List<Election> elections(State state, long linkDownMillis, boolean linkUp) {
        ShardsView view = new ShardsView(model.view().nodes().stream()
                .map(node -> node.isUp() ? justNow(node, linkDownMillis, linkUp) : silent(node, state))
                .toList());
        var plan = ShardsPlanner.plan(view, model.spec);
        assertThat(plan.problems()).extracting(one -> one.reason().name()).containsExactly("WaitingForFailover");
        return plan.steps().stream().map(Election.class::cast).toList();
    }

    private static ShardNode silent(ShardNode node, State state) {
        NodeView pod = node.node();
        return ShardNode.silent(
                new NodeView(pod.pod(), pod.uid(), pod.ip(), state, false, pod.roleLabel(), Data.NONE),
                node.placement());
    }

    /** Nobody is taken for failed yet. */
    private ShardNode justNow(ShardNode node, long linkDownMillis, boolean linkUp) {
        NodeView pod = node.node();
        Data data = pod.data();
        List<ClusterNodesEntry> entries = node.entries().stream()
                .map(entry -> new ClusterNodesEntry(
                        entry.id(),
                        entry.ip(),
                        entry.self(),
                        entry.primary(),
                        entry.primaryId(),
                        new Liveness(
                                false,
                                entry.liveness().connected() || connected,
                                Math.min(entry.liveness().silentMillis(), JUST_NOW)),
                        entry.claim()))
                .toList();
        return new ShardNode(
                new NodeView(
                        pod.pod(),
                        pod.uid(),
                        pod.ip(),
                        pod.state(),
                        false,
                        pod.roleLabel(),
                        new Data(
                                data.role(),
                                data.replicationId(),
                                data.previousReplicationId(),
                                data.offset(),
                                data.keys(),
                                data.primaryHost(),
                                data.linkUp() || linkUp,
                                data.version())),
                node.placement(),
                node.id(),
                node.key(),
                new Vitals(
                        node.vitals().uptimeMillis(),
                        data.linkUp() ? 0 : linkDownMillis,
                        node.vitals().stateOk(),
                        node.vitals().memory()),
                entries);
    }
}
