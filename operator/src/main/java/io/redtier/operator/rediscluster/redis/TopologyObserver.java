package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.model.StoppedPods;
import io.redtier.operator.rediscluster.plan.NodeIssue;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.ShardsView;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.net.ConnectException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Observes the topology of a RedisCluster: queries all nodes and sentinels in parallel. A node that does not answer is
 * part of the result, not an error. Thread-safe.
 */
@ApplicationScoped
public class TopologyObserver {

    private static final Logger LOG = Logger.getLogger(TopologyObserver.class);

    private final Connections connections;
    private final ConnectionCache standing;
    private final ParallelCalls parallelCalls = new ParallelCalls("redis-observer");
    private final NodeLiveness signs;
    private final FullNodes fullNodes;
    private final AofRewrites aofRewrites;
    private final Transfers transfers;
    private final ClusterMemory.Slot<StoppedPods> stopped;
    private final Clock clock;

    public TopologyObserver(ClusterMemory memory, Connections connections, Clock clock) {
        this.connections = connections;
        this.fullNodes = new FullNodes(memory);
        this.aofRewrites = new AofRewrites(memory, connections, clock);
        this.transfers = new Transfers(memory, clock);
        this.standing = connections.standing();
        this.stopped = memory.slot();
        this.clock = clock;
        this.signs = new NodeLiveness(memory, clock);
    }

    /** Returns the rewrites of append-only files that follow from these observations. */
    public AofRewrites aofRewrites() {
        return aofRewrites;
    }

    /** Closes the cached connections to the pods of a deleted RedisCluster. */
    public void disconnect(String clusterUid) {
        standing.keepOnly(clusterUid, List.of());
    }

    /**
     * What all of them say now, each in one round trip. Takes at most a few seconds, however many are silent.
     *
     * @param nodes one entry for every data pod that is wanted or exists
     * @param sentinels one entry for every sentinel pod that exists
     * @param lastPrimary the pod that was last known to be the primary; empty when none ever was
     * @param lastPrimaryIp the address that it had then; empty when that is not known
     * @param readings takes what the nodes say of their directives and users
     */
    public ClusterView observe(
            ClusterCredentials credentials,
            List<PodRef> nodes,
            List<PodRef> sentinels,
            String lastPrimary,
            String lastPrimaryIp,
            ObservedNodeConfig readings) {
        standing.keepOnly(
                credentials.clusterUid(),
                Stream.concat(nodes.stream(), sentinels.stream()).toList());
        keepOnly(credentials.clusterUid(), nodes);
        if (nodes.size() == 1 && sentinels.isEmpty()) {
            // Another thread would only add two context switches.
            return new ClusterView(
                    List.of(node(nodes.get(0), credentials, readings)), List.of(), lastPrimary, lastPrimaryIp);
        }
        List<CompletableFuture<NodeView>> nodeViews =
                parallelCalls.begin(nodes, pod -> node(pod, credentials, readings));
        List<CompletableFuture<SentinelView>> sentinelViews =
                parallelCalls.begin(sentinels, pod -> sentinel(pod, credentials, readings));
        return new ClusterView(
                nodeViews.stream().map(CompletableFuture::join).toList(),
                sentinelViews.stream().map(CompletableFuture::join).toList(),
                lastPrimary,
                lastPrimaryIp);
    }

    /**
     * What all nodes of a RedisCluster of mode Cluster say now, each in one round trip. Takes at most a few seconds,
     * however many are silent.
     *
     * @param nodes one entry for every data pod that is wanted or exists
     * @param readings takes what the nodes say of their directives and users
     */
    public ShardsView observeShards(ClusterCredentials credentials, List<PodRef> nodes, ObservedNodeConfig readings) {
        standing.keepOnly(credentials.clusterUid(), nodes);
        keepOnly(credentials.clusterUid(), nodes);
        return new ShardsView(signs.check(
                credentials.clusterUid(), parallelCalls.ask(nodes, pod -> shardNode(pod, credentials, readings))));
    }

    /** Records which pods of the view do not run, and returns those that have had {@code grace} to start. */
    public Set<String> overduePods(String clusterUid, ShardsView view, Duration grace) {
        Instant now = clock.instant();
        StoppedPods pods = stopped.getOrDefault(clusterUid, StoppedPods.NONE).after(view, now);
        stopped.put(clusterUid, pods);
        return pods.overdue(grace, now);
    }

    /** Returns the names of the pods that are still terminating after their grace period. */
    public Set<String> stuckPods(ClusterPods pods) {
        return pods.stuck(clock.instant());
    }

    private void keepOnly(String clusterUid, List<PodRef> pods) {
        Set<String> uids = pods.stream().map(PodRef::uid).collect(Collectors.toSet());
        fullNodes.keepOnly(clusterUid, uids);
        aofRewrites.keepOnly(clusterUid, uids);
        transfers.keepOnly(clusterUid, uids);
    }

