package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.plan.NodeIssue;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Adds to the view of a {@link ModelCluster} what accidents depend on: partitions, replication IDs and offsets, and the
 * time before the Redis nodes notice a failure.
 */
final class AccidentView {

    /** The replication history of a process. */
    private record History(String id, String previous, long offset, long previousEnd, boolean primary) {}

    private final Map<ModelServer, History> histories = new HashMap<>();
    /** The servers whose cluster_state is ok. */
    private final Set<ModelServer> serving = new HashSet<>();

    private boolean noticed = true;
    private int lastId;

    /** A new process has no replication history, because append-only files store none. */
    void started(ModelServer server) {
        histories.remove(server);
        serving.remove(server);
    }

    void wrote(ModelCluster model, ModelServer primary) {
        History last = history(primary);
        histories.put(primary, new History(last.id(), last.previous(), last.offset() + 100, last.previousEnd(), true));
    }

    /** Follows promotions and replication. */
    void update(ModelCluster model) {
        for (ModelServer server : model.servers) {
            History last = history(server);
            if (server.isPrimary() && !last.primary()) {
                histories.put(server, new History("h" + ++lastId, last.id(), last.offset(), last.offset(), true));
            }
        }
        for (ModelServer server : model.servers) {
            ModelServer primary = model.byId(server.primaryId);
            if (!server.isPrimary()) {
                History from = history(primary != null && model.isInSync(server, primary) ? primary : server);
                histories.put(server, new History(from.id(), from.previous(), from.offset(), from.previousEnd(), false));
            }
        }
    }

    private History history(ModelServer server) {
        return histories.computeIfAbsent(server, key -> new History("h" + ++lastId, "", 0, 0, server.isPrimary()));
    }

    /** Something has failed less than a node timeout ago. */
    void failed() {
        noticed = false;
    }

    /** More than a node timeout has passed. */
    void timePassed(ModelCluster model) {
        noticed = true;
        serving.clear();
        model.servers.stream()
                .filter(server -> server.running && new ModelTime(model).reachesMajority(server))
                .forEach(serving::add);
    }

    boolean isServing(ModelServer server) {
        return server.running && serving.contains(server);
    }

    ShardsView of(ModelCluster model) {
        return new ShardsView(model.view().nodes().stream()
                .map(node -> node(node, model.servers.get(node.node().ordinal())))
                .toList());
    }

    private ShardNode node(ShardNode node, ModelServer server) {
        if (server.side != 0) {
            return ShardNode.silent(
                    pod(node.node(), State.UNREACHABLE, Data.NONE, Optional.empty()), node.machine(), "", node.shardLabel());
        }
        if (!node.isUp()) {
            return node;
        }
        Data plain = node.node().data();
        History history = history(server);
        Data data = new Data(
                plain.role(), history.id(), history.previous(), history.offset(), plain.keys(), plain.primaryHost(),
                plain.linkUp(), plain.version(), false, server.diskFull, false, plain.linkDownMillis());
        Optional<NodeIssue> issue = server.diskFull
                ? Optional.of(new NodeIssue("DiskWritesFailing", "rejects writes"))
                : Optional.empty();
        List<ClusterNodesEntry> entries =
                noticed ? node.entries() : node.entries().stream().map(AccidentView::recent).toList();
        return new ShardNode(
                pod(node.node(), State.UP, data, issue), node.machine(), "", node.shardLabel(), node.id(), node.key(),
                node.uptimeMillis(), server.electable ? 0 : Long.MAX_VALUE, isServing(server), node.memory(), entries);
    }

    private static ClusterNodesEntry recent(ClusterNodesEntry entry) {
        return new ClusterNodesEntry(
                entry.id(), entry.ip(), entry.self(), entry.primary(), entry.primaryId(), false, entry.connected(),
                Math.min(entry.silentMillis(), 1000), entry.configEpoch(), entry.slots(), entry.migratingSlots());
    }

    private static NodeView pod(NodeView pod, State state, Data data, Optional<NodeIssue> issue) {
        return new NodeView(pod.pod(), pod.ordinal(), pod.uid(), pod.ip(), state, false, pod.roleLabel(), data, issue);
    }
}
