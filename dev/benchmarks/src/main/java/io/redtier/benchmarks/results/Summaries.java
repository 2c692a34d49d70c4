package io.redtier.benchmarks.results;

import java.math.BigDecimal;
import java.math.MathContext;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Locale;

/** The selected results that README.md and the manual show. */
final class Summaries {
    /** The memory ratios are this goal divided by the measured value. */
    private static final double MEMORY_GOAL_MIB = 160;

    private static final String KILL = ": kill -9 of a primary, write pause (median of 10)";
    private static final String SLOWEST_KILL = ": kill -9 of a primary, write pause (longest of 10)";
    private static final String CLUSTERS = "200 RedisClusters with 280 pods";
    private static final String POLICIES = "5000 policies of 500 workloads on 125 RedisClusters";

    private final Lookup results;

    Summaries(Lookup results) {
        this.results = results;
    }

    String named(String name) {
        String text =
                switch (name) {
                    case "headline" -> headline();
                    case "operator" -> operator();
                    case "operator-cpu" -> operatorCpu();
                    case "library" -> new ThroughputTables(results).library();
                    case "sidecar" -> new ThroughputTables(results).sidecar();
                    case "sidecar-cost" -> sidecarCost();
                    case "rate-limit-service" -> rateLimitService();
                    case "redis" -> redis();
                    case "failover" -> failover();
                    case "rolling-update" -> rollingUpdate();
                    case "capacity/plan" -> new CapacityTables(results).plan();
                    case "capacity/ceilings" -> new CapacityTables(results).ceilings();
                    case FleetTables.FAILOVERS -> new FleetTables(results).failovers();
                    case FleetTables.SWITCHOVER -> new FleetTables(results).switchover();
                    default ->
                        throw new IllegalArgumentException("no table is named '" + name + "'; add it to Summaries");
                };
        return text + "\n" + results.origin() + "\n";
    }

    private String headline() {
        return header("Measurement", "Redtier", "Comparison")
                + new ThroughputTables(results).headlineRows()
                + row(
                        "The sidecar's cost per pod",
                        sidecarMemory() + " under full load",
                        "Adds " + addedMedian("limited") + " to a direct request, and " + addedP99("limited")
                                + " at p99")
                + "\nAfter a primary's process is killed, writes pause for a median of " + pause("Sentinel" + KILL)
                + " in Sentinel mode, and "
                + pause("Cluster" + KILL) + " in Cluster mode. The longest pauses of ten were "
                + pause("Sentinel" + SLOWEST_KILL) + " and " + pause("Cluster" + SLOWEST_KILL)
                + ". A lost Kubernetes node [takes longer](docs/resilience.md).\n";
    }

    private String operator() {
        return header("Resources", "Peak resident memory", "Heap in use")
                + row(
                        "2000 policies of 200 workloads on 50 RedisClusters",
                        mebibytes(value("policies", "resident memory, the most")),
                        "Not measured")
                + operatorRow(CLUSTERS, "200 RedisClusters")
                + operatorRow(POLICIES + ", with `-Xmx320m`", "5000 policies");
    }

    private String operatorRow(String label, String size) {
        return row(
                label,
                mebibytes(value("size", size + ": peak resident memory")),
                mebibytes(value("size", size + ": heap in use")));
    }

    private String operatorCpu() {
        return header("Resources", "CPU while nothing changes")
                + row(CLUSTERS, millicores(value("idle", "200 idle RedisClusters: CPU of the operator")))
                + row(POLICIES, millicores(value("size", "5000 policies: CPU while idle")));
    }

    private String sidecarCost() {
        return header("At half of the maximum throughput", "Added latency, median", "Added latency, p99")
                + latencyRow("Rate limit, and forwarding", "limited")
                + latencyRow("Rate limit, and a cached response from Redis", "cached")
                + "\nUnder full load, the sidecar's resident memory peaks at "
                + sidecarMemory() + ".\n";
    }

    private String sidecarMemory() {
        return mebibytes(MEMORY_GOAL_MIB / ratio("sidecar", "sidecar-memory-distinct-keys / 160 MiB / 32"));
    }

    private String latencyRow(String label, String name) {
        return row(label, addedMedian(name), addedP99(name));
    }

