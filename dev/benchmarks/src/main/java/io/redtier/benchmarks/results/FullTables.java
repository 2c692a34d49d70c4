package io.redtier.benchmarks.results;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.benchmarks.Report.Result;
import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.figures.Growth;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Renders all results of a benchmark, each below the run that measured it. */
final class FullTables {
    /** Ignores {@code met} where the type derives it. */
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private FullTables() {}

    static String of(String benchmark, List<Run> runs) {
        return runs.stream().map(run -> of(benchmark, run)).collect(Collectors.joining("\n"));
    }

    private static String of(String benchmark, Run run) {
        return "`%s`, %s, commit %s; %s. %s\n"
                        .formatted(run.command(), run.date(), run.commit(), run.machine(), run.method())
                + table(run, "ratio", Result.class, RatioTable::of)
                + table(run, "factor", Growth.class, Growth::table)
                + table(run, "value", Figure.class, figures -> FigureGrid.tables(benchmark, figures));
    }

    /** Returns the table of the results that have this field, or nothing. */
    private static <T> String table(Run run, String field, Class<T> type, Function<List<T>, String> render) {
        List<T> rows = run.results().stream()
                .filter(result -> result.has(field))
                .map(result -> JSON.convertValue(result, type))
                .toList();
        return rows.isEmpty() ? "" : "\n" + render.apply(rows);
    }
}
