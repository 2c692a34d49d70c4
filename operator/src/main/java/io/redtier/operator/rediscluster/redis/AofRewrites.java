package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.model.RewriteRoom;
import io.redtier.operator.rediscluster.plan.NodeIssue;
import io.redtier.operator.rediscluster.plan.NodeStorage;
import io.redtier.operator.rediscluster.plan.NodeStorage.FileState;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.RiskyFork;
import io.redtier.operator.rediscluster.plan.WriteProgress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jboss.logging.Logger;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Adds the {@link AofState} to the views of Redis nodes. Rewrites append-only files that are damaged, whose last rewrite has
 * failed, or that were turned off. Thread-safe.
 */
public final class AofRewrites {

    public static final String APPEND_ONLY = "appendonly";

    private static final Logger LOG = Logger.getLogger(AofRewrites.class);

    /** A rewrite that fails for lack of space fills the volume again, so each retry waits longer. */
    private static final Duration RETRY_STEP = Duration.ofSeconds(10);

    private static final int MOST_RETRY_STEPS = 6;

    /** A file that is intact can wait longer, while the operator's retries can make Redis reject writes. */
    private static final Duration FAILED_RETRY_STEP = Duration.ofMinutes(1);

    private record Tracked(AofState file, int attempts, Instant nextAttempt) {

        static final Tracked NEW = new Tracked(AofState.UNKNOWN, 0, Instant.MIN);

        Tracked after(Info info, boolean turnedOff) {
            AofState now = file.after(info, turnedOff);
            return now.issue().equals(file.issue())
                    ? new Tracked(now, attempts, nextAttempt)
                    : new Tracked(now, 0, Instant.MIN);
        }

        Tracked attemptedAt(Instant now) {
            int steps = Math.min(attempts + 1, MOST_RETRY_STEPS);
            Duration step = file.failed() && !file.isDamaged() ? FAILED_RETRY_STEP : RETRY_STEP;
            return new Tracked(file, steps, now.plus(step.multipliedBy(steps)));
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

    /** Returns whether a pod with a volume has no append-only file. The directive is read only if the spec asks for one. */
    static boolean isTurnedOff(PodRef pod, ObservedNodeConfig readings) {
        return !pod.ephemeral()
                && "no".equals(readings.of(pod.name()).orElse(Map.of()).get(APPEND_ONLY));
    }

    /** Records what a Redis node has reported, and returns its view with the state of its append-only file. */
    NodeView observe(String clusterUid, NodeView node, Info info, boolean turnedOff) {
        AofState file = pods(clusterUid)
                .compute(node.uid(), (uid, before) -> (before == null ? Tracked.NEW : before).after(info, turnedOff))
                .file();
        FileState state = node.hasLoadedIncompleteFiles()
                ? node.data().storage().files()
                : file.first().state();
        return view(node, file, state, node.issue().or(file::issue));
    }

    /** Returns the view of a Redis node that does not answer. If its process still runs, the last known state applies. */
    NodeView recall(String clusterUid, NodeView node) {
        AofState file = pods(clusterUid).getOrDefault(node.uid(), Tracked.NEW).file();
        // A Redis that is blocked does not complete its rewrite.
        FileState state = file.first().state() == FileState.BEING_WRITTEN
                ? FileState.NOT_WRITTEN
                : file.first().state();
        return node.state() == NodeView.State.UNREACHABLE ? view(node, file, state, node.issue()) : node;
    }

    /** Forgets all other pods of a RedisCluster. */
    void keepOnly(String clusterUid, Set<String> podUids) {
        pods(clusterUid).keySet().retainAll(podUids);
    }

    /** Returns the forks that these Redis nodes, which have just been observed, need and have no room for. */
    public List<RiskyFork> riskyForks(
            List<NodeView> nodes,
            String clusterUid,
            Function<NodeView, RewriteRoom> room,
            Predicate<NodeView> snapshotsOff) {
        Map<String, Tracked> pods = pods(clusterUid);
        List<RiskyFork> forks = new ArrayList<>();
        for (NodeView node : nodes) {
            AofState file = pods.getOrDefault(node.uid(), Tracked.NEW).file();
            boolean off = snapshotsOff.test(node);
            if (node.isUp() && (off || file.issue().isPresent())) {
                file.riskyFork(node, room.apply(node), off).ifPresent(forks::add);
            }
        }
        return forks;
    }

    /** Starts the rewrites that are due on these Redis nodes, which have just been observed. */
    public void startDue(List<NodeView> nodes, ClusterCredentials credentials, Function<NodeView, RewriteRoom> room) {
        Map<String, Tracked> pods = pods(credentials.clusterUid());
        for (NodeView node : nodes) {
            Tracked tracked = pods.getOrDefault(node.uid(), Tracked.NEW);
            if (node.isUp()
                    && tracked.file().issue().isPresent()
                    && tracked.file().needsRewrite(room.apply(node))
                    && !clock.instant().isBefore(tracked.nextAttempt())) {
                pods.put(node.uid(), tracked.attemptedAt(clock.instant()));
                start(node, tracked.file(), credentials);
            }
        }
    }

    private void start(NodeView node, AofState file, ClusterCredentials credentials) {
        try {
            connections
                    .standing()
                    .ask(
                            node.uid(),
                            credentials,
                            () -> connections.redis(node.ip(), credentials),
                            jedis -> rewrite(jedis, node, file));
            LOG.infof(
                    "Rewriting the append-only file of %s (%s)",
                    node.pod(), file.issue().orElseThrow().reason().name());
        } catch (JedisException e) {
            LOG.warnf(
                    "Rewriting the append-only file of %s failed and will be retried: %s", node.pod(), e.getMessage());
        }
    }

    private static String rewrite(Jedis jedis, NodeView node, AofState file) {
        NodeIdentity.require(jedis, node.pod(), node.uid());
        return file.isTurnedOff() ? jedis.configSet(APPEND_ONLY, "yes") : jedis.bgrewriteaof();
    }

    private Map<String, Tracked> pods(String clusterUid) {
        return byPodUid.computeIfAbsent(clusterUid, uid -> new ConcurrentHashMap<>());
    }

    private static NodeView view(NodeView node, AofState file, FileState state, Optional<NodeIssue> issue) {
        Data was = node.data();
        NodeStorage storage = was.storage().with(state);
        Data data = new Data(
                was.role(),
                was.position(),
                was.keys(),
                was.link(),
                was.version(),
                file.isDamaged() ? storage.withWriteFailure() : storage,
                was.valkey(),
                file.isDamaged() ? WriteProgress.UNKNOWN : was.progress());
        return new NodeView(
                node.pod(), node.uid(), node.ip(), node.state(), node.terminating(), node.roleLabel(), data, issue);
    }
}
