package io.redtier.operator.rediscluster.chaos;

import io.redtier.testredis.ServerLine;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The tables of dev/test-results.md. Pure. */
final class ResilienceTable {

    static final String BEGIN = "<!-- begin of what ./redtier test --chaos writes -->";
    static final String END = "<!-- end of what ./redtier test --chaos writes -->";

    private static final String HEAD = """
            | Mode | Scenario | Lost/acknowledged | Lost/confirmed | Errors | Pause (s) | Ready after (s) |
            |---|---|---|---|---|---|---|
            """;

    private ResilienceTable() {}

    /**
     * Replaces the tables of each server that has results. Each recommended server has its own section between two marks.
     * Of several results for one fault and mode, the last counts.
     */
    static String insert(String document, List<Result> results) {
        String updated = document;
        for (var section : results.stream()
                .collect(Collectors.groupingBy(ResilienceTable::beginOfSection))
                .entrySet()) {
            int begin = updated.indexOf(section.getKey());
            int end = updated.indexOf(END, begin);
            if (begin < 0 || end < 0) {
                throw new IllegalArgumentException(
                        "the document lacks the marks '" + section.getKey() + "' and '" + END + "'");
            }
            updated = updated.substring(0, begin + section.getKey().length()) + "\n" + tables(section.getValue())
                    + updated.substring(end);
        }
        return updated;
    }

    static String begin(ServerLine server) {
        return "<!-- begin of the results on " + server + " -->";
    }

    private static String beginOfSection(Result result) {
        return ServerLine.recommended()
                .filter(server -> result.server().startsWith(server.version() + "."))
                .map(ResilienceTable::begin)
                .findFirst()
                .orElse(BEGIN);
    }

    private static String tables(List<Result> results) {
        Map<String, Result> latest = new LinkedHashMap<>();
        results.forEach(result -> latest.put(result.mode() + " " + result.fault() + " " + family(result), result));
        String usual = usualServer(latest.values());
        return "\nThe server has version " + usual + ", unless a row names another.\n\n#### Planned changes\n\n"
                + table(latest.values(), true, usual)
                + "\n#### Unplanned failures\n\n"
                + table(latest.values(), false, usual)
                + "\n";
    }

    /** Redis and Valkey have lines of their own. */
    private static String family(Result result) {
        return result.server().substring(0, 1);
    }

    private static String usualServer(Collection<Result> results) {
        return results.stream()
                .collect(Collectors.groupingBy(Result::server, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("");
    }

    private static String table(Collection<Result> results, boolean planned, String usual) {
        return results.stream()
                .filter(result -> result.fault().isPlanned() == planned)
                .sorted(Comparator.comparing(Result::mode)
                        .thenComparing(Result::server)
                        .thenComparing(Result::fault))
                .map(result -> line(result, usual))
                .collect(Collectors.joining("", HEAD, ""));
    }

    private static String line(Result result, String usual) {
        return String.format(
                Locale.ROOT,
                "| %s%s | %s | %d/%d | %s | %d | %s | %s |\n",
                result.mode(),
                result.server().equals(usual) ? "" : " " + result.server(),
                result.fault().words(),
                result.lost(),
                result.acknowledged(),
                result.confirmed() == 0 ? "" : result.confirmedLost() + "/" + result.confirmed(),
                result.errors(),
                seconds(result.pauseMillis()),
                seconds(result.healthyMillis()));
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f", millis / 1000.0);
    }
}
