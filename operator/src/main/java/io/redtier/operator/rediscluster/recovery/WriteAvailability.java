package io.redtier.operator.rediscluster.recovery;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.WriteRejection;
import io.redtier.operator.rediscluster.sharding.Shard;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.SlotOwnership;
import io.redtier.operator.rediscluster.sharding.Slots;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Determines which slots accept writes. Outside Cluster mode, the single primary stands for all slots. Pure. */
final class WriteAvailability {

    /** A primary pings its replicas every 10 s, but a dead link stays up until {@code repl-timeout}. */
    private static final long LIVE_LINK_MILLIS = 12_000;

    private WriteAvailability() {}

    /** Returns the slots that have no writable primary, not even one that only the operator cannot reach. */
    static Slots unwritable(RedisCluster cluster, ClusterObservation seen, Set<String> readyPods) {
        // The kubelet probes from inside the pod. A ready replica may have been promoted.
        List<NodeView> hidden = seen.nodes().stream()
                .filter(node -> !node.isUp() && node.state() != NodeView.State.STOPPED)
                .filter(node -> readyPods.contains(node.pod()))
                .toList();
        return seen.topology()
                .ownership()
                .map(ownership -> withoutPrimary(
                        ownership, hidden, ClusterSpec.shards(cluster).nodeTimeoutMillis()))
                .orElseGet(() -> hasUnfencedPrimary(seen) || !hidden.isEmpty() || hasLinkToHiddenPrimary(seen.nodes())
                        ? Slots.NONE
                        : Slots.ALL);
    }

    /** Returns the slots that clients can use. */
    static Slots served(ClusterState state) {
        if (state.observation().topology().ownership().isEmpty()) {
            return state.serves()
                            && state.primary()
                                    .filter(WriteRejection::lacksReplicas)
                                    .isEmpty()
                    ? Slots.ALL
                    : Slots.NONE;
        }
        return state.servingShards().stream()
                .filter(shard -> shard.primary().vitals().stateOk())
                .map(Shard::slots)
                .reduce(Slots.NONE, Slots::and);
    }

    /** No approval helps a primary that rejects writes for another reason than the fence. */
    private static boolean hasUnfencedPrimary(ClusterObservation seen) {
        return seen.plan()
                .primary()
                .filter(node ->
                        node.isPrimary() && !(seen.sentinels().unconfirmed() && WriteRejection.lacksReplicas(node)))
                .isPresent();
    }

    private static boolean hasLinkToHiddenPrimary(List<NodeView> nodes) {
        return nodes.stream()
                .filter(node -> node.data().linkUp() && node.data().link().idleMillis() <= LIVE_LINK_MILLIS)
                .anyMatch(replica -> nodes.stream().anyMatch(node -> !node.isUp() && replica.replicates(node)));
    }

    private static Slots withoutPrimary(SlotOwnership ownership, List<NodeView> hidden, long nodeTimeoutMillis) {
        List<ShardNode> witnesses = ownership.up().toList();
        Stream<Slots> onTheBus = witnesses.stream()
                .flatMap(witness -> witness.entries().stream())
                .filter(entry -> entry.liveness().connected()
                        && !entry.liveness().failed()
                        && entry.liveness().silentMillis() <= nodeTimeoutMillis)
                .map(entry -> ownership.ownedByAbsent().getOrDefault(entry.id(), Slots.NONE));
        return Slots.ALL.without(Stream.of(
                        ownership.shards().stream().map(Shard::slots),
                        onTheBus,
                        hidden.stream().map(node -> slotsOfShard(node, witnesses)))
                .flatMap(slots -> slots)
                .reduce(Slots.NONE, Slots::and));
    }

    /** A Redis node whose shard is unknown may serve any slot. A failed entry may have another pod's address. */
    private static Slots slotsOfShard(NodeView node, List<ShardNode> witnesses) {
        return witnesses.stream()
                .flatMap(witness -> witness.entries().stream()
                        .filter(entry -> entry.ip().equals(node.ip())
                                && !entry.liveness().failed())
                        .map(entry ->
                                witness.entryOf(entry.primaryId()).orElse(entry).slots()))
                .filter(slots -> !slots.isEmpty())
                .reduce(Slots::and)
                .orElse(Slots.ALL);
    }
}
