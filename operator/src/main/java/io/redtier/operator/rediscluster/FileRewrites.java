package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RewriteRoom;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.observation.RiskyForks;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.RiskyFork;
import io.redtier.operator.rediscluster.redis.TopologyObserver;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;

/** Rewrites the files that restore a Redis node's persistence, if its container has room for the fork. Thread-safe. */
@Singleton
final class FileRewrites {
    private final TopologyObserver observer;

    FileRewrites(TopologyObserver observer) {
        this.observer = observer;
    }

    RiskyForks riskyForks(Reconciliation pass, Observed observed) {
        RedisCluster cluster = pass.cluster;
        List<RiskyFork> forks = observer.aofRewrites()
                .riskyForks(
                        observed.nodes().nodes(),
                        observed.credentials().clusterUid(),
                        node -> room(node, cluster, pass.context),
                        node -> hasVolume(node, observed)
                                && RedisConf.lacksSnapshots(
                                        cluster,
                                        observed.config()
                                                .readings()
                                                .of(node.pod())
                                                .orElse(Map.of())));
        return RiskyForks.decide(forks, observed.nodes(), ClusterSpec.approved(cluster));
    }

    /** Starts the rewrites that are due, and returns the state without the slot moves whose fork has no room. */
    ClusterState startDue(Reconciliation pass, Observed observed, ClusterState planned) {
        RiskyForks forks = riskyForks(pass, observed);
        ClusterState state = forks.applyTo(planned);
        observer.aofRewrites()
                .startDue(
                        state.nodes(),
                        observed.credentials(),
                        node -> forks.room(node, room(node, pass.cluster, pass.context)));
        return state;
    }

    private static boolean hasVolume(NodeView node, Observed observed) {
        return observed.pods().data().stream().noneMatch(pod -> pod.name().equals(node.pod()) && pod.ephemeral());
    }

    private static RewriteRoom room(NodeView node, RedisCluster cluster, Context<RedisCluster> context) {
        return context.getSecondaryResourcesAsStream(Pod.class)
                .filter(pod -> node.uid().equals(pod.getMetadata().getUid()))
                .findFirst()
                .map(pod -> RewriteRoom.of(cluster, pod))
                .orElse(RewriteRoom.NONE);
    }
}
