package io.redtier.benchmarks.rediscluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.figures.Figures;
import io.redtier.benchmarks.operator.OperatorProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./redtier bench idle}: the cost of many healthy RedisClusters in which nothing happens. */
@Command(name = "idle-benchmark")
public final class IdleBenchmark implements Callable<Integer> {
    private static final int GOAL_CLUSTERS = 200;
    private static final int RARE_PROBES = 10;
    private static final int OPERATOR_RUNS = 3;
    private static final double GOAL_OPERATOR_CORES = 0.15;
    private static final double GOAL_PERCENT_PER_NODE = 0.3;

    private static final int ROUND_TRIP_SECONDS = 30;
    /** Each node is asked so often. */
    private static final int LOOK_SECONDS = 3;

    /** Lets the JVM compile the code that the operator runs while nothing changes. */
    private static final int WARM_UP_SECONDS = 20;

    /** These RedisClusters have one node each. */
    private static final int EXPORTERS = 4;

    @Option(names = "--root", required = true, description = "The checkout, built.")
    private Path root;

    @Option(names = "--directory", required = true, description = "An empty folder for what the run needs.")
    private Path directory;

    @Option(names = "--clusters", description = "The number of RedisClusters.")
    private int size = GOAL_CLUSTERS;

    @Option(names = "--seconds", description = "For how long CPU time is measured.")
    private int seconds = 60;

    @Option(
            names = "--only",
            description = "operator: probes the pods rarely, and measures three operator processes in turn.")
    private String only;

    @Mixin
    private Figures figures;

    private KubernetesClient client;
    private OperatorProcess operator;
    private ManyClusters clusters;

    public static void main(String[] arguments) {
        Figures.main(new IdleBenchmark(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        if (size < EXPORTERS || seconds < Upkeep.SCRAPE_SECONDS) {
            throw new IllegalArgumentException("--clusters must be at least %s, and --seconds at least %s"
                    .formatted(EXPORTERS, Upkeep.SCRAPE_SECONDS));
        }
        try (OperatorProcess process = new OperatorProcess(root, directory, only == null ? 1 : RARE_PROBES)) {
            client = process.kubernetes().client();
            operator = process;
            clusters = new ManyClusters(operator);
            operator.start();
            clusters.prepare(size);
            operator.awaitStarted();
            long created = System.nanoTime();
            clusters.create(0, size);
            figures.add(Figure.reported(
                    "%s RedisClusters created together: until all are Ready".formatted(size),
                    (System.nanoTime() - created) / 1e9,
                    "s"));
            if (only == null) {
                measureAll();
            } else {
                measureOperator();
            }
        }
        figures.write();
        return 0;
    }

    private void measureAll() throws Exception {
        for (int number = 0; number < EXPORTERS; number++) {
            clusters.merge(number, "{\"spec\": {\"exporter\": {\"enabled\": true}}}");
        }
        operator.await(EXPORTERS + " exporters are ready", () -> exporters().size() == EXPORTERS);
        operator.awaitQuiet();
        Thread.sleep(TimeUnit.SECONDS.toMillis(WARM_UP_SECONDS));
        int nodes = pods("redis").size() + pods("sentinel").size();
        upkeep(nodes);
        roundTrips(nodes);
    }

    /** Reports the median of several processes, which share the RedisClusters because creating these takes longest. */
    private void measureOperator() throws Exception {
        List<Double> cores = new ArrayList<>();
        long writes = 0;
        while (cores.size() < OPERATOR_RUNS) {
            if (!cores.isEmpty()) {
                operator.stop();
                operator.start();
                operator.awaitStarted();
                operator.awaitReadyClusters();
            }
            operator.awaitQuiet();
            Thread.sleep(TimeUnit.SECONDS.toMillis(WARM_UP_SECONDS));
            long before = operator.writes();
            cores.add(new Upkeep(operator, List.of()).measure(seconds).operator());
            writes = Math.max(writes, operator.writes() - before);
            System.out.printf(Locale.ROOT, "operator %d: %.3f core%n", cores.size(), cores.get(cores.size() - 1));
        }
        Collections.sort(cores);
        addOperator(writes, cores.get(OPERATOR_RUNS / 2));
    }

    private void addOperator(long writes, double cores) {
        figures.add(new Figure("%s idle RedisClusters: API writes in %s s".formatted(size, seconds), writes, "", 0));
        figures.add(new Figure(
                "%s idle RedisClusters: CPU of the operator".formatted(size),
                cores,
                "core",
                size == GOAL_CLUSTERS ? Double.valueOf(GOAL_OPERATOR_CORES) : null,
                false));
    }

    private void upkeep(int nodes) throws Exception {
        long writes = operator.writes();
        Upkeep.Usage cores = new Upkeep(operator, exporters()).measure(seconds);
        addOperator(operator.writes() - writes, cores.operator());
        double operatorShare = cores.operator() / nodes * 100;
        double scripts = cores.scripts() / nodes * 100;
        double exporter = cores.exporters() / EXPORTERS * 100;
        figures.add(Figure.reported("share of a core per node: operator", operatorShare, "%"));
        figures.add(Figure.reported("share of a core per node: probes and pod scripts", scripts, "%"));
        figures.add(Figure.reported("share of a core per node: exporter", exporter, "%"));
        figures.add(new Figure(
                "share of a core per node: these three in total",
                operatorShare + scripts + exporter,
                "%",
                GOAL_PERCENT_PER_NODE));
        figures.add(Figure.reported("share of a core per node: Redis itself", cores.servers() / nodes * 100, "%"));
    }

    private void roundTrips(int nodes) throws Exception {
        Map<String, Integer> byNode = new RoundTrips(operator.pid(), directory).count(ROUND_TRIP_SECONDS);
        if (byNode.size() != nodes) {
            throw new IllegalStateException("%s of %s nodes were asked".formatted(byNode.size(), nodes));
        }
        figures.add(new Figure(
                "round trips to a node in %s s, the most of %s nodes".formatted(ROUND_TRIP_SECONDS, nodes),
                Collections.max(byNode.values()),
                "",
                ROUND_TRIP_SECONDS / LOOK_SECONDS + 1)); // one for its users
    }

    private List<Pod> exporters() {
        return pods("exporter").stream().filter(Readiness::isPodReady).toList();
    }

    private List<Pod> pods(String component) {
        return client.pods()
                .inNamespace(ManyClusters.NAMESPACE)
                .withLabel("redtier.io/component", component)
                .list()
                .getItems();
    }
}
