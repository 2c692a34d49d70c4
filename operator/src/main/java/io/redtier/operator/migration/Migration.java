package io.redtier.operator.migration;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.crds.conditions.MigrationConditions.Promoted;
import io.redtier.crds.conditions.MigrationConditions.SourceFenced;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.Promotion;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.externalredis.ExternalNodes;
import io.redtier.operator.externalredis.Obstacle;
import io.redtier.operator.externalredis.Servers;
import io.redtier.operator.migration.audit.NodeReading;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.Connections;
import io.redtier.operator.rediscluster.redis.StandingConnections;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Checks the source of a RedisCluster, cuts over from it, and watches it afterwards. Thread-safe, if only one thread at a
 * time calls it for each RedisCluster.
 */
@ApplicationScoped
public class Migration {

    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final Duration LIFT_EVERY = Duration.ofSeconds(30);

    private final Servers servers;
    private final Connections connections;
    private final KubernetesClient client;
    private final Clock clock;
    private final Map<String, CutOver> cutOvers = new ConcurrentHashMap<>();
    private final Map<String, SourceWatch> watches = new ConcurrentHashMap<>();
    private final Map<String, Instant> nextLift = new ConcurrentHashMap<>();

    public Migration(Servers servers, Connections connections, KubernetesClient client, Clock clock) {
        this.servers = servers;
        this.connections = connections;
        this.client = client;
        this.clock = clock;
    }

    /** Checks whether the RedisCluster can copy the source. Changes nothing on the source, and starts no snapshot. */
    public SourceCheck check(
            RedisCluster cluster, ExternalRedis external, List<NodeView> nodes, ClusterCredentials credentials) {
        return SourceCheck.run(nodes(external), target(cluster.getSpec().getMode(), nodes, credentials));
    }

    private Optional<Compatibility.Target> target(Mode mode, List<NodeView> nodes, ClusterCredentials credentials) {
        for (NodeView view : nodes.stream().filter(NodeView::isUp).toList()) {
            try (Node node = new Node(view.pod(), connections.redis(view.ip(), credentials))) {
                long databases =
                        mode == Mode.Cluster ? 1 : node.setting("databases").orElse(1L);
                return Optional.of(new Compatibility.Target(mode, node.info(), databases));
            } catch (JedisException e) {
                // Any other node has the same settings.
            }
        }
        return Optional.empty();
    }

    /** Returns the readings of the Redis nodes that answer. */
    public List<NodeReading> read(List<NodeView> nodes, ClusterCredentials credentials) {
        StandingConnections standing = new StandingConnections(connections);
        List<NodeReading> readings = new ArrayList<>();
        for (NodeView view : nodes.stream().filter(NodeView::isUp).toList()) {
            try {
                readings.add(standing.ask(view, credentials, jedis -> Readings.ofCopy(new Node(view.pod(), jedis))));
            } catch (JedisException e) {
                // The stored evidence stays in effect, and a cut-over reads the nodes that it promotes again.
            }
        }
        return readings;
    }

    /**
     * Does the next step of the promotion that {@code spec.source.promote} requests. Call it in every reconciliation until
     * the promotion is recorded, also while the copy is interrupted, because it lifts a fence that a crash has left.
     *
     * @param external null if the ExternalRedis does not exist or may not be used
     * @param followers the node to promote for each shard, in the order of {@code status.source.slots}
     * @param commit durably writes {@code status.source.promotedAt}, and its argument to {@code writeCounters}
     * @param promote makes the followers writable
     */
    public CutOverProgress cutOver(
            RedisCluster cluster,
            ExternalRedis external,
            List<NodeView> followers,
            ClusterCredentials credentials,
            PromotionGate gate,
            Consumer<String> commit,
            Runnable promote) {
        ClusterTarget target =
                new ClusterTarget(client, connections, cluster, followers, credentials, gate, commit, promote);
        Promotion promotion = cluster.getSpec().getSource().getPromote();
        try {
            if (promotion == Promotion.Force) {
                return progress(ForcedPromotion.run(source(cluster), target));
            }
            if (external == null) {
                throw new Obstacle(
                        Promoted.SOURCE_UNREACHABLE,
                        "the ExternalRedis is missing or lacks its label; restore it, or if the source is gone, set"
                                + " spec.source.promote: Force");
            }
        } catch (Obstacle | JedisException e) {
            Obstacle cause = SourceErrors.of(e);
            return progress(Promoted.TYPE.because(cause.reason(), cause.getMessage()));
        }
        boolean stopWrites = promotion == Promotion.StopWrites;
        return cutOvers.compute(
                        uid(cluster),
                        (uid, running) -> running != null && running.stopsWrites() == stopWrites
                                ? running
                                : new CutOver(SourceFence.of(uid), stopWrites, clock))
                .advance(nodes(external), target);
    }

