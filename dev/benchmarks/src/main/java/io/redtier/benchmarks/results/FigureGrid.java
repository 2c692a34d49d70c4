package io.redtier.benchmarks.results;

import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.figures.Ranking;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Renders the figures whose names match a regular expression as one table with a column for each variant.
 *
 * @param benchmark the benchmark whose figures are matched
 * @param title the heading of the first column
 * @param names the regular expression
 * @param row the row of a figure, with references to the expression's groups
 * @param column the column of a figure, with such references
 */
record FigureGrid(String benchmark, String title, String names, String row, String column) {
    private static final String FEATURES = "features";

    private static final List<FigureGrid> ALL = List.of(
            new FigureGrid("capacity", "call", "(.+ rate): (.+)", "$1", "$2"),
            new FigureGrid("capacity", "check", "check (.+): (.+)", "$1", "$2"),
            new FigureGrid("capacity", "CPU of the primary", "(.+), (\\w+ remedy): CPU of the primary", "$1", "$2"),
            new FigureGrid("failover", "figure", "(Sentinel|Cluster): (.+)", "$2", "$1"),
            new FigureGrid(
                    "fleet", "busy instances", "(\\d+) busy instances: (\\w+), (.+?)(, baseline)?", "$3", "$1, $2$4"),
            new FigureGrid("fleet", "figure", "(\\d+ instances): (.+?)(, baseline)?", "$2", "$1$3"),
            new FigureGrid(FEATURES, "call / peer", "(.+): (.+)", "$1", "$2"),
            new FigureGrid(
                    "reaction", "reaction", "(.+), (median|slowest|CPU time of the operator)( of \\d+)?", "$1", "$2"),
            new FigureGrid("idle", "process", "(share of a core per node): (.+)", "$2", "$1"),
            new FigureGrid("shards", "figure", "(.+, Redis [\\d.]+): (.+)", "$2", "$1"),
            new FigureGrid("usage", "figure", "(.+ keys): (.+)", "$2", "$1"));

    /** A quotient of two cells of a grid, which would need further columns. */
    private static final String DERIVED = ", ratio to the baseline";

    /** Returns the grids of a benchmark's figures, followed by a plain table of the other figures. */
    static String tables(String benchmark, List<Figure> figures) {
        List<Figure> others = new ArrayList<>(benchmark.equals(FEATURES) ? Ranking.worstFirst(figures) : figures);
        others.removeIf(figure -> figure.name().endsWith(DERIVED) && figure.goal() == null);
        List<String> tables = new ArrayList<>();
        for (FigureGrid grid : ALL) {
            List<Figure> matching = others.stream()
                    .filter(figure -> grid.benchmark.equals(benchmark) && grid.contains(figure))
                    .toList();
            if (!matching.isEmpty()) {
                tables.add(grid.table(matching));
                others.removeAll(matching);
            }
        }
        if (!others.isEmpty()) {
            tables.add(plain(others));
        }
        return String.join("\n", tables);
    }

    private static String plain(List<Figure> figures) {
        StringBuilder table = new StringBuilder(Summaries.header("figure", "measured"));
        figures.forEach(figure -> table.append(Summaries.row(figure.name(), figure.cell())));
        return table.toString();
    }

    private boolean contains(Figure figure) {
        return figure.name().matches(names) && !figure.name().endsWith(DERIVED);
    }

    private String table(List<Figure> figures) {
        Set<String> columns = new LinkedHashSet<>();
        Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        for (Figure figure : figures) {
            columns.add(label(figure, column));
            rows.computeIfAbsent(label(figure, row), name -> new LinkedHashMap<>())
                    .put(label(figure, column), figure.cell());
        }
        StringBuilder table = new StringBuilder(Summaries.header(cells(title, columns.stream())));
        rows.forEach((name, values) -> table.append(
                Summaries.row(cells(name, columns.stream().map(heading -> values.getOrDefault(heading, ""))))));
        return table.toString();
    }

    private String label(Figure figure, String template) {
        return figure.name().replaceFirst("^" + names + "$", template);
    }

    private static String[] cells(String first, Stream<String> others) {
        return Stream.concat(Stream.of(first), others).toArray(String[]::new);
    }
}
