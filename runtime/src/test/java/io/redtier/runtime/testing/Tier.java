package io.redtier.runtime.testing;

/** Tells {@code ./redtier test} from {@code ./redtier test --full}, which adds slow tests and more repetitions. */
public final class Tier {
    public static final String PROPERTY = "chaos.tier";
    public static final String FULL = "full";
    public static final String WHY = "only with ./redtier test --full";

    private Tier() {}

    public static boolean isFull() {
        return FULL.equals(System.getProperty(PROPERTY));
    }
}
