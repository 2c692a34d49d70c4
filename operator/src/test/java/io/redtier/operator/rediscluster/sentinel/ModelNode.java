package io.redtier.operator.rediscluster.sentinel;

import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;

/** One data node of the model: whom it follows, and how new its data is. Not immutable. */
final class ModelNode {

    final int ordinal;
    String uid = "";
    String ip = "";
    String label = "";
    boolean running;
    Role role = Role.PARKED;
    String history;
    String previous = "";
    long offset;
    long keys;
    /** The number of the last write that it has; 0 for none. */
    int newest;

    String follows = "";
    /** Whether it has all that its primary was given, without which sentinels do not promote it. */
    boolean synced;

    ModelNode(int ordinal, String history) {
        this.ordinal = ordinal;
        this.history = history;
    }

    boolean isPrimary() {
        return running && role == Role.PRIMARY;
    }

    /** Redis keeps no history over a restart, but for the keys themselves where there is a volume. */
    void reload(String newHistory, boolean persistent) {
        history = newHistory;
        previous = "";
        offset = 0;
        if (!persistent) {
            keys = 0;
            newest = 0;
        }
    }

    void lead(String newHistory) {
        previous = history;
        history = newHistory;
        role = Role.PRIMARY;
        follows = "";
    }

    void follow(String address) {
        role = Role.REPLICA;
        follows = address;
        synced = false;
    }

    void copy(ModelNode primary) {
        history = primary.history;
        previous = primary.previous;
        offset = primary.offset;
        keys = primary.keys;
        newest = primary.newest;
        synced = true;
    }

    NodeView view() {
        return new NodeView(
                "shop-" + ordinal,
                uid,
                ip,
                running ? State.UP : State.STOPPED,
                false,
                label,
                running ? new Data(role, history, previous, offset, keys, follows, synced, "7.0.15") : Data.NONE);
    }
}
