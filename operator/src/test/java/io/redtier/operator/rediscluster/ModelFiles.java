package io.redtier.operator.rediscluster;

import io.redtier.operator.rediscluster.plan.NodeStorage;
import io.redtier.operator.rediscluster.plan.NodeStorage.FileState;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.Transfer;
import java.util.Optional;

/**
 * The files of a modeled Redis node after a full sync. As in readSyncBulkPayload of Redis's replication.c, the old append-only file
 * stays, and receives no writes, until the first rewrite has finished. Mutable.
 *
 * @param <T> a data set
 */
public final class ModelFiles<T> {

    private T snapshot;
    private int rewriteLeft;
    private boolean marked;

    /** Records a full sync, after which the first rewrite takes this many steps of the model's time. */
    public void synced(T received, int rewriteSteps) {
        snapshot = received;
        rewriteLeft = rewriteSteps;
        marked = false;
    }

    public boolean isRewriting() {
        return rewriteLeft > 0;
    }

    public void advanceRewrite() {
        rewriteLeft = Math.max(0, rewriteLeft - 1);
    }

    /** Returns what the next process loads, if the files lack data that the killed process had. */
    public Optional<T> crash() {
        if (!isRewriting()) {
            return Optional.empty();
        }
        rewriteLeft = 0;
        marked = true;
        return Optional.of(snapshot);
    }

    /** Returns whether the volume has the marker incomplete-after-sync. */
    public boolean isMarked() {
        return marked;
    }

    /** The probe removes the marker when Redis serves as a primary. */
    public void removeMarker() {
        marked = false;
    }

    public void erase() {
        rewriteLeft = 0;
        marked = false;
    }

    /** Adds what the operator observes of the files. */
    public Data observed(Data data, boolean appendOnly, boolean diskFull) {
        FileState writing = diskFull ? FileState.NOT_WRITTEN : FileState.BEING_WRITTEN;
        FileState loaded = marked && data.role() != Role.PRIMARY ? FileState.LOADED_FROM_SYNC : FileState.CURRENT;
        return data.with(new NodeStorage(appendOnly, diskFull, isRewriting() ? writing : loaded, Transfer.NONE));
    }
}
