package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.sharding.ModelServer.Row;
import io.redtier.operator.rediscluster.sharding.ModelServer.Start;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The start of a Redis node with large data: the rules of incomplete-primary.sh, followed by a load that takes time. */
record AccidentStarts(ModelCluster model) {

    /** The words of describe_peer. */
    private enum Peer {
        LOADING,
        REPLACED,
        REPLICA,
        COPY,
        NONE
    }

    /** Holds back a server whose container has just started. */
    void begin(ModelServer server) {
        if (model.isLarge() && model.hasVolume(server)) {
            boolean waits =
                    server.files.isMarked() && !server.slots.isEmpty() && model.servers.size() > model.spec.shards();
            server.running = false;
            server.start = waits ? Start.WAITING : Start.LOADING;
        }
    }

    /** Lets one period pass, and returns whether a start has advanced. */
    boolean advance() {
        boolean advanced = false;
        for (ModelServer server : model.servers) {
            if (server.side >= 0 && server.start == Start.LOADING) {
                server.start = Start.NONE;
                server.running = true;
                advanced = true;
            } else if (server.side >= 0 && server.start == Start.WAITING && mayLoad(server)) {
                server.start = Start.LOADING;
                advanced = true;
            }
        }
        return advanced;
    }

    private boolean mayLoad(ModelServer server) {
        if (!peers(server, Peer.REPLACED).isEmpty() || peers(server, Peer.NONE).size() >= model.servers.size() - 1) {
            return true;
        }
        List<ModelServer> replicas = peers(server, Peer.REPLICA);
        if (model.servers.size() <= 2 * model.spec.shards()
                && replicas.size() == 1
                && peers(server, Peer.COPY).isEmpty()
                && peers(server, Peer.LOADING).isEmpty()) {
            new ModelTime(model).elect(replicas.get(0));
        }
        return !peers(server, Peer.REPLACED).isEmpty();
    }

    private List<ModelServer> peers(ModelServer server, Peer kind) {
        return model.servers.stream()
                .filter(peer -> peer.side == server.side && (peer.running || peer.start == Start.LOADING))
                .filter(peer -> describe(peer, server) == kind)
                .toList();
    }

    private static Peer describe(ModelServer peer, ModelServer server) {
        if (!peer.running) {
            return Peer.LOADING;
        }
        Map<String, Row> rows = new HashMap<>(peer.table);
        rows.put(peer.id, peer.row());
        Optional<String> owner = rows.keySet().stream()
                .filter(id -> rows.get(id).slots().intersects(server.slots.lowest(1)))
                .max(Comparator.comparingLong(id -> rows.get(id).epoch()));
        boolean hasSlots =
                rows.containsKey(server.id) && !rows.get(server.id).slots().isEmpty();
        if (!hasSlots && owner.filter(id -> rows.get(id).epoch() > server.epoch).isPresent()) {
            return Peer.REPLACED;
        }
        String shard = peer.isPrimary() ? peer.id : peer.primaryId;
        boolean synced = !peer.isPrimary() && peer.electable;
        if ((peer.keys() == 0 && !synced) || (!shard.equals(server.id) && !owner.equals(Optional.of(shard)))) {
            return Peer.NONE;
        }
        return shard.equals(server.id) && peer.keys() > 0 && (synced || !peer.files.isMarked())
                ? Peer.REPLICA
                : Peer.COPY;
    }
}
