package io.redtier.benchmarks.figures;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Load.Outcome;
import java.util.List;
import java.util.Locale;

/**
 * What one of many costs, at a tenth of their number and at all of it. It grows no faster than the work if both are about the
 * same.
 *
 * @param size   how many there are
 * @param cost   of what, and for each of what
 * @param tenth  at a tenth of them, in {@code unit}
 * @param full   at all of them
 * @param factor the second by the first; where they were measured in turns, the median over these
 */
public record Growth(String size, String cost, double tenth, double full, String unit, double factor) {
    /** Names of the contestants of a contest. */
    public static final String TENTH = "a tenth";

    /** See {@link #TENTH}. */
    public static final String FULL = "full size";

    /** What the machine's caches and a bad moment account for. */
    private static final double MOST = 1.5;

    private static final double MICROS = 1e6;

    /** Of figures that were measured one after the other. */
    public static Growth of(String size, String cost, double tenth, double full, String unit) {
        return new Growth(size, cost, tenth, full, unit, full / tenth);
    }

    /**
     * The time that an operation of {@link #TENTH} and {@link #FULL} took for each unit of work.
     *
     * @param tenthUnits how much work an operation of the first is
     * @param fullUnits  the same of the second
     */
    public static Growth time(String size, String cost, Contest contest, double tenthUnits, double fullUnits) {
        return new Growth(
                size,
                cost,
                MICROS / contest.median(TENTH, Outcome::opsPerSecond) / tenthUnits,
                MICROS / contest.median(FULL, Outcome::opsPerSecond) / fullUnits,
                "µs",
                contest.ratio(TENTH, FULL) * tenthUnits / fullUnits);
    }

    /** Whether it grows no faster than the work. */
    @JsonProperty
    public boolean met() {
        return factor <= MOST;
    }

    /** One line for people. */
    public String text() {
        return String.format(
                Locale.ROOT,
                "  %-34s %-32s %10s %10s %-5s factor %5.2f %s",
                size,
                cost,
                number(tenth),
                number(full),
                unit,
                factor,
                met() ? "" : "GROWS FASTER THAN THE WORK");
    }

    /** All of them in Markdown. A factor in bold is above the goal. */
    public static String table(List<Growth> all) {
        StringBuilder table = new StringBuilder(
                "| size | cost | at a tenth | at full size | factor, at most " + MOST + " |\n|---|---|---|---|---|\n");
        for (Growth one : all) {
            String factor = String.format(Locale.ROOT, "%.2f", one.factor);
            table.append("| %s | %s | %s %s | %s %s | %s |\n"
                    .formatted(
                            one.size,
                            one.cost,
                            number(one.tenth),
                            one.unit,
                            number(one.full),
                            one.unit,
                            one.met() ? factor : "**" + factor + "**"));
        }
        return table.toString();
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value < 100 ? "%.2f" : "%.0f", value);
    }
}
