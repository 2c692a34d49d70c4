package io.redtier.operator.rediscluster.observation;

import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Transfer;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import java.util.List;
import java.util.stream.Stream;

/** The loads, full syncs and first rewrites of all Redis nodes, which planned changes wait for. Pure. */
public record NodeTransfers(List<NodeView> nodes) {

    /** Returns one sentence for each Redis node whose transfer takes long. */
    public List<String> describe() {
        return describe(nodes.stream());
    }

    /** Returns one sentence for each replica that is in a sync loop. */
    public List<String> describeLoops() {
        return describe(nodes.stream().filter(node -> of(node).looping()));
    }

    private static List<String> describe(Stream<NodeView> selected) {
        return selected.flatMap(node -> of(node).description().map(what -> node.pod() + " " + what).stream())
                .toList();
    }

    /** Returns whether the Redis node writes its first append-only file, or waits for its primary to start a sync. */
    boolean isBusy(NodeView node) {
        return node.isWritingFiles() || awaitsSnapshot(node);
    }

    boolean areAdvancing() {
        return nodes.stream().anyMatch(node -> of(node).advancing() || (awaitsSnapshot(node) && !of(node).looping()));
    }

    /** A primary forks only once at a time, so the sync starts after its current snapshot or rewrite. */
    private boolean awaitsSnapshot(NodeView replica) {
        return !replica.data().link().copying()
                && nodes.stream()
                        .anyMatch(primary -> replica.replicates(primary)
                                && of(primary).waitingReplicas().contains(replica.ip()));
    }

    /** Returns whether the step restarts a Redis node before the files of its shard hold their data. */
    boolean hold(Step step) {
        return step instanceof Restart restart
                && !restart.urgent()
                && nodes.stream()
                        .filter(node -> node.pod().equals(restart.pod().name()))
                        .anyMatch(restarted ->
                                nodes.stream().anyMatch(node -> node.isWritingFiles() && shareData(node, restarted)));
    }

    private static boolean shareData(NodeView one, NodeView other) {
        return one.data().replicationId().equals(other.data().replicationId());
    }

    private static Transfer of(NodeView node) {
        return node.data().storage().transfer();
    }
}
