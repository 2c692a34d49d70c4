package io.redtier.operator.rediscluster.sentinel;

import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.SentinelView;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Whether the sentinels could replace the primary if it failed now. Immutable; built by a pure function.
 *
 * @param cutOff names of the sentinel pods that cannot reach a primary that works
 * @param problem why no failover is possible; empty if one is, and while there is no primary
 */
public record SentinelQuorum(Set<String> cutOff, Optional<String> problem) {

    /** Without sentinels, or without a primary. */
    public static final SentinelQuorum NONE = new SentinelQuorum(Set.of(), Optional.empty());

    /** A primary that was busy is suspected for a moment after it answers again. */
    private static final long CUT_OFF_MILLIS = 15_000;

    /** Compares what the sentinels say with the primary that the operator sees. */
    public static SentinelQuorum of(ClusterView view, TopologySpec spec, Optional<NodeView> primary) {
        if (spec.sentinels() == 0 || primary.filter(NodeView::isPrimary).isEmpty()) {
            return NONE;
        }
        Set<String> cutOff = view.livingSentinels()
                .filter(sentinel -> sentinel.watches(primary.get().ip()))
                .filter(sentinel -> sentinel.watch().orElseThrow().suspicion().downMillis() >= CUT_OFF_MILLIS)
                .map(SentinelView::pod)
                .collect(Collectors.toUnmodifiableSet());
        long working = view.watches().count() - cutOff.size();
        int needed = Math.max(spec.settings().quorum(), spec.sentinels() / 2 + 1);
        return new SentinelQuorum(
                cutOff,
                working >= needed
                        ? Optional.empty()
                        : Optional.of("automatic failover does not work: " + working + " of " + spec.sentinels()
                                + " sentinels can reach " + primary.get().pod() + ", and " + needed
                                + " are needed; check the logs of the sentinel pods"));
    }
}
