package io.redtier.operator.migration;

import io.redtier.runtime.protocol.ClusterNode;
import io.redtier.runtime.protocol.SlotRange;

/**
 * The hash slots of one primary. Immutable.
 *
 * @param ranges such as {@code 0-5460,7000}; empty outside Cluster mode
 * @param moving whether a slot is being migrated from or to the primary
 */
record ShardSlots(String ranges, boolean moving) {

    static final ShardSlots NONE = new ShardSlots("", false);

    /** Reads the node's own line of a reply to CLUSTER NODES, which is the only line that shows migrations. */
    static ShardSlots parse(String clusterNodes) {
        return ClusterNode.self(ClusterNode.parseAll(clusterNodes))
                .map(self -> new ShardSlots(self.slots(), !self.openSlots().isEmpty()))
                .orElse(NONE);
    }

    int count() {
        return SlotRange.parseAll(ranges).cardinality();
    }

    int first() {
        return Math.max(0, SlotRange.parseAll(ranges).nextSetBit(0));
    }
}
