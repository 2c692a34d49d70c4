package io.redtier.operator.rediscluster.chaos;

import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * How much of the chaos is tested: {@code ./redtier test} takes a few faults in one mode, {@code ./redtier test --chaos}
 * all faults in all modes, and {@code ./redtier test --full} the other slow tests, too.
 */
public final class Tier {

    /**
     * The system property, and its value for everything; for {@link EnabledIfSystemProperty}. Under "redtier." the operator would
     * take it for a setting that it does not know, and not start.
     */
    public static final String PROPERTY = "chaos.tier";

    public static final String FULL = "full";
    public static final String WHY = "only with ./redtier test --full";

    private Tier() {}

    /** {@return all of these modes, or the first one alone in the default tier} */
    static Stream<Mode> modes(Mode... modes) {
        return isFull() ? Arrays.stream(modes) : Stream.of(modes[0]);
    }

    /** {@return whether everything is tested} */
    public static boolean isFull() {
        return FULL.equals(System.getProperty(PROPERTY));
    }
}
