package io.redtier.benchmarks.results;

import io.redtier.benchmarks.Report.Result;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Renders comparisons as Markdown. */
final class RatioTable {
    private RatioTable() {}

    /** Returns a row for each measure and peer, with all numbers of threads. A ratio in bold misses its goal. */
    static String of(List<Result> results) {
        StringBuilder table = new StringBuilder();
        table.append("| measure | against | threads | ratio | goal | op/s |\n|---|---|---|---|---|---|\n");
        results.stream()
                .collect(Collectors.groupingBy(
                        result -> List.of(result.name(), result.peer()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(same -> table.append(row(same)));
        return table.toString();
    }

    private static String row(List<Result> same) {
        List<String> goals = each(same, result -> result.goal() == null ? "" : number(result.goal()));
        return String.format(
                "| %s | %s | %s | %s | %s | %s |\n",
                same.get(0).name(),
                same.get(0).peer(),
                list(each(same, result -> Integer.toString(result.threads()))),
                list(each(same, RatioTable::ratio)),
                list(goals.stream().distinct().count() == 1 ? goals.subList(0, 1) : goals),
                same.stream().allMatch(result -> result.opsPerSecond() == 0)
                        ? ""
                        : list(each(same, result -> Long.toString(result.opsPerSecond()))));
    }

    private static String ratio(Result result) {
        String ratio = number(result.ratio());
        return result.met() == null || result.met() ? ratio : "**" + ratio + "**";
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }

    private static List<String> each(List<Result> results, Function<Result, String> cell) {
        return results.stream().map(cell).toList();
    }

    private static String list(List<String> cells) {
        return String.join(", ", cells);
    }
}
