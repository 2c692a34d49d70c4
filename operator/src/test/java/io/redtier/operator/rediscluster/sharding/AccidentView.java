package io.redtier.operator.rediscluster.sharding;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.model.StoppedPods;
import io.redtier.operator.rediscluster.plan.NodeIssue;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Link;
import io.redtier.operator.rediscluster.plan.NodeView.Position;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.PodPlacement;
import io.redtier.operator.rediscluster.plan.WriteProgress;
import io.redtier.operator.rediscluster.sharding.ClusterNodesEntry.Liveness;
import io.redtier.operator.rediscluster.sharding.ShardNode.Vitals;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Adds to the view of a {@link ModelCluster} what accidents depend on: partitions, replication IDs and offsets, and the
 * time before the Redis nodes notice a failure.
 */
final class AccidentView {

    /** What INFO says about the replication history of a process. */
    private static final class Stream {
        String runId;
        String id;
        String previousId = "";
        long offset;
        long forkOffset = -1;
        long changes;
        long lastSave;
        long backlogStart = 1;
        boolean primary;
    }

    /** How often time must pass before a stopped pod is overdue. */
    static final int GRACE_PERIODS = 2;

    private static final Duration PERIOD = Duration.ofSeconds(30);
    private static final int BYTES_PER_WRITE = 100;

    private final Map<ModelServer, Stream> streams = new HashMap<>();
    /** The servers whose cluster_state is ok. */
    private final Set<ModelServer> serving = new HashSet<>();

    private StoppedPods stopped = StoppedPods.NONE;
    private Instant now = Instant.EPOCH;
    private boolean noticed = true;
    private int lastId;

    /** A new process has no replication history, because append-only files store none. */
    void started(ModelServer server) {
        streams.remove(server);
        serving.remove(server);
    }

    /** Counts a write, and returns the replication ID under which it was made. */
    String wrote(ModelServer primary) {
        stream(primary).offset += BYTES_PER_WRITE;
        stream(primary).changes++;
        return stream(primary).id;
    }

    /** Follows promotions and replication. */
    void update(ModelCluster model) {
        for (ModelServer server : model.servers) {
            Stream stream = stream(server);
            if (server.isPrimary() && !stream.primary) {
                stream.previousId = stream.id;
                stream.forkOffset = stream.offset;
                stream.id = "history-" + ++lastId;
            }
            stream.primary = server.isPrimary();
        }
        for (ModelServer server : model.servers) {
            ModelServer primary = model.byId(server.primaryId);
            if (primary != null && model.isInSync(server, primary)) {
                resync(stream(server), stream(primary));
            }
        }
    }

    private static void resync(Stream replica, Stream primary) {
        boolean sameHistory = replica.id.equals(primary.id);
        if (sameHistory || (replica.id.equals(primary.previousId) && replica.offset <= primary.forkOffset)) {
            replica.changes += (primary.offset - replica.offset) / BYTES_PER_WRITE;
            replica.previousId = sameHistory ? replica.previousId : replica.id;
            replica.forkOffset = sameHistory ? replica.forkOffset : replica.offset;
        } else {
            replica.previousId = "";
            replica.forkOffset = -1;
            replica.backlogStart = primary.offset + 1;
            primary.changes = 0;
            primary.lastSave++;
        }
        replica.id = primary.id;
        replica.offset = primary.offset;
    }

    private Stream stream(ModelServer server) {
        return streams.computeIfAbsent(server, key -> {
            Stream stream = new Stream();
            stream.runId = "run-" + ++lastId;
            stream.id = "history-" + lastId;
            stream.primary = server.isPrimary();
            return stream;
        });
    }

    /** Something has failed less than a node timeout ago. */
    void failed() {
        noticed = false;
    }

    /** More than a node timeout has passed. */
    void timePassed(ModelCluster model) {
        noticed = true;
        now = now.plus(PERIOD);
        serving.clear();
        model.servers.stream()
                .filter(server -> server.running && new ModelTime(model).reachesMajority(server))
                .forEach(serving::add);
    }

