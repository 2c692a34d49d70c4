package io.redtier.operator.usage;

import io.redtier.runtime.protocol.InfoReply;

/**
 * What INFO and DBSIZE say about a Redis node. Values that a managed service omits are 0.
 *
 * @param runId changes when the server restarts
 * @param dataBytes memory without buffers and other overhead
 * @param removedKeys how many keys have expired or were evicted
 * @param otherDatabases whether a database other than 0 has keys
 */
record NodeInfo(
        String runId,
        boolean sharded,
        long keys,
        long usedBytes,
        long maxBytes,
        long dataBytes,
        long removedKeys,
        boolean otherDatabases) {

    /** The memory of an idle node varies by this much, because of its clients. */
    private static final long IDLE_VARIATION = 256 << 10;

    static NodeInfo of(InfoReply info, long keys) {
        return new NodeInfo(
                info.text("run_id"),
                info.isSet("cluster_enabled"),
                keys,
                plausible(info.usedBytes()),
                plausible(info.number("maxmemory")),
                plausible(info.number("used_memory_dataset")),
                plausible(info.number("expired_keys") + info.number("evicted_keys")),
                info.databases().tailMap(1).values().stream().anyMatch(count -> count > 0));
    }

    /** The values of many Redis nodes are added up, which must not overflow. */
    private static long plausible(long value) {
        return value >= 0 && value < 1e16 ? value : 0;
    }

    /** Returns whether less than a thousandth of the data has changed. */
    boolean hasSameDataAs(NodeInfo earlier) {
        return Math.abs(keys - earlier.keys) + (removedKeys - earlier.removedKeys) <= keys / 1000
                && Math.abs(dataBytes - earlier.dataBytes) <= Math.max(IDLE_VARIATION, dataBytes / 1000);
    }
}