    private ShardNode shardNode(PodRef pod, ClusterCredentials credentials, ObservedNodeConfig readings) {
        if (!pod.canBeAsked()) {
            return silent(pod, withoutRedis(pod));
        }
        try {
            ClusterNodeQuery says = standing.ask(
                    pod,
                    credentials,
                    () -> connections.redis(pod.ip(), credentials),
                    jedis -> ClusterNodeQuery.of(jedis, pod, credentials, readings, fullNodes));
            if (!says.info().belongsTo(pod.uid())) {
                return silent(pod, State.FOREIGN);
            }
            return says.info().isLoading()
                    ? ShardNode.silent(loading(pod, credentials, says.info()), pod.placement())
                    : new ShardNode(
                            up(pod, credentials, says.info(), says.issue(), readings),
                            pod.placement(),
                            says.id(),
                            says.key(),
                            says.vitals(),
                            says.entries());
        } catch (JedisAccessControlException e) {
            return silent(pod, State.FOREIGN);
        } catch (JedisException e) {
            LOG.debugf("%s at %s cannot be queried: %s", pod.name(), pod.ip(), e.getMessage());
            return ShardNode.silent(unanswered(pod, credentials, e), pod.placement());
        }
    }

    private static State withoutRedis(PodRef pod) {
        return pod.unused() ? State.UNUSED : State.STOPPED;
    }

    /** Only the machine of a pod that has the address can refuse a connection to it. */
    private static State silence(JedisException failure) {
        return Stream.of(failure.getSuppressed())
                        .flatMap(each -> Stream.iterate(each, Objects::nonNull, Throwable::getCause))
                        .anyMatch(each -> each instanceof ConnectException
                                && String.valueOf(each.getMessage()).contains("refused"))
                ? State.DOWN
                : State.UNREACHABLE;
    }

    private static ShardNode silent(PodRef pod, State state) {
        return ShardNode.silent(view(pod, state, Data.NONE), pod.placement());
    }

    private NodeView node(PodRef pod, ClusterCredentials credentials, ObservedNodeConfig readings) {
        if (!pod.canBeAsked()) {
            return view(pod, withoutRedis(pod), Data.NONE);
        }
        try {
            NodeIdentity.Answer says = standing.ask(
                    pod,
                    credentials,
                    () -> connections.redis(pod.ip(), credentials),
                    jedis -> NodeIdentity.ask(jedis, pod, credentials, readings, fullNodes));
            if (!says.info().belongsTo(pod.uid())) {
                return view(pod, State.FOREIGN, Data.NONE);
            }
            return says.info().isLoading()
                    ? loading(pod, credentials, says.info())
                    : up(pod, credentials, says.info(), says.issue(), readings);
        } catch (JedisAccessControlException e) {
            return view(pod, State.FOREIGN, Data.NONE);
        } catch (JedisException e) {
            LOG.debugf("%s at %s cannot be queried: %s", pod.name(), pod.ip(), e.getMessage());
            return unanswered(pod, credentials, e);
        }
    }

    private NodeView unanswered(PodRef pod, ClusterCredentials credentials, JedisException failure) {
        return aofRewrites.recall(
                credentials.clusterUid(), view(pod, silence(failure), Data.NONE, NodeIssues.of(failure)));
    }

    private NodeView up(
            PodRef pod,
            ClusterCredentials credentials,
            Info info,
            Optional<NodeIssue> issue,
            ObservedNodeConfig readings) {
        readings.recordMemory(pod.name(), info.memory());
        NodeView node = aofRewrites.observe(
                credentials.clusterUid(),
                view(pod, State.UP, info.data(), issue),
                info,
                AofRewrites.isTurnedOff(pod, readings));
        return transfers.observe(credentials.clusterUid(), node, info);
    }

    private NodeView loading(PodRef pod, ClusterCredentials credentials, Info info) {
        return transfers.observe(credentials.clusterUid(), view(pod, State.LOADING, Data.NONE), info);
    }

    private static NodeView view(PodRef pod, State state, Data data) {
        return view(pod, state, data, Optional.empty());
    }

    private static NodeView view(PodRef pod, State state, Data data, Optional<NodeIssue> issue) {
        return new NodeView(pod.name(), pod.uid(), pod.ip(), state, pod.terminating(), pod.roleLabel(), data, issue);
    }

    private SentinelView sentinel(PodRef pod, ClusterCredentials credentials, ObservedNodeConfig readings) {
        if (pod.canBeAsked()) {
            try {
                SentinelQuery says = standing.ask(
                        pod,
                        credentials,
                        () -> connections.sentinel(pod.ip(), credentials),
                        jedis -> SentinelQuery.of(jedis, pod, credentials, readings));
                if (says.info().belongsTo(pod.uid())) {
                    return new SentinelView(
                            pod.name(),
                            pod.uid(),
                            pod.ip(),
                            true,
                            says.watch(),
                            says.info().restoresDownAfter());
                }
            } catch (JedisException e) {
                LOG.debugf("%s at %s cannot be queried: %s", pod.name(), pod.ip(), e.getMessage());
                return new SentinelView(
                        pod.name(), pod.uid(), pod.ip(), false, Optional.empty(), false, Timeouts.caused(e));
            }
        }
        return new SentinelView(pod.name(), pod.uid(), pod.ip(), false, Optional.empty());
    }

    /** Whether a node says now that it is the primary; the others are not asked. */
    public boolean isPrimary(NodeView node, ClusterCredentials credentials) {
        try (Jedis jedis = connections.redis(node.ip(), credentials)) {
            Info says = NodeIdentity.info(jedis);
            return says.belongsTo(node.uid()) && says.data().role() == NodeView.Role.PRIMARY;
        } catch (JedisException e) {
            LOG.debugf("%s at %s cannot be queried: %s", node.pod(), node.ip(), e.getMessage());
            return false;
        }
    }

    @PreDestroy
    public void stop() {
        parallelCalls.close();
    }
}
