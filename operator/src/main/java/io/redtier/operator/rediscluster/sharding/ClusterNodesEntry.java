package io.redtier.operator.rediscluster.sharding;

import java.util.Map;

/**
 * A line of CLUSTER NODES: what one node says of another, or of itself. Immutable.
 *
 * @param id node id, 40 hexadecimal digits
 * @param ip address under which it is known; empty when none is
 * @param self whether it is the speaker
 * @param primary whether it is a primary
 * @param primaryId whom it replicates; empty for a primary
 */
public record ClusterNodesEntry(
        String id, String ip, boolean self, boolean primary, String primaryId, Liveness liveness, SlotClaim claim) {

    /** The same without a connection to it. */
    public ClusterNodesEntry unconnected() {
        Liveness unconnected = new Liveness(liveness.failed(), false, liveness.silentMillis());
        return new ClusterNodesEntry(id, ip, self, primary, primaryId, unconnected, claim);
    }

    public long configEpoch() {
        return claim.configEpoch();
    }

    public Slots slots() {
        return claim.slots();
    }

    /**
     * The speaker's evidence that a Redis node is alive.
     *
     * @param failed whether a majority, not only the speaker, takes it for failed, or its address is lost
     * @param connected whether the speaker has a connection to it
     * @param silentMillis time since its last sign of life in milliseconds; 0 for the speaker
     */
    public record Liveness(boolean failed, boolean connected, long silentMillis) {}

    /**
     * A Redis node's claim on slots.
     *
     * @param configEpoch the epoch of its claim on slots; of two claims on a slot the one of the higher epoch holds
     * @param slots that it claims
     * @param migratingSlots slots that are being migrated; known of the speaker alone
     */
    public record SlotClaim(long configEpoch, Slots slots, MigratingSlots migratingSlots) {}

    /**
     * Slots that are being migrated, as one of the two nodes marks them. Redis keeps the marks until the migration is
     * finished or cancelled, so they also show an abandoned one. Immutable.
     *
     * @param migrating the slots that the speaker gives away, and the id of the node that is to get each
     * @param importing the slots that the speaker is given, and the id of the node that had each when that began
     */
    public record MigratingSlots(Map<Integer, String> migrating, Map<Integer, String> importing) {

        public static final MigratingSlots NONE = new MigratingSlots(Map.of(), Map.of());

        public MigratingSlots {
            migrating = Map.copyOf(migrating);
            importing = Map.copyOf(importing);
        }

        public boolean isEmpty() {
            return migrating.isEmpty() && importing.isEmpty();
        }
    }
}
