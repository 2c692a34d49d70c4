package io.redtier.operator.rediscluster.status;

import io.redtier.crds.conditions.Listing;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ApprovalOffers;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the parts that the messages of several conditions of a RedisCluster share. Pure. */
final class ConditionMessages {

    private ConditionMessages() {}

    static String transfers(ClusterState found) {
        return Listing.first(found.observation().transfers().describe()).stream()
                .map(what -> "; " + what)
                .collect(Collectors.joining());
    }

    /** With the command for each thing that a person may allow. */
    static String withApprovals(Problem problem, RedisCluster cluster) {
        return problem.message()
                + problem.approvals().stream()
                        .map(approval -> ApprovalOffers.sentence(cluster, approval))
                        .collect(Collectors.joining());
    }

    /** What nodes that answer say of themselves, a sentence each. */
    static List<String> limits(ClusterState found) {
        return found.limited().stream()
                .map(node -> node.pod() + " " + node.issue().orElseThrow().message())
                .toList();
    }

    static String missing(RedisCluster cluster, ClusterState found) {
        List<String> all = new ArrayList<>(Listing.first(found.faults().unreadyNodes()));
        all.addAll(Listing.first(limits(found)));
        found.error().ifPresent(error -> all.add(LockedOut.summary(error)));
        PodTroubles pods = new PodTroubles(cluster, found);
        List<String> troubles = pods.failures();
        // Pods that only take their time to start call for nobody's leave.
        found.plan()
                .problems()
                .forEach(problem -> all.add(troubles.isEmpty() ? problem.message() : withApprovals(problem, cluster)));
        all.addAll(Listing.first(troubles));
        all.addAll(Listing.first(found.shortcomings()));
        all.addAll(Listing.first(found.observation().transfers().describe()));
        String unready = found.nodes().stream()
                .filter(node -> !found.readyPods().contains(node.pod()))
                .map(node -> node.pod())
                .collect(Listing.names());
        if (all.isEmpty() && !unready.isEmpty()) {
            all.add("not ready: " + unready);
        }
        pods.unexplained().ifPresent(all::add);
        pods.absent().ifPresent(all::add);
        return all.isEmpty() ? "changes are in progress" : String.join("; ", all);
    }
}
