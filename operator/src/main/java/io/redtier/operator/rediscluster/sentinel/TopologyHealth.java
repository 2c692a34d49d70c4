package io.redtier.operator.rediscluster.sentinel;

import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.PodSentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Health of a topology: what it lacks of what the spec asks for. Pure. */
public final class TopologyHealth {

    private TopologyHealth() {}

    /** One sentence for everything that is missing; empty when nothing is. */
    public static List<String> shortcomings(ClusterView view, TopologySpec spec, Optional<NodeView> primary) {
        List<String> missing = new ArrayList<>();
        PodSentences pods = new PodSentences();
        if (primary.filter(NodeView::isPrimary).isEmpty()) {
            missing.add("there is no primary");
            view.nodes().stream()
                    .filter(node -> node.ordinal() < spec.dataPods() && !node.isUp())
                    .forEach(node -> silence(node).ifPresent(what -> pods.add(node.pod(), what)));
            missing.addAll(pods.all());
            return missing;
        }
        for (NodeView node : view.nodes()) {
            if (node.ordinal() < spec.dataPods()
                    && node.ordinal() != primary.get().ordinal()) {
                lack(node, primary.get()).ifPresent(what -> pods.add(node.pod(), what));
            }
        }
        missing.addAll(pods.all());
        if (spec.sentinels() > 0) {
            sentinels(view, spec, primary.get(), missing);
        }
        return missing;
    }

    static Optional<String> lack(NodeView node, NodeView primary) {
        return silence(node)
                .or(() -> !node.replicates(primary)
                        ? Optional.of("does not replicate from " + primary.pod())
                        : node.data().linkUp()
                                ? Optional.empty()
                                : Optional.of("is not in sync with " + primary.pod()));
    }

    /** Why it can't be asked; empty when it can. */
    static Optional<String> silence(NodeView node) {
        return switch (node.state()) {
            case UNUSED, STOPPED -> Optional.of("is not ready");
            case DOWN -> Optional.of("is not ready (Redis is not listening)");
            case UNREACHABLE -> Optional.of(node.silence());
            case FOREIGN -> Optional.of("rejects the password or is a different Redis server");
            case LOADING -> Optional.of("is loading its data");
            case UP -> Optional.empty();
        };
    }

    private static void sentinels(ClusterView view, TopologySpec spec, NodeView primary, List<String> missing) {
        long watching = view.livingSentinels()
                .filter(sentinel -> sentinel.watches(primary.ip()))
                .count();
        if (watching < spec.sentinels()) {
            missing.add(watching + " of " + spec.sentinels() + " sentinels monitor " + primary.pod());
            return;
        }
        Set<String> others = view.nodes().stream()
                .filter(node -> node.replicates(primary))
                .map(NodeView::ip)
                .collect(Collectors.toSet());
        boolean complete = view.watches()
                .allMatch(watch -> watch.sentinels().size() >= spec.sentinels() - 1
                        && watch.replicas().containsAll(others));
        if (!complete) {
            missing.add("the sentinels have not discovered all replicas and each other yet");
        }
    }
}
