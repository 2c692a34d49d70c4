package io.redtier.benchmarks.results;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills the places between the markers of a Markdown page. */
final class Pages {
    /** The pages with generated figures, relative to the repository. */
    static final List<String> ALL =
            List.of("README.md", "docs/performance.md", "docs/traffic-peak.md", "dev/benchmarks/README.md");

    /** Stands for the tables of a new benchmark, so that other benchmarks can be recorded first. */
    static final String NOT_RECORDED = "This benchmark has not been recorded.\n";

    private static final String FULL = "results/";
    private static final Pattern PLACE =
            Pattern.compile("(?ms)^<!-- figures:(\\S+) -->\n(.*?)(^<!-- /figures -->$|\\z)");

    private Pages() {}

    /** Returns the page with current tables. A marker names a summary, or {@code results/BENCHMARK} for all results. */
    static String filled(String page, Map<String, List<Run>> runs) {
        return PLACE.matcher(page).replaceAll(place -> {
            String name = place.group(1);
            if (place.group(3).isEmpty() || place.group(2).contains("<!-- figures:")) {
                throw new IllegalArgumentException("the table '" + name + "' has no end; add <!-- /figures -->");
            }
            return Matcher.quoteReplacement(
                    "<!-- figures:" + name + " -->\n" + table(name, runs) + "\n<!-- /figures -->");
        });
    }

    private static String table(String name, Map<String, List<Run>> runs) {
        if (name.startsWith(CapacityTables.BENCHMARK + "/") && !runs.containsKey(CapacityTables.BENCHMARK)) {
            return NOT_RECORDED;
        }
        if (name.startsWith(FleetTables.BENCHMARK + "/") && !new FleetTables(new Lookup(runs)).isRecorded(name)) {
            return NOT_RECORDED;
        }
        if (!name.startsWith(FULL)) {
            return new Summaries(new Lookup(runs)).named(name);
        }
        String benchmark = name.substring(FULL.length());
        return runs.containsKey(benchmark) ? FullTables.of(benchmark, runs.get(benchmark)) : NOT_RECORDED;
    }
}
