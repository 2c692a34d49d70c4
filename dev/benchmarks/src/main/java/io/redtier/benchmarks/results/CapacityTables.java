package io.redtier.benchmarks.results;

import io.redtier.benchmarks.capacity.Check;
import io.redtier.benchmarks.capacity.CostModel;
import io.redtier.benchmarks.capacity.HotSpot;
import java.util.List;

/** The tables of docs/traffic-peak.md. */
final class CapacityTables {
    static final String BENCHMARK = "capacity";

    private static final String NETWORK = "network";
    private static final String CONNECTIONS = "connections at 200 requests/s: ";
    private static final List<String> CLIENTS = List.of("library", "library in Cluster mode", "sidecar");
    private static final int CONNECTIONS_AIM = 6;

    private final Lookup results;

    CapacityTables(Lookup results) {
        this.results = results;
    }

    String plan() {
        return Summaries.header(
                        "Requests per second",
                        "App pods",
                        "Shards",
                        "Cores of all primaries",
                        "Cores of the busiest primary",
                        "Cores of all replicas",
                        "Cores of all sidecars",
                        "Connections to the busiest primary")
                + planRow(1000) + planRow(10_000) + planRow(100_000)
                + assumptions()
                + "\nIn runs with other mixes and rates, the calculated CPU usage differed from the measured usage by "
                + deviation(Check.ONE_SHARD) + ", " + deviation(Check.THREE_SHARDS) + ", and "
                + deviation(Check.SIDECAR) + ".\n";
    }

    private String planRow(int requests) {
        CapacityPlan plan = CapacityPlan.of(new CostModel(this::value), requests);
        return Summaries.row(
                whole(requests),
                whole(plan.pods()),
                plan.shards() + (plan.fits() ? "" : " are too few; use several RedisClusters"),
                about(plan.redis().primaries()),
                about(plan.redis().busiest()),
                about(plan.redis().replicas()),
                about(plan.sidecarCores()),
                whole(plan.pods() * (libraryConnections() + connections("sidecar"))));
    }

    private String assumptions() {
        return """

                The calculation assumes the following:

                - Each pod serves %s requests per second. Its sidecar applies one limit per user, and forwards the request.
                - For each request, the app reads %s cached values of 1 KiB with the library, and %s%% of the reads miss. \
                One request in %s takes a lock and adds a job. All pods work on that queue.
                - Redis has TLS, `AppendOnly` persistence and one replica per shard. Keys and users spread evenly.
                - The primaries use at most %s cores on average. The busiest primary also has the queue, and uses at most %s.
                - The library has %s connections to that primary, and the sidecar has %s. %s
                """.formatted(
                        CapacityPlan.REQUESTS_PER_POD,
                        CapacityPlan.READS_PER_REQUEST,
                        CapacityPlan.MISS_PERCENT,
                        CapacityPlan.REQUESTS_PER_ORDER,
                        CapacityPlan.MEAN_CORES,
                        CapacityPlan.BUSIEST_CORES,
                        whole(libraryConnections()),
                        whole(connections("sidecar")),
                        hasConnections()
                                ? "These numbers were measured with a round trip of 2 ms."
                                : "These numbers are goals, not measurements.");
    }

    private double libraryConnections() {
        return Math.max(connections("library"), connections("library in Cluster mode"));
    }

    private double connections(String client) {
        return hasConnections() ? results.number(NETWORK, CONNECTIONS + client, "value") : CONNECTIONS_AIM;
    }

    private boolean hasConnections() {
        return CLIENTS.stream().allMatch(client -> results.has(NETWORK, CONNECTIONS + client));
    }

    private String deviation(Check check) {
        return whole(value(check.deviation())) + "% with " + check.label();
    }

    String ceilings() {
        String tags = HotSpot.BATCH + " tags per `invalidateTags`";
        return Summaries.header(
                        "Operation",
                        "Redis CPU time",
                        "Ceiling per second",
                        "Remedy",
                        "CPU time with it",
                        "Ceiling with it")
                + ceilingRow(HotSpot.KEY, "A read of one popular key", "[`nearCache`](caches-reference.md#near-cache)")
                + ceilingRow(
                        HotSpot.LIMIT,
                        "A decision of one limit for all users",
                        "[`reservation`](rate-limits.md#reserved-tokens), with a window of `1m`")
                + ceilingRow(HotSpot.QUEUE, "A job of one queue", HotSpot.BATCH + " jobs per `addAll`")
                + ceilingRow(HotSpot.TAGS, "An invalidated [tag](tags.md) of one policy", tags)
                + ceilingRow(HotSpot.NEAR_TAGS, "An invalidated tag, with `nearCache`", tags)
                + """

                These costs are for %s instances. With `nearCache` and `reservation`, the remaining cost is per instance, \
                so those ceilings assume that each instance makes %s reads or %s decisions per second.
                """.formatted(
                                HotSpot.INSTANCES,
                                HotSpot.KEY.rate() / HotSpot.INSTANCES,
                                HotSpot.LIMIT.rate() / HotSpot.INSTANCES);
    }

    private String ceilingRow(HotSpot spot, String label, String remedy) {
        double without = value(spot.figure(false));
        double with = value(spot.figure(true));
        return Summaries.row(
                label, about(without) + " µs", about(1e6 / without), remedy, about(with) + " µs", about(1e6 / with));
    }

    private double value(String figure) {
        return results.number(BENCHMARK, figure, "value");
    }

    private static String about(double value) {
        return Summaries.rounded(value, 2);
    }

    private static String whole(double value) {
        return Summaries.rounded(Math.rint(value), 9);
    }
}
