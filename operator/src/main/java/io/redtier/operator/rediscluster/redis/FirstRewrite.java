package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.plan.NodeStorage.FileState;

/**
 * Whether a Redis process has written its append-only file since its last full sync. INFO reports that first rewrite like
 * any other, so a rewrite counts as the first unless earlier observations prove otherwise. Immutable.
 *
 * @param stream identifies the process and its uninterrupted replication stream
 * @param written whether the append-only file is known to hold the data
 * @param rewrites the number of rewrites that had started, if one was running; otherwise -1
 * @param baseBytes the size of the file after the last rewrite that has finished
 */
record FirstRewrite(String stream, boolean written, long rewrites, long baseBytes, FileState state) {

    static final FirstRewrite UNKNOWN = new FirstRewrite("", false, -1, 0, FileState.CURRENT);

    /** By default, Redis rewrites a file of at least this size when it has doubled. */
    private static final long AUTOMATIC_FROM_BYTES = 64L << 20;

    /**
     * Returns the state after Redis has reported {@code info}.
     *
     * @param turnedOff whether {@code appendonly} is {@code no}, against the spec
     */
    FirstRewrite after(Info info, boolean turnedOff) {
        if (!info.reply().isSet("aof_enabled")) {
            return new FirstRewrite("", false, -1, 0, turnedOff ? FileState.TURNED_OFF : FileState.CURRENT);
        }
        String current = streamOf(info);
        boolean running = info.reply().isSet("aof_rewrite_in_progress");
        long started = info.number("aof_rewrites");
        boolean failed = info.hasFailedRewrite();
        boolean complete = !info.isRewriting() || (current.equals(stream) && isRoutine(info));
        FileState incomplete = failed && !running ? FileState.NOT_WRITTEN : FileState.BEING_WRITTEN;
        return new FirstRewrite(
                current,
                complete,
                running ? started : -1,
                info.number("aof_base_size"),
                complete ? FileState.CURRENT : incomplete);
    }

    private boolean isRoutine(Info info) {
        if (info.number("aof_rewrites") == rewrites) {
            return written;
        }
        if (rewrites >= 0) {
            // Under heavy writes, one rewrite follows another without a pause.
            return info.number("aof_base_size") != baseBytes;
        }
        // The file may have been turned off and on between two observations. On a replica, the readiness probe notices
        // that.
        return written
                && (info.reply().isReplica()
                        || info.number("aof_current_size") >= Math.max(AUTOMATIC_FROM_BYTES, 2 * baseBytes));
    }

    /** A replica counts the bytes of a snapshot as input, but not in its offset. */
    private static String streamOf(Info info) {
        long outsideStream = info.number("total_net_repl_input_bytes") - info.number("slave_read_repl_offset");
        return info.text("run_id") + " " + info.reply().replicationId() + " " + outsideStream;
    }
}
