package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.plan.NodeStorage.FileState;

/**
 * Whether a Redis process has written its append-only file since its last full sync. INFO reports that first rewrite like
 * any other, so a rewrite counts as the first unless earlier observations prove otherwise. Immutable.
 *
 * @param stream identifies the process and its uninterrupted replication stream
 * @param written whether the append-only file is known to hold the data
 * @param rewrites the number of rewrites that had started, if one was running; otherwise -1
 */
record FirstRewrite(String stream, boolean written, long rewrites, FileState state) {

    static final FirstRewrite UNKNOWN = new FirstRewrite("", false, -1, FileState.CURRENT);

    /**
     * Returns the state after Redis has reported {@code info}.
     *
     * @param turnedOff whether {@code appendonly} is {@code no}, against the spec
     */
    FirstRewrite after(Info info, boolean turnedOff) {
        if (!info.reply().isSet("aof_enabled")) {
            return new FirstRewrite("", false, -1, turnedOff ? FileState.TURNED_OFF : FileState.CURRENT);
        }
        String current = streamOf(info);
        boolean running = info.reply().isSet("aof_rewrite_in_progress");
        long started = info.number("aof_rewrites");
        boolean failed = info.hasFailedRewrite();
        // Under heavy writes, one rewrite follows another without a pause.
        boolean finishedOne = rewrites >= 0 && started > rewrites && !failed;
        boolean complete = !info.isRewriting() || (current.equals(stream) && (written || finishedOne));
        FileState incomplete = failed && !running ? FileState.NOT_WRITTEN : FileState.BEING_WRITTEN;
        return new FirstRewrite(current, complete, running ? started : -1, complete ? FileState.CURRENT : incomplete);
    }

    /** A replica counts the bytes of a snapshot as input, but not in its offset. */
    private static String streamOf(Info info) {
        long outsideStream = info.number("total_net_repl_input_bytes") - info.number("slave_read_repl_offset");
        return info.text("run_id") + " " + info.reply().replicationId() + " " + outsideStream;
    }
}
