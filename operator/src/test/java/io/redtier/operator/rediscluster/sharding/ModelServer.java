package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.ModelFiles;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/** One Redis of the model: what it is, what it knows, and how new its data is. Not immutable. */
public final class ModelServer {

    /** What a server remembers of another: where it was, and its claim. */
    public record Row(String ip, long epoch, Slots slots, String primaryId) {}

    /** What the container of a server that is not running yet is doing. */
    enum Start {
        NONE,
        WAITING,
        LOADING
    }

    public final int ordinal;
    public String id;
    /** By which nodes of a shard let each other copy them. */
    public String key;

    String uid;
    public String ip;
    public int machine;
    public boolean running = true;
    boolean terminating;

    /** Whether the pod was created from an earlier template. */
    boolean outdated;
    /** Whether the pod was created before persistence was added. */
    boolean predatesVolumes;
    /** Whether the operator finds somebody else at its address, or is refused. */
    public boolean foreign;

    /** Only servers on the same side of a partition reach each other. The operator is on side 0. */
    int side;
    /** Whether it is a replica that has missed writes since it was last in sync. */
    boolean behind;
    /** Whether its volume is full, so that it takes no writes from clients or from its primary. */
    boolean diskFull;

    /** The highest epoch of the nodes that it has forgotten. */
    long forgottenEpoch;

    public long epoch;
    public Slots slots = Slots.NONE;
    public String primaryId = "";
    public String masterHost = "";
    /** Whether it was in sync since its start, which is what makes a replica electable. */
    public boolean electable;

    /** Slots that are on their way, and the id of the other end. */
    public final Map<Integer, String> migrating = new HashMap<>();

    public final Map<Integer, String> importing = new HashMap<>();
    public final Map<String, Row> table = new LinkedHashMap<>();
    /** For each sample key the version that it holds; 0 for none. */
    public final int[] data = new int[ModelCluster.SAMPLES.length];

    final ModelFiles<int[]> files = new ModelFiles<>();
    Start start = Start.NONE;
    /** The snapshot that a full sync is transferring, or null. */
    int[] incoming;

    ModelServer(int ordinal) {
        this.ordinal = ordinal;
        this.machine = Math.floorMod(ordinal, 3);
    }

    public Row row() {
        return new Row(ip, epoch, slots, primaryId);
    }

    public boolean isPrimary() {
        return primaryId.isEmpty();
    }

    /**
     * As Redis does when it turns into a replica. It gets the key at once, be it that both are of one shard or that the operator
     * gives it: what is done about keys that differ is seen where tests change them.
     */
    public void follow(ModelServer primary) {
        incoming = null;
        key = primary.key;
        primaryId = primary.id;
        masterHost = primary.ip;
        migrating.clear();
        importing.clear();
    }

    /** CLUSTER RESET SOFT. */
    void release() {
        long same = epoch;
        beginAnew(id);
        epoch = same;
    }

    /**
     * As Redis does when it finds keys on its disk of slots that are another's: it takes them for being on their way.
     */
    void claimWhatIsNotItsOwn() {
        for (int s = 0; s < data.length; s++) {
            int slot = ModelCluster.SAMPLES[s];
            if (isPrimary() && data[s] > 0 && !slots.contains(slot)) {
                table.forEach((other, row) -> {
                    if (row.slots().contains(slot)) {
                        importing.put(slot, other);
                    }
                });
            }
        }
    }

    public void renewKey() {
        key = UUID.randomUUID().toString();
    }

    long keys() {
        long keys = 0;
        for (int version : data) {
            keys += version > 0 ? 1 : 0;
        }
        return keys;
    }

    /** A new process that has nothing and knows nobody. */
    public void beginAnew(String newId) {
        id = newId;
        renewKey();
        epoch = 0;
        slots = Slots.NONE;
        primaryId = "";
        masterHost = "";
        migrating.clear();
        importing.clear();
        table.clear();
        Arrays.fill(data, 0);
        files.erase();
    }

    /** Kills the process, so that only the data in its files remains. */
    void kill() {
        running = false;
        start = Start.NONE;
        incoming = null;
        files.crash().ifPresent(loaded -> System.arraycopy(loaded, 0, data, 0, data.length));
    }
}
