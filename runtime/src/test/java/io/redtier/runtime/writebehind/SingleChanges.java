package io.redtier.runtime.writebehind;

import java.util.List;
import java.util.Map;

/** Records and reads one change directly in a partition, without a cache. */
final class SingleChanges {
    private SingleChanges() {}

    static void append(Partition partition, String key, byte[] value) {
        PartitionCalls.append(
                partition.redis(),
                List.of(PartitionCalls.appendCall(partition, List.of(Map.entry(key, value)), 1000, false)));
    }

    static byte[] read(Partition partition, String key) {
        return PartitionCalls.read(
                        partition.redis(), List.of(PartitionCalls.readCall(partition, List.of(key), 0, true)))
                .getFirst()
                .getFirst();
    }
}
