package io.redtier.operator.rediscluster.redis;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.plan.NodeIssue;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.WriteProgress;
import io.redtier.operator.rediscluster.redis.AofDamage.Stage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Rewrites append-only files after a write error has cleared, and marks the data of their Redis nodes as unsaved until
 * then. See {@link AofDamage}. Thread-safe.
 */
public final class AofRewrites {

    private static final Logger LOG = Logger.getLogger(AofRewrites.class);

    /** A rewrite that fails for lack of space fills the volume again, so each retry waits longer. */
    private static final Duration RETRY_STEP = Duration.ofSeconds(10);

    private static final int MOST_RETRY_STEPS = 6;

    private static final NodeIssue ISSUE = new NodeIssue(
            Degraded.AOF_REWRITE_PENDING,
            "may not be able to restart from its volume until its append-only file is rewritten after a write error."
                    + " Do not delete the pod. If this persists, free space on its volume or raise"
                    + " spec.persistence.size");

    private record Tracked(AofDamage damage, int attempts, Instant nextAttempt) {

        static final Tracked NEW = new Tracked(AofDamage.UNKNOWN, 0, Instant.MIN);

        Tracked after(Info info) {
            AofDamage now = damage.after(info);
            return now.stage() == Stage.INTACT
                    ? new Tracked(now, 0, Instant.MIN)
                    : new Tracked(now, attempts, nextAttempt);
        }

        Tracked attemptedAt(Instant now) {
            int steps = Math.min(attempts + 1, MOST_RETRY_STEPS);
            return new Tracked(damage, steps, now.plus(RETRY_STEP.multipliedBy(steps)));
        }
    }

    private final Slot<Map<String, Tracked>> byPodUid;
    private final Connections connections;
    private final Clock clock;

    AofRewrites(ClusterMemory memory, Connections connections, Clock clock) {
        this.byPodUid = memory.slot();
        this.connections = connections;
        this.clock = clock;
    }

    /** Records what a Redis node has reported, and returns its view with the state of its append-only file. */
    NodeView observe(String clusterUid, NodeView node, Info info) {
        Stage stage = pods(clusterUid)
                .compute(node.uid(), (uid, before) -> (before == null ? Tracked.NEW : before).after(info))
                .damage()
                .stage();
        return stage == Stage.INTACT ? node : unsaved(node, node.issue().or(() -> Optional.of(ISSUE)));
    }

    /** Returns the view of a Redis node that does not answer. If its process still runs, the last known state applies. */
    NodeView recall(String clusterUid, NodeView node) {
        Stage stage =
                pods(clusterUid).getOrDefault(node.uid(), Tracked.NEW).damage().stage();
        return stage == Stage.INTACT || node.state() != NodeView.State.UNREACHABLE ? node : unsaved(node, node.issue());
    }

    /** Forgets all other pods of a RedisCluster. */
    void keepOnly(String clusterUid, Set<String> podUids) {
        pods(clusterUid).keySet().retainAll(podUids);
    }

    /** Starts the rewrites that are due on these Redis nodes, which have just been observed. */
    public void startDue(List<NodeView> nodes, ClusterCredentials credentials) {
        Map<String, Tracked> pods = pods(credentials.clusterUid());
        for (NodeView node : nodes) {
            Tracked tracked = pods.getOrDefault(node.uid(), Tracked.NEW);
            if (node.isUp()
                    && tracked.damage().stage() == Stage.REWRITE_DUE
                    && !clock.instant().isBefore(tracked.nextAttempt())) {
                pods.put(node.uid(), tracked.attemptedAt(clock.instant()));
                start(node, credentials);
            }
        }
    }

    private void start(NodeView node, ClusterCredentials credentials) {
        try {
            connections
                    .standing()
                    .ask(
                            node.uid(),
                            credentials,
                            () -> connections.redis(node.ip(), credentials),
                            jedis -> rewrite(jedis, node));
            LOG.infof("Rewriting the append-only file of %s after a write error", node.pod());
        } catch (JedisException e) {
            LOG.warnf(
                    "Rewriting the append-only file of %s failed and will be retried: %s", node.pod(), e.getMessage());
        }
    }

    private static String rewrite(Jedis jedis, NodeView node) {
        NodeIdentity.require(jedis, node.pod(), node.uid());
        return jedis.bgrewriteaof();
    }

    private Map<String, Tracked> pods(String clusterUid) {
        return byPodUid.computeIfAbsent(clusterUid, uid -> new ConcurrentHashMap<>());
    }

    private static NodeView unsaved(NodeView node, Optional<NodeIssue> issue) {
        Data was = node.data();
        Data data = new Data(
                was.role(),
                was.position(),
                was.keys(),
                was.link(),
                was.version(),
                true,
                was.valkey(),
                WriteProgress.UNKNOWN);
        return new NodeView(
                node.pod(), node.uid(), node.ip(), node.state(), node.terminating(), node.roleLabel(), data, issue);
    }
}
