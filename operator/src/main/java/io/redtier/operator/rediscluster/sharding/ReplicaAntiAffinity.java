package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.plan.PodPlacement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Replica placement: keeps the copies of a slot on different machines first, then in different zones. Pure. */
final class ReplicaAntiAffinity {

    private static final int SAME_MACHINE = 10;
    private static final int SAME_ZONE = 1;

    /** The least gain of an exchange that separates copies by machine; one that gains less is about zones. */
    static final int OTHER_MACHINE = SAME_MACHINE / 2;

    private ReplicaAntiAffinity() {}

    /** A node and the shard that it is to replicate. */
    record Assignment(ShardNode node, Shard shard) {}

    /**
     * Chooses {@code count} of {@code candidates} as primaries, away from the machines and zones of the existing ones.
     */
    static List<ShardNode> primaries(List<ShardNode> candidates, List<ShardNode> existing, int count) {
        List<ShardNode> left = new ArrayList<>(candidates);
        List<ShardNode> chosen = new ArrayList<>();
        while (chosen.size() < count && !left.isEmpty()) {
            ShardNode next = left.stream()
                    .min(Comparator.<ShardNode>comparingInt(
                                    node -> cost(node, Stream.concat(existing.stream(), chosen.stream())))
                            .thenComparingInt(node -> node.node().ordinal()))
                    .orElseThrow();
            chosen.add(next);
            left.remove(next);
        }
        return chosen;
    }

    /**
     * Gives each of {@code nodes} to one of {@code places} (a shard stands there once for each replica that it lacks),
     * as many as there are of both. Pairs are exchanged until no exchange keeps copies further apart.
     */
    static List<Assignment> replicas(List<ShardNode> nodes, List<Shard> places) {
        List<Assignment> all = new ArrayList<>();
        List<ShardNode> left = new ArrayList<>(nodes);
        for (Shard shard : places) {
            left.stream()
                    .min(Comparator.<ShardNode>comparingInt(node -> cost(node, companions(all, shard)))
                            .thenComparingInt(node -> node.node().ordinal()))
                    .ifPresent(node -> {
                        left.remove(node);
                        all.add(new Assignment(node, shard));
                    });
        }
        boolean better = true;
        while (better) {
            better = false;
            for (int i = 0; i < all.size(); i++) {
                for (int j = i + 1; j < all.size(); j++) {
                    better |= exchange(all, i, j);
                }
            }
        }
        return all;
    }

    private static boolean exchange(List<Assignment> all, int i, int j) {
        Assignment one = all.get(i);
        Assignment other = all.get(j);
        if (one.shard().equals(other.shard())) {
            return false;
        }
        List<Assignment> rest = new ArrayList<>(all);
        rest.removeAll(List.of(one, other));
        int now = cost(one.node(), companions(rest, one.shard())) + cost(other.node(), companions(rest, other.shard()));
        int then =
                cost(one.node(), companions(rest, other.shard())) + cost(other.node(), companions(rest, one.shard()));
        if (then >= now) {
            return false;
        }
        all.set(i, new Assignment(other.node(), one.shard()));
        all.set(j, new Assignment(one.node(), other.shard()));
        return true;
    }

    /** Nodes that have copies of the shard, or are to get them. */
    private static Stream<ShardNode> companions(List<Assignment> assigned, Shard shard) {
        return Stream.concat(
                shard.members(),
                assigned.stream()
                        .filter(assignment -> assignment.shard().equals(shard))
                        .map(Assignment::node));
    }

    /**
     * The shard that should get {@code node} in exchange for one of its replicas, so that copies are further apart;
     * empty where no exchange helps.
     *
     * @param least what is to be gained at least, 1 for anything
     */
    static Optional<Shard> exchange(ShardNode node, List<ShardNode> companions, List<Shard> others, int least) {
        Shard best = null;
        int most = least - 1;
        for (Shard shard : others) {
            for (ShardNode replica : shard.replicas()) {
                int gain = cost(node, companions.stream())
                        + cost(replica, shard.membersBut(replica))
                        - cost(node, shard.membersBut(replica))
                        - cost(replica, companions.stream());
                if (gain > most) {
                    most = gain;
                    best = shard;
                }
            }
        }
        return Optional.ofNullable(best);
    }

    /** How close the copies of a slot are, the more the closer. */
    static int cost(ShardNode node, Stream<ShardNode> others) {
        PodPlacement own = node.placement();
        return others.map(ShardNode::placement)
                .mapToInt(other -> (isSame(own.machine(), other.machine()) ? SAME_MACHINE : 0)
                        + (isSame(own.zone(), other.zone()) ? SAME_ZONE : 0))
                .sum();
    }

    private static boolean isSame(String one, String other) {
        return !one.isEmpty() && one.equals(other);
    }
}