    private String addedMedian(String name) {
        return rounded(1 / ratio("sidecar", "sidecar-" + name + "-added-p50 / 1 ms / 32"), 2) + " ms";
    }

    private String addedP99(String name) {
        return rounded(5 / ratio("sidecar", "sidecar-" + name + "-added-p99 / 5 ms / 32"), 2) + " ms";
    }

    private String rateLimitService() {
        return header("Measurement", "Result")
                + row(
                        "Decisions per second, with the HTTP check",
                        rate("gateway", "gateway-decisions-http / check that allows everything / 32"))
                + row(
                        "Decisions per second, with Envoy's gRPC protocol",
                        rate("gateway", "gateway-decisions-grpc / HTTP check / 32"))
                + row("Peak memory", mebibytes(MEMORY_GOAL_MIB / ratio("gateway", "gateway-memory / 160 MiB / 32")))
                + row(
                        "Traefik's throughput, compared with a check that allows everything",
                        times("gateway", "gateway-traefik / check that allows everything / 32"))
                + row(
                        "Traefik's throughput, compared with its own Redis rate limit",
                        times("gateway", "gateway-traefik / Traefik's Redis rate limit / 32"));
    }

    private String redis() {
        return header("Item", "Cost")
                + row(
                        "One rate limit counter (token bucket), among 10 million",
                        bytes("10 000 000 keys of limits / Redis memory, per key"))
                + row(
                        "One waiting job with a payload of a few bytes, among 1 million",
                        bytes("1 000 000 waiting jobs / Redis memory, per job"))
                + row(
                        "The [sampling of keys](memory-usage.md#how-sampling-works), during a pass over 1 million keys",
                        millicores(value("usage", "1,000,000 keys: CPU of Redis for sampling") / 100)
                                + " CPU per primary, and "
                                + rounded(value("usage", "1,000,000 keys: p99 with sampling, as a ratio"), 2)
                                + " times the p99 latency")
                + row(
                        "One idle Redis node, for probes, the exporter and the operator's checks",
                        millicores(value("idle", "share of a core per node: these three in total") / 100) + " CPU");
    }

    private String failover() {
        return header("Event", "Sentinel mode", "Cluster mode")
                + row("A primary's process is killed; median pause", pause("Sentinel" + KILL), pause("Cluster" + KILL))
                + row(
                        "The longest pause of ten such kills",
                        pause("Sentinel" + SLOWEST_KILL),
                        pause("Cluster" + SLOWEST_KILL));
    }

    private String rollingUpdate() {
        String roll = ": all pods replaced, longest write pause (median of 3)";
        String lost = ": all pods replaced, lost writes";
        return header("Event", "Sentinel mode", "Cluster mode")
                + row(
                        "A rolling update replaces all pods; longest pause, median of three updates",
                        pause("Sentinel" + roll),
                        pause("Cluster" + roll))
                + row(
                        "Writes lost in rolling updates",
                        rounded(value("failover", "Sentinel" + lost), 9),
                        rounded(value("failover", "Cluster" + lost), 9));
    }

    private double value(String benchmark, String key) {
        return results.number(benchmark, key, "value");
    }

    private double ratio(String benchmark, String key) {
        return results.number(benchmark, key, "ratio");
    }

    private String times(String benchmark, String key) {
        return ThroughputTables.factor(ratio(benchmark, key)) + " times";
    }

    private String rate(String benchmark, String key) {
        return rounded(results.number(benchmark, key, "opsPerSecond"), 2);
    }

    private String pause(String key) {
        return rounded(value("failover", key) / 1000, 2) + " s";
    }

    private String bytes(String key) {
        return rounded(results.number("size", key, "full"), 3) + " bytes of Redis memory";
    }

    private static String mebibytes(double value) {
        return Math.round(value) + " MiB";
    }

    private static String millicores(double cores) {
        return Math.round(cores * 1000) + "m";
    }

    static String rounded(double value, int significantDigits) {
        return new DecimalFormat("#,##0.####", DecimalFormatSymbols.getInstance(Locale.ROOT))
                .format(BigDecimal.valueOf(value).round(new MathContext(significantDigits)));
    }

    static String header(String... cells) {
        return row(cells) + "|---".repeat(cells.length) + "|\n";
    }

    static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
