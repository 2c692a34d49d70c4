package io.redtier.operator.rediscluster.discard;

import io.redtier.operator.rediscluster.discard.Discard.Period;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.WriteProgress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What is known about the history of one primary. Immutable.
 *
 * @param uid of the pod
 * @param last the node's data when it was last observed in this history
 * @param lags what each other node lacks, by pod
 * @param successor the pod that was promoted from this history; empty while none is known
 * @param forkOffset where the successor's history branches off; negative while none is known
 * @param switchedOver whether a switchover demoted the node while its writes were paused, after its replicas had caught up
 */
record History(
        String uid,
        Data last,
        Map<String, UnreplicatedChanges> lags,
        String successor,
        long forkOffset,
        Sighting sighting,
        boolean switchedOver,
        Shutdown shutdown) {

    /** A primary sends PING to its replicas even while its writes are paused. Every write is longer. */
    static final int PING_BYTES = 14;

    /** How the node was last observed. */
    enum Sighting {
        PRIMARY,
        /** It did not answer, and may have accepted writes. */
        UNREACHABLE,
        /** It ran as a primary although it had a successor. */
        REPLACED,
        /** It was a replica already, and still had its own data. */
        DEMOTED
    }

    static History of(NodeView primary) {
        return new History(primary.uid(), primary.data(), Map.of(), "", -1, Sighting.PRIMARY, false, Shutdown.NONE);
    }

    /** Returns the next history of a node that is a primary again. */
    History continuedBy(NodeView primary) {
        Shutdown kept = primary.uid().equals(uid) ? Shutdown.NONE : shutdown.afterRestart(primary.data());
        return new History(primary.uid(), primary.data(), Map.of(), "", -1, Sighting.PRIMARY, false, kept);
    }

    History afterSwitchover() {
        return new History(uid, last, lags, successor, forkOffset, sighting, true, shutdown);
    }

    /** A deleted primary without a known successor may have accepted writes after its replicas had stopped. */
    History afterApproval() {
        boolean givenUp = shutdown.deleted() && sighting == Sighting.PRIMARY && forkOffset < 0;
        Sighting now = givenUp ? Sighting.UNREACHABLE : sighting;
        return new History(uid, last, lags, successor, forkOffset, now, switchedOver, Shutdown.NONE);
    }

    History after(NodeView node, List<NodeView> nodes) {
        List<NodeView> others = nodes.stream().filter(other -> other != node).toList();
        Optional<NodeView> promoted = others.stream()
                .filter(NodeView::isPrimary)
                .filter(other -> other.data().previousReplicationId().equals(last.replicationId()))
                .min(Comparator.comparingLong(other -> other.data().progress().forkOffset()));
        long fork = promoted.map(other -> other.data().progress().forkOffset()).orElse(forkOffset);
        String next = promoted.map(NodeView::pod).orElse(successor);
        boolean seen = isIn(node) && isSameProcess(node);
        Map<String, UnreplicatedChanges> counts = new HashMap<>();
        for (NodeView other : others) {
            Optional<Data> replica = Optional.of(other).filter(this::isIn).map(NodeView::data);
            UnreplicatedChanges lag = lag(other.pod());
            counts.put(other.pod(), seen ? lag.after(last, node.data(), replica) : lag.after(replica));
        }
        Shutdown evidence = shutdown.withoutLostCopies(last, others);
        if (seen) {
            Sighting now =
                    !node.isPrimary() ? Sighting.DEMOTED : promoted.isEmpty() ? Sighting.PRIMARY : Sighting.REPLACED;
            return new History(
                    uid, node.data(), counts, next, fork, now, switchedOver, evidence.afterReply(node, others, counts));
        }
        // A terminating primary that already has a successor has handed over. Redis is also silent while it shuts down.
        boolean cutOff = node.state() == State.UNREACHABLE
                && node.uid().equals(uid)
                && (!node.terminating() || (fork < 0 && !evidence.isGraceful()))
                && sighting != Sighting.DEMOTED;
        if (cutOff || sighting == Sighting.UNREACHABLE) {
            return new History(
                    uid, last, counts, next, fork, Sighting.UNREACHABLE, switchedOver && !cutOff, Shutdown.NONE);
        }
        boolean deleted = node.terminating() || !uid.equals(node.uid());
        return new History(
                uid, last, counts, next, fork, sighting, switchedOver, deleted ? evidence.afterDeletion() : evidence);
    }

    /** Returns whether the node has become a replica in another history. */
    boolean isOverwritten(NodeView node) {
        return node.isUp() && node.data().linkUp() && !isIn(node);
    }

    /** Returns whether the node is a primary again, with a new replication ID, and is not about to be demoted. */
    boolean isContinuedBy(NodeView node, List<NodeView> nodes) {
        return node.isPrimary()
                && !(isIn(node) && isSameProcess(node))
                && (forkOffset < 0
                        || !node.data().previousReplicationId().isEmpty()
                        || nodes.stream().anyMatch(other -> other.isInSyncWith(node)));
    }

    /**
     * Returns what was lost when the node was overwritten.
     *
     * @param copied how many changes the node may have received from its new primary since the previous observation
     */
    Optional<Discard> discard(NodeView node, List<NodeView> nodes, OptionalLong copied, Period period) {
        // Only a partial resynchronization, which loses nothing, keeps the previous replication ID.
        if (isSameProcess(node) && node.data().previousReplicationId().equals(last.replicationId())) {
            return Optional.empty();
        }
        if (forkOffset < 0) {
            boolean preserved = nodes.stream().filter(node::replicates).anyMatch(shutdown::isPreservedBy);
            return preserved ? Optional.empty() : withoutSuccessor(node, period);
        }
        UnreplicatedChanges lag = lag(successor);
        long bytes = Math.max(0, last.offset() - forkOffset);
        long seen = bytes > 0 ? lag.count() : 0;
        // The counters are relative to the successor, whose data the node's primary may no longer have.
        OptionalLong unseen =
                period.start().isPresent() ? unseenChanges(node.data().progress(), lag) : OptionalLong.empty();
        long own = unseen.isPresent() && copied.isPresent() ? Math.max(0, unseen.getAsLong() - copied.getAsLong()) : 0;
        // A primary that was last observed beyond the fork has replicated none of its later changes.
        long least = bytes > 0
                ? Math.max(0, seen - lag.uncertain(forkOffset)) + own
                : Math.max(0, own - lag.uncertain(forkOffset));
        boolean possible = (bytes > 0 && lag.mayExist()) || (unseen.orElse(1) > 0 && mayHaveWrittenUnseen(node));
        boolean replicated = switchedOver
                || (sighting == Sighting.DEMOTED && bytes == PING_BYTES)
                || (shutdown.deleted() && bytes <= PING_BYTES);
        boolean lost = least > 0 || (possible && !replicated);
        OptionalLong most = unseen.isPresent() && (lag.exact() || bytes == 0)
                ? OptionalLong.of(seen + unseen.getAsLong())
                : OptionalLong.empty();
        return lost
                ? Optional.of(new Discard(node.pod(), last.replicationId(), least, most, bytes, period))
                : Optional.empty();
    }

    /** Returns the changes since the node was last observed, without those that its successor is known to have. */
    private OptionalLong unseenChanges(WriteProgress now, UnreplicatedChanges lag) {
        if (sighting == Sighting.DEMOTED) {
            return OptionalLong.of(0);
        }
        return now.continues(last.progress())
                ? OptionalLong.of(Math.max(0, now.changes() - last.progress().changes() - lag.replicatedUnseen()))
                : OptionalLong.empty();
    }

    private boolean mayHaveWrittenUnseen(NodeView node) {
        return sighting == Sighting.UNREACHABLE || sighting == Sighting.PRIMARY && isSameProcess(node);
    }

    /** The new primary has restarted or has another origin, so the histories cannot be compared. */
    private Optional<Discard> withoutSuccessor(NodeView node, Period period) {
        boolean lost = sighting == Sighting.UNREACHABLE
                || last.keys() > 0
                || last.progress().changes() > 0;
        return Optional.of(new Discard(node.pod(), last.replicationId(), 0, OptionalLong.empty(), 0, period))
                .filter(any -> lost);
    }

    private UnreplicatedChanges lag(String pod) {
        return lags.getOrDefault(pod, UnreplicatedChanges.UNKNOWN);
    }

    private boolean isIn(NodeView node) {
        return node.isUp() && node.data().replicationId().equals(last.replicationId());
    }

    private boolean isSameProcess(NodeView node) {
        return node.data().progress().runId().equals(last.progress().runId());
    }
}
