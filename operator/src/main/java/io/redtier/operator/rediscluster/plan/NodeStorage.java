package io.redtier.operator.rediscluster.plan;

/**
 * How the files of a Redis node relate to the data in its memory. Immutable.
 *
 * @param appendOnly whether Redis writes an append-only file, which does not record the replication history
 * @param writeFailed whether the last attempt to write to the volume has failed, or may have damaged the files
 */
public record NodeStorage(
        boolean appendOnly, boolean writeFailed, FileState files, Transfer transfer, AofTimes loaded) {
    /**
     * The modification times of the append-only file that Redis has loaded, in epoch seconds by the volume's clock.
     *
     * @param appended of the last incremental file that is not empty; 0 if there is none
     * @param written of the newest base or incremental file; 0 if unknown
     */
    public record AofTimes(long appended, long written) {
        public static final AofTimes UNKNOWN = new AofTimes(0, 0);

        /** Allows for replication lag and for clocks that differ. */
        private static final long TOLERANCE_SECONDS = 10;

        /** Ignores this copy's base file, because a sync or a rewrite creates one even if no client writes. */
        public boolean wasAppendedAfter(AofTimes other) {
            return other.written > 0 && appended > other.written + TOLERANCE_SECONDS;
        }
    }

    public NodeStorage(boolean appendOnly, boolean writeFailed, FileState files, Transfer transfer) {
        this(appendOnly, writeFailed, files, transfer, AofTimes.UNKNOWN);
    }

    /** Whether the append-only file holds the data of the Redis node. */
    public enum FileState {
        /** The files are as current as the persistence mode makes them. */
        CURRENT,
        /** A rewrite is running that may be the first since a full sync. Redis keeps the old file until it ends. */
        BEING_WRITTEN,
        /** That first rewrite has failed, or its result is unknown. */
        NOT_WRITTEN,
        /** The spec asks for an append-only file, but {@code appendonly} is set to {@code no}. */
        TURNED_OFF,
        /** Redis restarted before its first rewrite had finished, and has only the snapshot of its last full sync. */
        LOADED_FROM_SYNC,
        /** Redis restarted with files of an unknown age. */
        LOADED_OUTDATED
    }

    static NodeStorage of(boolean writeFailed) {
        return new NodeStorage(false, writeFailed, FileState.CURRENT, Transfer.NONE);
    }

    public NodeStorage with(FileState state) {
        return new NodeStorage(appendOnly, writeFailed, state, transfer, loaded);
    }

    public NodeStorage with(Transfer current) {
        return new NodeStorage(appendOnly, writeFailed, files, current, loaded);
    }

    public NodeStorage with(AofTimes times) {
        return new NodeStorage(appendOnly, writeFailed, files, transfer, times);
    }

    public NodeStorage withWriteFailure() {
        return new NodeStorage(appendOnly, true, files, transfer, loaded);
    }

    /** Returns whether a restart would lose data, and waiting does not change that. */
    boolean isUnsaved() {
        return writeFailed || files == FileState.NOT_WRITTEN || files == FileState.TURNED_OFF;
    }
}
