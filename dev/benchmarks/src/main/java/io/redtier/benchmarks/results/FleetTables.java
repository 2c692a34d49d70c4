package io.redtier.benchmarks.results;

import static io.redtier.benchmarks.results.Summaries.header;
import static io.redtier.benchmarks.results.Summaries.rounded;
import static io.redtier.benchmarks.results.Summaries.row;

/** The failovers of a fleet, as docs/traffic-peak.md shows them. */
final class FleetTables {
    static final String FAILOVERS = "fleet/failovers";
    static final String SWITCHOVER = "fleet/switchover";
    static final String BENCHMARK = "fleet";

    private static final String LARGE = "500 instances: switchover, ";
    private static final int EXACT = 9;

    private final Lookup results;

    FleetTables(Lookup results) {
        this.results = results;
    }

    boolean isRecorded(String table) {
        return results.has(BENCHMARK, table.equals(SWITCHOVER) ? LARGE + "failed calls" : key("crash", "failed locks"));
    }

    String switchover() {
        return header("Measurement", "Switchover with 500 instances")
                + row(
                        "Time from the promotion until all instances use Redis again",
                        large("until all instances serve", 2) + " s")
                + row("CPU time of the new primary until then", large("Redis CPU time", 2) + " s")
                + row("Calls that failed, or were answered without Redis", large("failed calls", EXACT));
    }

    private String large(String what, int digits) {
        return rounded(results.number(BENCHMARK, LARGE + what, "value"), digits);
    }

    String failovers() {
        return header("Measurement", "Switchover", "Crash of the primary")
                + both("Connections to the primary per instance, before", "connections per instance before", 2, "")
                + both("New connections to Redis nodes per instance", "new connections per instance", 2, "")
                + both("Time until all instances use Redis again", "until all instances serve", 2, " s")
                + both("Loads of the origin", "loads of the origin", EXACT, "")
                + both("Limits that were decided without Redis", "limits decided without Redis", EXACT, "")
                + both("Failed locks", "failed locks", EXACT, "")
                + both("Jobs that could not be added", "failed jobs", EXACT, "")
                + both("Jobs that were late or lost", "late or lost jobs", EXACT, "")
                + both("Jobs that ran again", "repeated jobs", EXACT, "");
    }

    private String both(String label, String what, int digits, String unit) {
        return row(
                label,
                rounded(results.number(BENCHMARK, key("switchover", what), "value"), digits) + unit,
                rounded(results.number(BENCHMARK, key("crash", what), "value"), digits) + unit);
    }

    private static String key(String event, String what) {
        return "50 busy instances: " + event + ", " + what;
    }
}
