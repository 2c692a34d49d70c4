package io.redtier.operator.rediscluster.discard;

import io.redtier.operator.rediscluster.discard.Discard.Period;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Switchover;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Follows the history of each primary until the node has copied a successor. Start with {@link #NONE}, and pass each
 * observation to the result of the previous one. Immutable.
 */
public final class Histories {

    public static final Histories NONE = ofUnobserved(Set.of());

    private final Map<String, History> byPod;
    private final Set<String> unobserved;
    private final List<NodeView> previous;
    private final Agreements agreements;
    private final List<Discard> discards;

    private Histories(
            Map<String, History> byPod,
            Set<String> unobserved,
            List<NodeView> previous,
            Agreements agreements,
            List<Discard> discards) {
        this.agreements = agreements;
        this.unobserved = Set.copyOf(unobserved);
        this.previous = List.copyOf(previous);
        this.byPod = byPod;
        this.discards = List.copyOf(discards);
    }

    /**
     * Returns the state of an operator that has just started.
     *
     * @param primaries the pods that the previous operator last reported as primaries
     */
    public static Histories ofUnobserved(Set<String> primaries) {
        return new Histories(Map.of(), primaries, List.of(), Agreements.NONE, List.of());
    }

    /** @param nodes all Redis nodes of the RedisCluster, including those that do not answer */
    public Histories after(List<NodeView> nodes, Instant now) {
        Map<String, History> next = new HashMap<>();
        List<Discard> found = new ArrayList<>();
        for (NodeView node : nodes) {
            History history = byPod.get(node.pod());
            history = history == null ? null : history.after(node, nodes);
            if (history != null && history.isOverwritten(node)) {
                history.discard(
                                node,
                                nodes,
                                copiedBy(node, nodes),
                                new Period(agreements.withPrimaryOf(node, nodes), now))
                        .ifPresent(found::add);
            } else if (history != null && !history.isContinuedBy(node, nodes)) {
                next.put(node.pod(), history);
            } else if (node.isPrimary()) {
                History started = history == null ? History.of(node) : history.continuedBy(node);
                next.put(node.pod(), started.after(node, nodes));
            }
        }
        Set<String> stillUnobserved = new HashSet<>();
        for (NodeView node : nodes) {
            if (!unobserved.contains(node.pod()) || node.isPrimary()) {
                continue;
            }
            if (!node.isUp() || !node.data().linkUp()) {
                stillUnobserved.add(node.pod());
            } else if (node.data().previousReplicationId().isEmpty()) {
                // A partial resynchronization, which loses nothing, would have kept the previous replication ID.
                found.add(new Discard(node.pod(), "", 0, OptionalLong.empty(), 0, new Period(Optional.empty(), now)));
            }
        }
        return new Histories(next, stillUnobserved, nodes, agreements.after(nodes, now), found);
    }

    /**
     * Records that a switchover from {@code pod} has completed. It proves that the successor has all writes, unless it
     * took so long that the pause may have expired.
     */
    public Histories afterSwitchover(String pod, Duration took) {
        Map<String, History> next = new HashMap<>(byPod);
        if (took.toMillis() < Switchover.PAUSE_MILLIS) {
            next.computeIfPresent(pod, (name, history) -> history.afterSwitchover());
        }
        return new Histories(next, unobserved, previous, agreements, List.of());
    }

    /** Records an approved change of the topology, such as an election, which may give up a deleted primary's writes. */
    public Histories afterApproval() {
        Map<String, History> next = new HashMap<>(byPod);
        next.replaceAll((pod, history) -> history.afterApproval());
        return new Histories(next, unobserved, previous, agreements, List.of());
    }

    /**
     * Returns how many changes the replica's primary has made since the previous observation. Empty if that is unknown,
     * or if the replica had already copied the primary by then.
     */
    private OptionalLong copiedBy(NodeView replica, List<NodeView> nodes) {
        return nodes.stream()
                .filter(replica::replicates)
                .map(primary -> primary.data().progress())
                .flatMapToLong(now -> previous.stream()
                        .map(NodeView::data)
                        .filter(before -> now.continues(before.progress()))
                        .filter(before ->
                                before.offset() < replica.data().progress().backlogStart())
                        .mapToLong(before -> now.changes() - before.progress().changes()))
                .findFirst();
    }

    /** Returns the discards that the last observation revealed. Each discard is returned once. */
    public List<Discard> discards() {
        return discards;
    }
}
