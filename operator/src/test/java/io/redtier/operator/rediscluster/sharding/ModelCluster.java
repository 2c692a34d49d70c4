package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.sharding.ModelServer.Row;
import io.redtier.operator.rediscluster.sharding.ShardNode.NodeMemory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A small model of Redis Cluster: gossip, epochs, elections and replication as far as the planner depends on them. Time
 * passes in {@link #settle()}, after which everything that {@link ModelTime Redis does by itself} has happened.
 */
public final class ModelCluster {

    /** The slots of the keys that are followed: two keys in each of some slots that are spread over all. */
    public static final int[] SAMPLES =
            IntStream.range(0, 24).map(i -> i / 2 * 1365 + 100).toArray();

    public final List<ModelServer> servers = new ArrayList<>();
    /** Nodes that take part and are no pods of this RedisCluster. */
    public final List<ModelServer> foreigners = new ArrayList<>();

    public final ShardsSpec spec;
    /** For each sample key the newest version that anybody who can return holds. */
    public final int[] newest = new int[SAMPLES.length];

    /** What every node says of its memory. */
    public NodeMemory memory = NodeMemory.NONE;

    /** How long a first rewrite takes. With 0, syncs and loads take no time either. */
    int rewritePeriods;

    final Map<Integer, String> labels = new HashMap<>();
    private int lastId;
    private int lastIp;
    private int lastUid;

    public ModelCluster(ShardsSpec spec, int pods) {
        this.spec = spec;
        for (int i = 0; i < pods; i++) {
            ModelServer server = new ModelServer(i);
            server.beginAnew(newId());
            server.uid = "u" + i;
            server.ip = newIp();
            servers.add(server);
        }
    }

    /** The same servers under another spec. */
    public ModelCluster as(ShardsSpec other) {
        ModelCluster same = new ModelCluster(other, 0);
        same.servers.addAll(servers);
        same.foreigners.addAll(foreigners);
        same.labels.putAll(labels);
        System.arraycopy(newest, 0, same.newest, 0, newest.length);
        same.rewritePeriods = rewritePeriods;
        same.lastId = lastId;
        same.lastIp = lastIp;
        same.lastUid = lastUid;
        return same;
    }

    /** As a StatefulSet does: as many pods as that, the last ones new or gone. */
    public void scale(int pods) {
        while (servers.size() < pods) {
            ModelServer server = new ModelServer(servers.size());
            server.beginAnew(newId());
            server.uid = "u" + server.ordinal + "-" + ++lastUid;
            server.ip = newIp();
            servers.add(server);
        }
        servers.subList(pods, servers.size()).clear();
    }

    boolean hasVolume(ModelServer server) {
        return spec.persistent() && !server.predatesVolumes;
    }

    boolean isLarge() {
        return rewritePeriods > 0;
    }

    private String newId() {
        return String.format(Locale.ROOT, "%08x", ++lastId * 2654435761L & 0xffffffffL);
    }

    private String newIp() {
        return "10.0." + ++lastIp / 250 + "." + lastIp % 250;
    }

    // What happens to pods

    public void stop(int i) {
        servers.get(i).kill();
        servers.get(i).foreign = false;
        servers.get(i).terminating = false;
        servers.get(i).uid = "";
        if (!hasVolume(servers.get(i))) {
            servers.get(i).beginAnew(newId());
        }
        rememberWhatIsLeft();
    }

    /** A new pod in place of the one before; with its volume where there is one. */
    public void restart(int i, boolean sameAddress) {
        stop(i);
        ModelServer server = servers.get(i);
        server.uid = "u" + i + "-" + ++lastUid;
        server.outdated = false;
        server.predatesVolumes = false;
        server.machine = lastUid % 3;
        server.ip = sameAddress ? server.ip : newIp();
        server.running = true;
        server.electable = false;
        server.claimWhatIsNotItsOwn();
    }

    public void wipe(int i) {
        servers.get(i).beginAnew(newId());
        rememberWhatIsLeft();
    }

    public void swapAddresses(int i, int j) {
        String ip = servers.get(i).ip;
        restart(i, true);
        restart(j, true);
        servers.get(i).ip = servers.get(j).ip;
        servers.get(j).ip = ip;
    }

    /**
     * The operator can't ask the node of pod {@code i} any more.
     *
     * @param takesPart whether the others still reach it, as one that refuses the operator's password; else it is gone, and a Redis
     *     that is none of them has its address
     */
    public void hide(int i, boolean takesPart) {
        if (!takesPart) {
            stop(i);
            servers.get(i).uid = "u" + i + "-" + ++lastUid;
        }
        servers.get(i).foreign = true;
    }

    /** Somebody introduces an empty node to pod {@code i} that is none of this RedisCluster. */
    public ModelServer letIn(int i) {
        ModelServer foreigner = new ModelServer(-1);
        foreigner.beginAnew(newId());
        foreigner.uid = "";
        foreigner.ip = newIp();
        foreigner.table.put(servers.get(i).id, servers.get(i).row());
        servers.get(i).table.put(foreigner.id, foreigner.row());
        foreigners.add(foreigner);
        return foreigner;
    }

    /** Pod {@code i} stops, and everybody else who holds its data loses it. */
    public void leaveTheOnlyCopyTo(int i) {
        ModelServer last = servers.get(i);
        String shard = last.isPrimary() ? last.id : last.primaryId;
        stop(i);
        servers.stream()
                .filter(s -> s != last && (s.id.equals(shard) || s.primaryId.equals(shard)))
                .forEach(s -> {
                    stop(s.ordinal);
                    wipe(s.ordinal);
                });
    }

    public void write() {
        for (int s = 0; s < SAMPLES.length; s++) {
            Optional<ModelServer> owner = owner(SAMPLES[s]);
            if (owner.isPresent()) {
                Optional<ModelServer> taker = taker(owner.get(), s);
                if (taker.isPresent()) {
                    put(taker.get(), s, ++newest[s]);
                }
            }
        }
    }

    /** Who takes a write: of a slot on its way the source what it has, the target what the source has not. */
    Optional<ModelServer> taker(ModelServer owner, int s) {
        String target = owner.migrating.get(SAMPLES[s]);
        if (target == null || owner.data[s] > 0) {
            return Optional.of(owner);
        }
        return reaches(owner, target)
                ? Optional.of(byId(target)).filter(t -> t.importing.containsKey(SAMPLES[s]))
                : Optional.empty();
    }

    /** Sets a key, 0 to delete it, on a primary and the replicas that hear of it. */
    public void put(ModelServer primary, int s, int version) {
        primary.data[s] = version;
        for (ModelServer server : servers) {
            if (isInSync(server, primary)) {
                server.data[s] = version;
            } else if (server.primaryId.equals(primary.id) && (server.side != primary.side || server.behind)) {
                server.behind = true;
            } else if (server.running && server.primaryId.equals(primary.id)) {
                // Redis elects nobody whose link was down for long (cluster-replica-validity-factor).
                server.electable = false;
            }
        }
    }

    /** What is gone with a pod is not the planner's to keep. */
    void rememberWhatIsLeft() {
        for (int s = 0; s < SAMPLES.length; s++) {
            int sample = s;
            newest[s] = servers.stream()
                    .mapToInt(server -> server.data[sample])
                    .max()
                    .orElse(0);
        }
    }

    /** The version of a key that a client finds. */
    public int served(int s) {
        return owner(SAMPLES[s]).map(server -> server.data[s]).orElse(0);
    }

    /** The running owner by the latest claim that anybody makes. */
    private Optional<ModelServer> owner(int slot) {
        return servers.stream()
                .filter(server -> server.running && server.isPrimary() && contains(server.slots, slot))
                .max(Comparator.comparingLong(server -> server.epoch));
    }

    static boolean contains(Slots slots, int slot) {
        return slots.contains(slot);
    }

    boolean isInSync(ModelServer replica, ModelServer primary) {
        return replica.running
                && primary.running
                && replica.primaryId.equals(primary.id)
                && replica.masterHost.equals(primary.ip)
                && replica.electable
                && replica.side == primary.side
                && !replica.behind
                && !replica.diskFull;
    }

    ModelServer byId(String id) {
        ModelServer pod = byId(servers, id);
        return pod != null ? pod : byId(foreigners, id);
    }

    private static ModelServer byId(List<ModelServer> among, String id) {
        for (ModelServer server : among) {
            if (server.id.equals(id)) {
                return server;
            }
        }
        return null;
    }

    /** Whoever may take part, pod or not. */
    Stream<ModelServer> all() {
        return Stream.concat(servers.stream(), foreigners.stream());
    }

    boolean reaches(ModelServer speaker, String id) {
        Row row = speaker.table.get(id);
        ModelServer other = byId(id);
        return row != null && other != null && other.running && other.side == speaker.side && other.ip.equals(row.ip());
    }

    /** Returns an epoch above all epochs that are known on the side of {@code server}. */
    long nextEpoch(ModelServer server) {
        long known = 0;
        for (ModelServer other : servers) {
            if (other.side == server.side) {
                known = Math.max(known, Math.max(other.epoch, other.forgottenEpoch));
                for (Row row : other.table.values()) {
                    known = Math.max(known, row.epoch());
                }
            }
        }
        return known + 1;
    }

    public void settle() {
        new ModelTime(this).pass();
    }

    // What the operator sees

    public ShardsView view() {
        return ModelView.of(this);
    }

    void label(int ordinal, String role, String shard) {
        String[] now = labels.getOrDefault(ordinal, "/").split("/", -1);
        labels.put(ordinal, (role == null ? now[0] : role) + "/" + (shard == null ? now[1] : shard));
    }
}
