package io.redtier.operator.usage;

import java.util.HashMap;
import java.util.Map;

/**
 * What INFO and DBSIZE say about a Redis node. Values that a managed service omits are 0.
 *
 * @param runId changes when the server restarts
 * @param dataBytes memory without buffers and other overhead
 * @param removedKeys how many keys have expired or were evicted
 */
record NodeInfo(
        String runId, boolean sharded, long keys, long usedBytes, long maxBytes, long dataBytes, long removedKeys) {

    /** The memory of an idle node varies by this much, because of its clients. */
    private static final long IDLE_VARIATION = 256 << 10;

    static NodeInfo parse(String info, long keys) {
        Map<String, String> fields = new HashMap<>();
        info.lines().forEach(line -> {
            int colon = line.indexOf(':');
            if (colon > 0) {
                fields.put(line.substring(0, colon), line.substring(colon + 1));
            }
        });
        return new NodeInfo(
                fields.getOrDefault("run_id", ""),
                number(fields, "cluster_enabled") == 1,
                keys,
                Math.max(0, number(fields, "used_memory") - number(fields, "mem_not_counted_for_evict")),
                number(fields, "maxmemory"),
                number(fields, "used_memory_dataset"),
                number(fields, "expired_keys") + number(fields, "evicted_keys"));
    }

    private static long number(Map<String, String> fields, String name) {
        String value = fields.getOrDefault(name, "");
        return value.matches("[0-9]{1,16}") ? Long.parseLong(value) : 0;
    }

    /** Returns whether less than a thousandth of the data has changed. */
    boolean hasSameDataAs(NodeInfo earlier) {
        return Math.abs(keys - earlier.keys) + (removedKeys - earlier.removedKeys) <= keys / 1000
                && Math.abs(dataBytes - earlier.dataBytes) <= Math.max(IDLE_VARIATION, dataBytes / 1000);
    }
}
