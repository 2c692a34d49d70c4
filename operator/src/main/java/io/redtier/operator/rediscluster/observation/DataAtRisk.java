package io.redtier.operator.rediscluster.observation;

import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.DataVolumes;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.rollout.SoleCopies;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Data at risk: what would be lost with the process of a node. Pure. */
final class DataAtRisk {

    private static final Set<State> SILENT = Set.of(State.UNREACHABLE, State.FOREIGN, State.LOADING);

    private DataAtRisk() {}

    static SoleCopies of(RedisCluster cluster, List<NodeView> nodes) {
        Map<String, String> byPod = new HashMap<>();
        nodes.forEach(node -> of(cluster, node).ifPresent(what -> byPod.put(node.pod(), what)));
        return new SoleCopies(byPod, Rollout.edit(cluster), ClusterSpec.approved(cluster), wayOut(cluster));
    }

    private static Optional<String> of(RedisCluster cluster, NodeView node) {
        boolean isReplica = node.isUp() && node.data().role() == Role.REPLICA;
        // A copy that is cut off from its source may be the last one.
        if (isReplica && (node.data().linkUp() || !Following.hasCopy(cluster))) {
            return Optional.empty();
        }
        if (ClusterSpec.isDurable(cluster)) {
            return DataVolumes.whyNotLoadable(node);
        }
        // If Redis may evict any key, no key is needed. A user who adds persistence needs them all the same.
        if (ClusterSpec.evictsAnyKey(cluster) && !ClusterSpec.isAddingPersistence(cluster)) {
            return Optional.empty();
        }
        if (node.isUp()) {
            return node.data().keys() > 0 ? Optional.of(keys(node.data().keys())) : Optional.empty();
        }
        // Where there are others, nobody is restarted while they miss what one holds that does not answer.
        boolean isOnly = !ClusterSpec.isSharded(cluster) && !ClusterSpec.hasSentinels(cluster);
        return isOnly && SILENT.contains(node.state())
                ? Optional.of("its number of keys is unknown")
                : Optional.empty();
    }

    /** By the first digit: it stands in the status, which would be written again with every write of a client. */
    private static String keys(long count) {
        long unit = 1;
        while (count / unit >= 10) {
            unit *= 10;
        }
        return unit == 1 ? count + " keys" : "at least " + count / unit * unit + " keys";
    }

    private static String wayOut(RedisCluster cluster) {
        if (ClusterSpec.isDurable(cluster)) {
            return "Find the cause (kubectl logs), and raise spec.persistence.size if the volume is full";
        }
        if (ClusterSpec.isAddingPersistence(cluster) && cluster.getSpec().getMode() == Mode.Standalone) {
            return "To keep that data, also set mode: Sentinel and replicas: 1. The replica then gets a volume and"
                    + " takes over";
        }
        return ClusterSpec.isSharded(cluster)
                ? "Set replicas: 1, and the rollout resumes automatically once the replicas are in"
                        + " sync; you can remove them afterwards"
                : "Undo the change to keep that data, or copy it to a RedisCluster with replicas or persistence first";
    }
}
