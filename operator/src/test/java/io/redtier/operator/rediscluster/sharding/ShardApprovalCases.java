package io.redtier.operator.rediscluster.sharding;

import static io.redtier.operator.rediscluster.sharding.ShardsApprovalTest.formed;
import static io.redtier.operator.rediscluster.sharding.ShardsApprovalTest.heal;
import static io.redtier.operator.rediscluster.sharding.ShardsApprovalTest.spec;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.ShardedObservation;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.status.ApprovalCase;
import java.util.List;
import java.util.stream.Stream;

/** Situations in Cluster mode that need an approval. */
public final class ShardApprovalCases {

    private ShardApprovalCases() {}

    public static ApprovalCase missingPrimaries() {
        ModelCluster model = formed(2, true);
        List<Shard> shards = SlotOwnership.of(model.view()).shards();
        Stream.of(
                        shards.get(0).primary(),
                        shards.get(1).primary(),
                        shards.get(0).replicas().get(0))
                .forEach(node -> model.stop(node.node().ordinal()));
        return of(model, "Takeover by .*");
    }

    public static ApprovalCase missingShard() {
        ModelCluster model = formed(0, true);
        model.stop(1);
        return of(model, "AddSlots 5461-10921 to shop-0");
    }

    /** Returns three shards without replicas. The first one runs, and the other two pods have this UID. */
    public static ClusterState outage(State second, State third, String uid) {
        ModelCluster model = formed(0, true);
        List<State> states = List.of(State.UP, second, third);
        Stream.of(1, 2).filter(i -> states.get(i) == State.STOPPED).forEach(model::stop);
        model.settle();
        List<ShardNode> nodes = model.view().nodes().stream()
                .map(node -> {
                    State state = states.get(node.node().ordinal());
                    NodeView silent = new NodeView(
                            node.pod(),
                            uid,
                            node.ip(),
                            state,
                            false,
                            "",
                            node.node().data());
                    return state == State.UP ? node : ShardNode.silent(silent, node.placement());
                })
                .toList();
        return ApprovalCase.state(ShardedObservation.of(of(model, "").cluster(), new ShardsView(nodes), 3, false));
    }

    public static ApprovalCase keysOfUnassignedSlots() {
        ModelCluster model = formed(0, true);
        ModelServer lost = model.servers.get(1);
        int[] data = lost.data.clone();
        lost.beginAnew("abcdabcd");
        System.arraycopy(data, 0, lost.data, 0, data.length);
        model.servers.forEach(
                server -> server.table.values().removeIf(row -> row.slots().contains(6000)));
        model.settle();
        heal(model);
        return of(model, "AddSlots 5461-10921 to shop-1");
    }

    public static ApprovalCase keysWithoutAShard() {
        ModelCluster model = formed(1, true);
        ModelServer astray = model.servers.get(5);
        astray.primaryId = "";
        astray.masterHost = "";
        astray.data[3] = 7;
        return of(model, "Erase shop-5");
    }

    public static ApprovalCase foreignNode() {
        ModelCluster model = formed(1, true);
        return of(model, "Forget " + model.letIn(0).id + " on .*");
    }

    public static ApprovalCase missingExcessPod() {
        ModelCluster model = formed(2, true).as(spec(1, true, ""));
        heal(model);
        model.stop(8);
        ApprovalCase planned = of(model, "");
        return new ApprovalCase(planned.cluster(), () -> {
            ClusterState state = planned.reconcile().get().state();
            return new ApprovalCase.Outcome(
                    state, List.of(), state.observation().topology().dataPods() == 6);
        });
    }

    private static ApprovalCase of(ModelCluster model, String step) {
        model.settle();
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().setReplicas(model.spec.replicas());
        cluster.getSpec().setPersistence(Specs.persistent().getSpec().getPersistence());
        ShardsView view = model.view();
        return ApprovalCase.ofPlan(
                cluster, () -> ShardedObservation.of(cluster, view, view.nodes().size(), false), step);
    }
}