    /**
     * Cancels a promotion that is no longer requested, and lifts its fence unless the promotion is recorded.
     *
     * @param external null if the ExternalRedis does not exist or may not be used
     * @return the condition {@code Promoted} if the source may still be fenced; then call this method again later
     */
    public Optional<StatusCondition> abort(RedisCluster cluster, ExternalRedis external) {
        CutOver canceled = cutOvers.remove(uid(cluster));
        Optional<StatusCondition> failure = external != null
                ? liftFence(cluster, external)
                : Optional.of(Promoted.FENCE_NOT_LIFTED.with(
                        "the cut-over was canceled, but the source may still be fenced; restore the ExternalRedis and"
                                + " its label, so that the operator can lift the fence"));
        return failure.filter(any -> canceled == null || canceled.mayBeFenced());
    }

    /**
     * Occasionally lifts the fence of a canceled promotion again. A Redis node that was unreachable at the time returns
     * with its fence, and so does a node whose configuration file a sentinel rewrote during the cut-over.
     */
    public void liftRemainingFence(RedisCluster cluster, ExternalRedis external) {
        if (!clock.instant().isBefore(nextLift.getOrDefault(uid(cluster), Instant.MIN))) {
            liftFence(cluster, external);
            nextLift.put(uid(cluster), clock.instant().plus(LIFT_EVERY));
        }
    }

    private Optional<StatusCondition> liftFence(RedisCluster cluster, ExternalRedis external) {
        return FenceRollback.cancel(
                nodes(external), SourceFence.of(uid(cluster)), () -> ClusterTarget.isCommitted(client, cluster));
    }

    /**
     * Returns the condition {@code SourceFenced} of a promoted RedisCluster.
     *
     * @param external null if the ExternalRedis does not exist or may not be used
     */
    public StatusCondition watch(RedisCluster cluster, ExternalRedis external) {
        cutOvers.remove(uid(cluster));
        Optional<Condition> written = SourceFenced.TYPE
                .findIn(cluster.getStatus().getConditions())
                .filter(SourceFenced.SOURCE_WRITTEN::matches);
        if (written.isPresent()) {
            return SourceFenced.SOURCE_WRITTEN.with(written.get().getMessage());
        }
        if (external == null) {
            return SourceFenced.SOURCE_UNREACHABLE.with(
                    "the ExternalRedis is missing or lacks its label; if the source is retired, remove spec.source");
        }
        SourceStatus status = source(cluster);
        Duration sincePromotion = Optional.ofNullable(status.getPromotedAt())
                .map(at -> Duration.between(Instant.parse(at), clock.instant()))
                .orElse(Duration.ZERO);
        if (status.getPromotedAt() == null) {
            // The cached status does not show the promotion yet, so its counters must not become the baseline.
            return new SourceWatch(cluster.getSpec().getSource().getPromote(), null)
                    .check(nodes(external), sincePromotion);
        }
        return watches.computeIfAbsent(
                        uid(cluster), uid -> new SourceWatch(status.getPromotion(), status.getWriteCounters()))
                .check(nodes(external), sincePromotion);
    }

    /** Drops what is kept in memory for a RedisCluster. */
    public void forget(RedisCluster cluster) {
        cutOvers.remove(uid(cluster));
        watches.remove(uid(cluster));
        nextLift.remove(uid(cluster));
    }

    private ExternalNodes nodes(ExternalRedis external) {
        return ExternalNodes.of(servers, client, external);
    }

    private static CutOverProgress progress(StatusCondition condition) {
        return new CutOverProgress(condition, Optional.empty(), Optional.empty(), RETRY);
    }

    static SourceStatus source(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getStatus())
                .map(status -> status.getSource())
                .orElseGet(SourceStatus::new);
    }

    private static String uid(RedisCluster cluster) {
        return cluster.getMetadata().getUid();
    }
}
