package io.redtier.benchmarks.figures;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Orders figures whose names have the form {@code ROW: COST}. */
public final class Ranking {
    private Ranking() {}

    /** Sorts the rows by their highest ratio, and keeps the order within a row. A figure with a unit is not a ratio. */
    public static List<Figure> worstFirst(List<Figure> figures) {
        Map<String, Double> worst = new HashMap<>();
        figures.forEach(figure -> worst.merge(row(figure), figure.unit().isEmpty() ? figure.value() : 0, Math::max));
        return figures.stream()
                .sorted(Comparator.comparing((Figure figure) -> worst.getOrDefault(row(figure), 0.0))
                        .reversed()
                        .thenComparing(Ranking::row))
                .toList();
    }

    private static String row(Figure figure) {
        return figure.name().substring(0, figure.name().lastIndexOf(": "));
    }
}
