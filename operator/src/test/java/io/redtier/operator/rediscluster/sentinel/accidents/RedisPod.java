package io.redtier.operator.rediscluster.sentinel.accidents;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.plan.NodeIssue;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Link;
import io.redtier.operator.rediscluster.plan.NodeView.Position;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.WriteProgress;
import java.util.BitSet;
import java.util.Optional;

/** A Redis node of the model. Each write has a number and its own key. Mutable. */
final class RedisPod extends Pod {

    static final int NEVER = -1;

    final BitSet memory = new BitSet();
    /** The append-only file, which is synced after each write. */
    final BitSet disk = new BitSet();

    final boolean persistent;
    String label = "";
    Role role = Role.PARKED;
    String follows = "";
    boolean linked;
    /** Ticks since the link was lost, or {@link #NEVER} if there has been none since the start. */
    int unlinked = NEVER;

    boolean diskFull;
    /** Whether its replica-priority is 0. */
    boolean barred;
    /** Whether it has started without data, and has not copied a primary since. */
    boolean empty;

    String runId = "";
    String history = "";
    String previous = "";
    long fork = -1;
    long offset;
    long changes;
    long backlogStart;
    /** The number of the latest approved election that the node's data descends from. */
    int era;

    RedisPod(int ordinal, Machine machine, boolean persistent) {
        super("shop-" + ordinal, ordinal, machine);
        this.persistent = persistent;
    }

    boolean isPrimary() {
        return running && role == Role.PRIMARY;
    }

    boolean acceptsWrites() {
        return isPrimary() && !frozen && !diskFull;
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
        empty = disk.isEmpty() && role != Role.PRIMARY;
        barred = empty;
    }

    @Override
    void kill() {
        super.kill();
        linked = false;
        memory.clear();
    }

    @Override
    void delete() {
        super.delete();
        label = "";
    }

    void promote(String newHistory) {
        if (role != Role.PRIMARY) {
            previous = history;
            fork = offset;
            allowPromotion();
            history = newHistory;
            role = Role.PRIMARY;
            follows = "";
            linked = false;
        }
    }

    /** As empty-replica.sh. */
    private void allowPromotion() {
        barred &= !empty;
        empty = false;
    }

    void follow(String address) {
        if (!follows.equals(address)) {
            unlinked = role == Role.PRIMARY || linked ? 0 : unlinked;
            role = Role.REPLICA;
            follows = address;
            linked = false;
        }
    }

    boolean canResumeFrom(RedisPod source) {
        return history.equals(source.history) && offset <= source.offset
                || history.equals(source.previous) && offset <= source.fork;
    }

    void copy(RedisPod source) {
        if (!canResumeFrom(source)) {
            previous = "";
            fork = -1;
            backlogStart = source.offset + 1;
        } else {
            changes += source.memory.cardinality() - memory.cardinality();
            if (!history.equals(source.history)) {
                previous = history;
                fork = offset;
            }
        }
        history = source.history;
        offset = source.offset;
        era = source.era;
        linked = true;
        allowPromotion();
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
        if (persistent && running && !diskFull) {
            disk.clear();
            disk.or(memory);
        }
    }

    NodeView view() {
        State state = !exists() || !running && isManaged() && gated == 0
                ? State.STOPPED
                : answers(0) ? State.UP : !running && isManaged() ? State.DOWN : State.UNREACHABLE;
        Optional<NodeIssue> issue = Optional.of(new NodeIssue(Degraded.DISK_WRITES_FAILING, "rejects writes"))
                .filter(any -> diskFull && state == State.UP);
        return new NodeView(name, uid, ip, state, terminating, label, state == State.UP ? data() : Data.NONE, issue);
    }

    private Data data() {
        long downMillis = linked || isPrimary() ? 0 : unlinked == NEVER ? Long.MAX_VALUE : unlinked * Tier.TICK_MILLIS;
        return new Data(
                role,
                new Position(history, previous, offset),
                memory.cardinality(),
                new Link(follows, linked, false, downMillis),
                "7.0.15",
                diskFull,
                false,
                new WriteProgress(fork, changes, runId, 0, backlogStart));
    }

    @Override
    public String toString() {
        return name + "@" + ip + (running ? " " + role + ">" + follows : " down") + " " + history + "/" + previous + ":"
                + offset + " keys " + memory.cardinality() + "/" + disk.cardinality() + " label " + label;
    }
}
