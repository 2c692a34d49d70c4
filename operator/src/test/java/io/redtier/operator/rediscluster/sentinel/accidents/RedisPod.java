package io.redtier.operator.rediscluster.sentinel.accidents;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.ModelFiles;
import io.redtier.operator.rediscluster.plan.NodeIssue;
import io.redtier.operator.rediscluster.plan.NodeStorage.AofTimes;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Link;
import io.redtier.operator.rediscluster.plan.NodeView.Position;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.WriteProgress;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A Redis node of the model. Each write has a number. Mutable. */
final class RedisPod extends Pod {

    static final int NEVER = -1;

    /** Covers about half a minute. */
    private static final int BACKLOG_BYTES = 3000;

    final BitSet memory = new BitSet();
    /** The append-only file, which is synced after each write, or the snapshot of a full sync until the first rewrite ends. */
    final BitSet disk = new BitSet();

    final ModelFiles<BitSet> files = new ModelFiles<>();

    /** Whether clients overwrite keys, so that all copies have the same number of keys. */
    boolean overwritten;

    /** Ticks until the data is loaded. Redis rejects REPLICAOF meanwhile. */
    int loading;

    /** The snapshot of the current full sync, for as long as the primary buffers the later writes; otherwise null. */
    Replication.Snapshot incoming;

    /** Files of a later version, which the start script has moved aside until the node is in sync. */
    final BitSet aside = new BitSet();

    /** Whether the pod has a volume. */
    boolean persistent;

    final PodScripts scripts = new PodScripts(this);

    /** The major versions of the server, and of the server that wrote the files. */
    int version;

    int diskVersion;

    /** Whether the container exits, because it cannot read its files. */
    boolean crashLooping;

    /** The value of min-replicas-to-write. */
    int required;

    /** Whether the link looks open although no data arrives. */
    boolean lingering;

    /** Ticks since data last arrived from the primary. */
    int idle;

    /** Ticks for which a full synchronization has run. */
    int copying;

    /** Whether a failed load has emptied the node, which keeps its replication ID and offset. */
    boolean flushed;

    String label = "";
    Role role = Role.PARKED;
    String follows = "";
    boolean linked;
    /** Ticks since the link was lost, or {@link #NEVER} if there has been none since the start. */
    int unlinked = NEVER;

    boolean diskFull;
    /** Whether its replica-priority is 0. */
    boolean barred;

    String runId = "";
    String history = "";
    String previous = "";
    long fork = -1;
    long offset;
    long changes;
    long backlogStart;
    /** The number of the latest approved election that the node's data descends from. */
    int era;

    private final LongSupplier epochSeconds;
    private AofTimes fileTimes = AofTimes.UNKNOWN;

    RedisPod(int ordinal, Machine machine, boolean persistent, LongSupplier epochSeconds) {
        super("shop-" + ordinal, ordinal, machine);
        this.persistent = persistent;
        this.epochSeconds = epochSeconds;
    }

    boolean isPrimary() {
        return running && role == Role.PRIMARY;
    }

    @Override
    boolean serves() {
        return loading == 0 && (isPrimary() || ((linked || lingering) && !files.isRewriting()));
    }

    void start(String id, Role startRole) {
        running = true;
        gated = 0;
        role = startRole;
        runId = id;
        history = id;
        previous = "";
        follows = "";
        fork = -1;
        offset = 0;
        changes = 0;
        unlinked = NEVER;
        memory.or(disk);
        required = 0;
        flushed = false;
        crashLooping = false;
        scripts.start();
    }

    @Override
    void kill() {
        super.kill();
        unlink();
        memory.clear();
        loading = 0;
        files.crash().ifPresent(this::store);
    }

    private void unlink() {
        linked = false;
        lingering = false;
        copying = 0;
        incoming = null;
    }

    @Override
    void delete() {
        super.delete();
        label = "";
        crashLooping = false;
    }

    void promote(String newHistory) {
        if (role != Role.PRIMARY) {
            previous = history;
            fork = offset;
            history = newHistory;
            role = Role.PRIMARY;
            files.removeMarker();
            follows = "";
            flushed = false;
            unlink();
        }
    }

    void park() {
        follow("");
        role = Role.PARKED;
        barred = true;
    }

