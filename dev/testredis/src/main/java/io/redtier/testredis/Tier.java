package io.redtier.testredis;

import java.util.Arrays;
import java.util.stream.Stream;

/** Tells the default run from the long runs, which add the {@link Slow} tests and more repetitions. */
public final class Tier {
    /** Not under "redtier.", where the operator would reject it as an unknown setting. */
    static final String PROPERTY = "chaos.tier";

    static final String FULL = "full";

    private Tier() {}

    public static boolean isFull() {
        return FULL.equals(System.getProperty(PROPERTY));
    }

    /** Returns all cases in a long run, and only the first in the default run. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    public static <T> Stream<T> allOrFirst(T... cases) {
        return Arrays.stream(cases).limit(isFull() ? cases.length : 1);
    }
}