    boolean isServing(ModelServer server) {
        return server.running && serving.contains(server);
    }

    /** A frozen process has a negative side, which no client reaches. */
    boolean acceptsWrites(ModelServer server) {
        return server.isPrimary() && server.side >= 0 && isServing(server) && !server.diskFull;
    }

    /** Returns the slots whose owner accepts writes on the side of the operator. */
    Slots writable(ModelCluster model) {
        return model.servers.stream()
                .filter(server -> server.side == 0 && acceptsWrites(server))
                .map(server -> server.slots)
                .reduce(Slots.NONE, Slots::and);
    }

    /** Kubernetes still calls an unreachable pod ready, and the probe has not noticed a full volume yet. */
    Set<String> readyPods(ModelCluster model) {
        return model.servers.stream()
                .filter(server -> server.side != 0 || isServing(server))
                .map(server -> "shop-" + server.ordinal)
                .collect(Collectors.toSet());
    }

    Instant now() {
        return now;
    }

    ShardsView of(ModelCluster model) {
        ShardsView view = new ShardsView(model.view().nodes().stream()
                .map(node -> {
                    ModelServer server = model.servers.get(node.node().ordinal());
                    return node(node, server, model.hasVolume(server));
                })
                .toList());
        stopped = stopped.after(view, now);
        return new ShardsView(view.nodes(), view.blocked(), stopped.overdue(PERIOD.multipliedBy(GRACE_PERIODS), now));
    }

    private ShardNode node(ShardNode node, ModelServer server, boolean persistent) {
        if (server.side != 0) {
            return ShardNode.silent(
                    pod(node.node(), server, State.UNREACHABLE, Data.NONE, Optional.empty()),
                    new PodPlacement(
                            node.placement().machine(), "", node.placement().shardLabel()));
        }
        if (server.start != ModelServer.Start.NONE) {
            State state = server.start == ModelServer.Start.LOADING ? State.LOADING : State.DOWN;
            return ShardNode.silent(pod(node.node(), server, state, Data.NONE, Optional.empty()), node.placement());
        }
        if (!node.isUp()) {
            return node;
        }
        Data plain = node.node().data();
        Stream stream = stream(server);
        Data data = new Data(
                plain.role(),
                new Position(stream.id, stream.previousId, stream.offset),
                plain.keys(),
                new Link(
                        plain.primaryHost(),
                        plain.linkUp(),
                        server.incoming != null,
                        plain.link().downMillis()),
                plain.version(),
                server.diskFull,
                false,
                new WriteProgress(
                        stream.forkOffset, stream.changes, stream.runId, stream.lastSave, stream.backlogStart));
        Optional<NodeIssue> issue = server.diskFull
                ? Optional.of(new NodeIssue(Degraded.DISK_WRITES_FAILING, "rejects writes"))
                : Optional.empty();
        List<ClusterNodesEntry> entries = noticed
                ? node.entries()
                : node.entries().stream().map(AccidentView::recent).toList();
        return new ShardNode(
                pod(node.node(), server, State.UP, server.files.observed(data, persistent, server.diskFull), issue),
                new PodPlacement(
                        node.placement().machine(), "", node.placement().shardLabel()),
                node.id(),
                node.key(),
                new Vitals(
                        node.vitals().uptimeMillis(),
                        server.electable ? 0 : Long.MAX_VALUE,
                        isServing(server),
                        node.vitals().memory()),
                entries);
    }

    private static ClusterNodesEntry recent(ClusterNodesEntry entry) {
        return new ClusterNodesEntry(
                entry.id(),
                entry.ip(),
                entry.self(),
                entry.primary(),
                entry.primaryId(),
                new Liveness(
                        false,
                        entry.liveness().connected(),
                        Math.min(entry.liveness().silentMillis(), 1000)),
                entry.claim());
    }

    private static NodeView pod(NodeView pod, ModelServer server, State state, Data data, Optional<NodeIssue> issue) {
        return new NodeView(pod.pod(), pod.uid(), pod.ip(), state, server.terminating, pod.roleLabel(), data, issue);
    }
}