    void follow(String address) {
        if (role == Role.PRIMARY || !follows.equals(address)) {
            unlinked = role == Role.PRIMARY ? NEVER : linked ? 0 : unlinked;
            role = Role.REPLICA;
            follows = address;
            unlink();
        }
    }

    boolean canResumeFrom(RedisPod source) {
        return !flushed
                && source.offset - offset <= BACKLOG_BYTES
                && (history.equals(source.history) && offset <= source.offset
                        || history.equals(source.previous) && offset <= source.fork);
    }

    /** Replaces the data with the snapshot of a full sync. */
    void load(Replication.Snapshot snapshot, int rewriteTicks) {
        previous = "";
        fork = -1;
        history = snapshot.history();
        offset = snapshot.offset();
        backlogStart = offset + 1;
        era = snapshot.era();
        flushed = false;
        aside.clear();
        memory.clear();
        memory.or(snapshot.data());
        if (persistent) {
            files.synced(snapshot.data(), rewriteTicks);
            fileTimes = new AofTimes(0, epochSeconds.getAsLong());
            store(memory);
        }
    }

    /** Receives the writes that the source has made since this node's offset. */
    void copy(RedisPod source) {
        changes += source.memory.cardinality() - memory.cardinality();
        if (!history.equals(source.history)) {
            previous = history;
            fork = offset;
        }
        history = source.history;
        offset = source.offset;
        era = source.era;
        unlink();
        linked = true;
        idle = 0;
        unlinked = 0;
        memory.clear();
        memory.or(source.memory);
        sync();
    }

    void write(int number) {
        memory.set(number);
        offset += 40;
        changes++;
        sync();
    }

    void sync() {
        if (persistent && running && !diskFull && !flushed && !files.isRewriting()) {
            if (!disk.equals(memory)) {
                fileTimes = new AofTimes(epochSeconds.getAsLong(), epochSeconds.getAsLong());
            }
            store(memory);
        }
    }

    private void store(BitSet data) {
        diskVersion = version;
        disk.clear();
        disk.or(data);
    }

    /** @param lacksReplicas whether the node answers writes with NOREPLICAS */
    NodeView view(boolean lacksReplicas) {
        State answering = loading > 0 ? State.LOADING : State.UP;
        State state = !exists() || !running && isManaged() && gated == 0
                ? State.STOPPED
                : answersOperator() ? answering : !running && isManaged() ? State.DOWN : State.UNREACHABLE;
        Optional<NodeIssue> issue = Optional.of(new NodeIssue(Degraded.DISK_WRITES_FAILING, "rejects writes"))
                .filter(any -> diskFull)
                .or(() -> Optional.of(new NodeIssue(Degraded.TOO_FEW_REPLICAS, "rejects writes"))
                        .filter(any -> lacksReplicas))
                .filter(any -> state == State.UP);
        Data data = state == State.UP ? files.observed(data(), persistent, diskFull) : Data.NONE;
        if (state == State.UP && !isPrimary() && history.equals(runId) && !disk.isEmpty()) {
            data = data.with(data.storage().with(fileTimes));
        }
        return new NodeView(name, uid, ip, state, terminating, label, data, issue);
    }

    private Data data() {
        long downMillis = isPrimary() || linked || lingering
                ? 0
                : unlinked == NEVER ? Long.MAX_VALUE : unlinked * Tier.TICK_MILLIS;
        return new Data(
                role,
                new Position(history, previous, offset),
                overwritten && !memory.isEmpty() ? 1000 : memory.cardinality(),
                new Link(
                        follows,
                        linked || lingering,
                        copying > 0,
                        downMillis,
                        idle * Tier.TICK_MILLIS,
                        barred && !isPrimary()),
                version + ".0.1",
                diskFull,
                false,
                new WriteProgress(fork, changes, runId, 0, backlogStart));
    }

    @Override
    public String toString() {
        return name + "@" + ip + (running ? " " + role + ">" + follows : " down") + " " + history + "/" + previous + ":"
                + offset + " keys " + memory.cardinality() + "/" + disk.cardinality() + " label " + label + " v"
                + version + (barred ? " barred" : "") + (files.isMarked() ? " marked" : "")
                + (files.isRewriting() ? " rewriting" : "") + " requires " + required;
    }
}
