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
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./redtier bench idle}: what the operator does for many healthy RedisClusters in which nothing happens. */
@Command(name = "idle-benchmark")
public final class IdleBenchmark implements Callable<Integer> {
    private static final int WINDOW_SECONDS = 30;
    /** Each node is asked so often. */
    private static final int LOOK_SECONDS = 3;

    private static final List<Integer> SIZES = List.of(10, 25, 50);

    /** These RedisClusters have one node each. */
    private static final int EXPORTERS = 4;

    @Option(names = "--root", required = true, description = "The checkout, built.")
    private Path root;

    @Option(names = "--directory", required = true, description = "An empty folder for what the run needs.")
    private Path directory;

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
        try (OperatorProcess process = new OperatorProcess(root, directory, 1)) {
            client = process.kubernetes().client();
            operator = process;
            clusters = new ManyClusters(operator);
            operator.start();
            clusters.prepare(SIZES.get(2));
            List<Double> cpu = new ArrayList<>();
            int known = 0;
            for (int size : SIZES) {
                clusters.create(known, size);
                known = size;
                cpu.add(idle(size));
            }
            figures.add(new Figure(
                    "the same for each further one, %s to %s against %s to %s: factor"
                            .formatted(SIZES.get(1), SIZES.get(2), SIZES.get(0), SIZES.get(1)),
                    slope(cpu, 1) / slope(cpu, 0),
                    "",
                    1.5));
            roundTrips();
            upkeep(cpu.get(cpu.size() - 1));
        }
        figures.write();
        return 0;
    }

    /** {@return the operator's processor time with so many RedisClusters, in seconds} */
    private double idle(int size) throws Exception {
        operator.awaitQuiet();
        long writes = operator.writes();
        double cpu = operator.cpuSeconds();
        Thread.sleep(TimeUnit.SECONDS.toMillis(WINDOW_SECONDS));
        cpu = operator.cpuSeconds() - cpu;
        figures.add(new Figure(
                "%s idle RedisClusters: API writes in %s s".formatted(size, WINDOW_SECONDS),
                operator.writes() - writes,
                "",
                0));
        System.out.printf(
                "  %s idle RedisClusters: processor time of the operator in %s s: %.2f s%n", size, WINDOW_SECONDS, cpu);
        return cpu;
    }

    private double slope(List<Double> cpu, int from) {
        return (cpu.get(from + 1) - cpu.get(from)) / (SIZES.get(from + 1) - SIZES.get(from));
    }

    private void roundTrips() throws Exception {
        Map<String, Integer> byNode = new RoundTrips(operator.pid(), directory).count(WINDOW_SECONDS);
        int pods = client.pods()
                .inNamespace(ManyClusters.NAMESPACE)
                .list()
                .getItems()
                .size();
        if (byNode.size() != pods) {
            throw new IllegalStateException("%s of %s nodes were asked".formatted(byNode.size(), pods));
        }
        figures.add(new Figure(
                "round trips to a node in %s s, the most of %s nodes".formatted(WINDOW_SECONDS, pods),
                Collections.max(byNode.values()),
                "",
                WINDOW_SECONDS / LOOK_SECONDS + 1)); // one for its users
    }

    /** @param operatorSeconds its processor time for all RedisClusters in {@link #WINDOW_SECONDS} */
    private void upkeep(double operatorSeconds) throws Exception {
        for (int number = 0; number < EXPORTERS; number++) {
            clusters.merge(number, "{\"spec\": {\"exporter\": {\"enabled\": true}}}");
        }
        operator.await(EXPORTERS + " exporters are ready", () -> exporters().size() == EXPORTERS);
        operator.awaitQuiet();
        int nodes = pods("redis").size() + pods("sentinel").size();
        Upkeep.Times times = new Upkeep(exporters()).measure(WINDOW_SECONDS);
        System.out.printf(
                "  per node in %s s: operator %.3f s, probes %.3f s, exporter %.3f s%n",
                WINDOW_SECONDS, operatorSeconds / nodes, times.probes() / nodes, times.exporter());
        figures.add(new Figure(
                "operator, probes and exporter: of a processor per node",
                ((operatorSeconds + times.probes()) / nodes + times.exporter()) / WINDOW_SECONDS * 100,
                "%",
                1));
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
