package io.redtier.operator.rediscluster.config;

import java.util.Map;

/**
 * The directives {@code min-replicas-to-write} and {@code min-replicas-max-lag} of a Redis node, and the four write
 * fences that they carry. dev/stored-formats.md describes the encoding. Immutable.
 *
 * @param maxLag in seconds; with 0, Redis ignores {@code toWrite}
 */
public record MinReplicas(long toWrite, long maxLag) {

    private static final long ISOLATION = 900_000_000;
    private static final long MIGRATION = 1_000_000_000;
    private static final int OWNERS = 1_000_000;

    /** The last three digits of an isolation or migration fence hold the previous settings. */
    private static final int PREVIOUS = 1000;

    private static final int LAG_WAS_ZERO = 500;
    private static final int DEFAULT_LAG = 10;

    /** Returns the settings with the default lag, for questions that do not depend on the lag. */
    public static MinReplicas of(long toWrite) {
        return new MinReplicas(toWrite, DEFAULT_LAG);
    }

    /** Reads a reply to CONFIG GET. A directive that is absent or not a number has the default of Redis. */
    public static MinReplicas of(Map<String, String> directives) {
        return new MinReplicas(
                number(directives.get(RedisConf.REPLICAS_TO_WRITE), 0),
                number(directives.get(RedisConf.REPLICAS_MAX_LAG), DEFAULT_LAG));
    }

    /** Returns the number that identifies a RedisCluster in its migration fence. */
    public static int owner(String clusterUid) {
        return Math.floorMod(clusterUid.hashCode(), OWNERS);
    }

    /** Returns the fence that stops writes as soon as one of the connected replicas is promoted. A stricter one stays. */
    public MinReplicas withSwitchoverFence(long connectedReplicas) {
        boolean ignored = maxLag == 0 && !isUnattainable();
        return enforcing(ignored ? connectedReplicas : Math.max(toWrite, connectedReplicas));
    }

    /** Returns the fence of a primary that may have been replaced. A higher value stays, and with it another fence. */
    public MinReplicas withUnconfirmedFence(int otherNodes) {
        return enforcing(Math.max(toWrite, otherNodes));
    }

    /** Returns the fence that fence-rules.sh sets. Throws if the value {@link #isUnattainable}. */
    public MinReplicas withIsolationFence() {
        return encoded(ISOLATION);
    }

    /** Returns the fence of a source. Throws if the value {@link #isUnattainable}, unless it is this owner's fence. */
    public MinReplicas withMigrationFence(int owner) {
        return isMigrationFenceOf(owner) ? enforcing(toWrite) : encoded(MIGRATION + (long) owner * PREVIOUS);
    }

    /** Returns whether the value is too high for a number of replicas: an isolation, migration or manual fence. */
    public boolean isUnattainable() {
        return toWrite >= LAG_WAS_ZERO;
    }

    public boolean isIsolationFence() {
        return toWrite >= ISOLATION && toWrite < ISOLATION + PREVIOUS;
    }

    public boolean isMigrationFence() {
        return toWrite >= MIGRATION;
    }

    public boolean isMigrationFenceOf(int owner) {
        return isMigrationFence() && (toWrite - MIGRATION) / PREVIOUS == owner;
    }

    /**
     * Returns the settings before an isolation or migration fence, and 0 for a manual fence. The other two fences look
     * like settings, and stay.
     */
    public MinReplicas lifted() {
        if (toWrite >= ISOLATION) {
            return new MinReplicas(toWrite % LAG_WAS_ZERO, toWrite % PREVIOUS >= LAG_WAS_ZERO ? 0 : maxLag);
        }
        return isUnattainable() ? new MinReplicas(0, maxLag) : this;
    }

    private MinReplicas encoded(long base) {
        if (isUnattainable()) {
            throw new IllegalStateException(RedisConf.REPLICAS_TO_WRITE + " " + toWrite + " is already a fence");
        }
        return enforcing(base + toWrite + (maxLag == 0 ? LAG_WAS_ZERO : 0));
    }

    private MinReplicas enforcing(long replicas) {
        return new MinReplicas(replicas, maxLag == 0 ? DEFAULT_LAG : maxLag);
    }

    private static long number(String text, long fallback) {
        return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : fallback;
    }
}
