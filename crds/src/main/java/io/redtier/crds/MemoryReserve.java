package io.redtier.crds;

/** The values of {@code spec.memory.reservePercent}. The schemas have no default, so stored objects stay unchanged. */
public final class MemoryReserve {

    public static final int DEFAULT_PERCENT = 10;
    public static final int MAX_PERCENT = 50;

    private MemoryReserve() {}

    /** Returns the configured percentage, or the default if the field is absent. */
    public static int percent(Integer configured) {
        return configured == null ? DEFAULT_PERCENT : configured;
    }
}
