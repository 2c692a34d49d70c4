package io.redtier.operator.rediscluster.discard;

import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.WriteProgress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Evidence that the deletion of a primary's pod has lost no writes. Replication IDs cannot show this if the successor
 * restarts too. Immutable.
 *
 * @param deleted whether the pod was deleted while the primary was reachable
 * @param copies the pods that have all observed writes, each with the offset that its snapshot must have reached
 */
record Shutdown(boolean deleted, Map<String, Long> copies) {

    static final Shutdown NONE = new Shutdown(false, Map.of());

    /** Returns the evidence after an observation in which the primary, or the demoted primary, has answered. */
    Shutdown afterReply(NodeView primary, List<NodeView> others, Map<String, UnreplicatedChanges> lags) {
        Map<String, Long> next = new HashMap<>(copies);
        List<NodeView> replicas =
                others.stream().filter(other -> other.isInSyncWith(primary)).toList();
        replicas.forEach(replica -> next.put(replica.pod(), replica.data().offset()));
        // The preStop hook demotes a primary only after its successor has caught up.
        if (primary.isPrimary() || !primary.terminating()) {
            next.keySet()
                    .removeIf(pod -> !lags.containsKey(pod) || lags.get(pod).count() > 0);
        }
        replicas.stream().filter(replica -> !replica.isCloseBehind(primary)).forEach(late -> next.remove(late.pod()));
        return new Shutdown(primary.terminating() || (deleted && replicas.isEmpty()), next);
    }

    Shutdown afterDeletion() {
        return new Shutdown(true, copies);
    }

    /** Returns the evidence for a primary that has restarted as a primary, and may not know its successor yet. */
    Shutdown afterRestart(Data restarted) {
        if (!deleted || restarted.progress().changes() > 0) {
            return NONE;
        }
        Map<String, Long> next = new HashMap<>(copies);
        next.replaceAll((pod, offset) -> Math.max(offset, restarted.progress().forkOffset() - History.PING_BYTES));
        return new Shutdown(true, next);
    }

    /** Removes the copies that are empty, have loaded incomplete files, or were overwritten from another source. */
    Shutdown withoutLostCopies(Data primary, List<NodeView> others) {
        Map<String, Long> next = new HashMap<>(copies);
        for (NodeView node : others) {
            if (next.containsKey(node.pod()) && node.isUp() && hasLostData(node, primary, others)) {
                next.remove(node.pod());
            }
        }
        return new Shutdown(deleted, next);
    }

    private boolean hasLostData(NodeView node, Data primary, List<NodeView> others) {
        return node.hasLoadedIncompleteFiles()
                || (node.data().keys() == 0 && primary.keys() > 0)
                || others.stream().anyMatch(source -> node.isInSyncWith(source) && !copies.containsKey(source.pod()));
    }

    /** Returns whether the pod was deleted while another Redis node had all observed writes. */
    boolean isGraceful() {
        return deleted && !copies.isEmpty();
    }

    /** Returns whether the new primary had all observed writes, and has kept them through any restart. */
    boolean isPreservedBy(NodeView successor) {
        Long offset = copies.get(successor.pod());
        WriteProgress progress = successor.data().progress();
        // A restarted node forgets its fork when its first replica connects, but starts its backlog at the loaded
        // offset.
        long inherited = progress.forkOffset() >= 0 ? progress.forkOffset() : progress.backlogStart() - 1;
        return deleted && offset != null && (successor.data().storage().appendOnly() || inherited >= offset);
    }
}
