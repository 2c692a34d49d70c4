package io.redtier.compiler.advice;

import java.util.List;

/** What the tables of caches and limits have in common. */
final class Tables {
    /** The values that a table compares, in eighths of the current value. */
    static final List<Integer> EIGHTHS = List.of(1, 2, 4, 8, 16, 32, 64);

    private Tables() {}

    /** Returns a fraction as a percentage from 0 to 100, with one decimal place. */
    static double percent(double fraction) {
        return (double) Math.round(1_000 * Math.max(0, Math.min(1, fraction))) / 10;
    }
}
