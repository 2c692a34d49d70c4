package io.redtier.benchmarks.policies;

import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.figures.Figures;
import io.redtier.benchmarks.operator.ObservedGenerations;
import io.redtier.benchmarks.operator.OperatorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./redtier bench policies}: what thousands of policies cost, and how soon a change is in force in every instance. */
@Command(name = "policies-benchmark")
public final class PoliciesBenchmark implements Callable<Integer> {
    private static final int IDLE_SECONDS = 60;
    private static final int SINGLE_CHANGES = 10;
    /** In periods: fifty RedisClusters would have machines of their own, and these take more than one processor for probes. */
    private static final int PROBE_PATIENCE = 10;

    /** The parts that can run alone. */
    private enum Part {
        start,
        changes
    }

    @Option(names = "--root", required = true, description = "The checkout, built.")
    private Path root;

    @Option(names = "--directory", required = true, description = "An empty folder for what the run needs.")
    private Path directory;

    @Mixin
    private Figures figures;

    @Option(names = "--policies", defaultValue = "2000")
    private int policies;

    @Option(names = "--instances", defaultValue = "20")
    private int instances;

    @Option(names = "--changes", defaultValue = "100")
    private int changes;

    @Option(names = "--only", description = "A part: ${COMPLETION-CANDIDATES}. Default: both, one after the other.")
    private Part only;

    private OperatorProcess operator;
    private ManyPolicies population;
    private ObservedGenerations statuses;

    public static void main(String[] arguments) {
        Figures.main(new PoliciesBenchmark(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        try (OperatorProcess process = new OperatorProcess(root, directory, PROBE_PATIENCE);
                ObservedGenerations seen =
                        new ObservedGenerations(process.kubernetes().client(), ManyPolicies.KINDS)) {
            operator = process;
            statuses = seen;
            population = new ManyPolicies(operator, ManyPolicies.USUAL);
            operator.start();
            population.prepare(policies);
            if (only == Part.changes) {
                population.create(0, policies);
                awaitCurrent("all policies are reconciled");
            } else {
                startUp();
                idle();
            }
            if (only != Part.start) {
                singleChanges();
                try (Instances running = instances()) {
                    operator.await("all instances are connected", running::areConnected);
                    effect(running);
                    invalid(running);
                }
            }
        }
        figures.write();
        return 0;
    }

    /** The same start with a quarter, a half and all of the policies, each of which was changed while the operator was down. */
    private void startUp() throws Exception {
        int known = 0;
        List<Double> spreads = new ArrayList<>();
        for (int size : List.of(policies / 4, policies / 2, policies)) {
            population.create(known, size);
            known = size;
            awaitCurrent(size + " policies are reconciled");
            operator.awaitQuiet();
            operator.stop();
            population.change(0, size, 1000 + size);
            operator.await("the changes are seen", () -> statuses.behind() == size);
            statuses.reset();
            long begin = System.nanoTime();
            operator.start();
            awaitCurrent(size + " changed policies are reconciled");
            spreads.add(statuses.spreadSeconds());
            figures.add(new Figure(
                    "start with %s changed policies".formatted(size), (statuses.lastNanos() - begin) / 1e9, "s", 60));
        }
        figures.add(new Figure(
                "first to last policy, %s / %s".formatted(policies, policies / 2),
                spreads.get(2) / spreads.get(1),
                "",
                2.5));
    }

    private void idle() throws Exception {
        operator.awaitQuiet();
        long before = operator.writes();
        Thread.sleep(TimeUnit.SECONDS.toMillis(IDLE_SECONDS));
        figures.add(
                new Figure("API writes in %s s at rest".formatted(IDLE_SECONDS), operator.writes() - before, "", 0));
        // The goal is the chart's limit.
        figures.add(new Figure("resident memory, the most", operator.peakMebibytes(), "MiB", 448));
    }

    private void singleChanges() throws Exception {
        long most = 0;
        operator.awaitQuiet();
        for (int i = 0; i < SINGLE_CHANGES; i++) {
            long before = operator.writes();
            population.change((policies / 2 + 1 + i * ManyPolicies.USUAL) % policies, 5000 + i);
            awaitCurrent("a changed policy is reconciled");
            operator.awaitQuiet();
            most = Math.max(most, operator.writes() - before);
        }
        figures.add(new Figure("API writes for a changed policy, the most of " + SINGLE_CHANGES, most, "", 3));
    }

    private Instances instances() throws Exception {
        Path binding = Files.createDirectory(directory.resolve("binding"));
        return new Instances(
                operator.kubernetes().client(),
                population.namespace(0),
                population.workload(0),
                instances,
                binding,
                Path.of(System.getProperty("jdk.net.hosts.file")));
    }

    private void effect(Instances running) throws Exception {
        int policy = 1;
        double[] millis = new double[changes];
        for (int i = 0; i < changes; i++) {
            int limit = 2000 + i;
            millis[i] = running.millisUntil(
                    document -> document.limits()
                                    .get(population.entry(policy))
                                    .rate()
                                    .limit()
                            == limit,
                    () -> population.change(policy, limit));
        }
        String name = "effect in %s instances, %s changes: ".formatted(instances, changes);
        figures.add(new Figure(name + "median", percentile(millis, 0.5), "ms", 5000));
        figures.add(new Figure(name + "p99", percentile(millis, 0.99), "ms", 5000));
    }

    /** The prefix of another policy of the workload, which only the operator can see. */
    private void invalid(Instances running) throws Exception {
        int policy = 2;
        List<Long> before = running.generations();
        double[] millis = new double[SINGLE_CHANGES];
        int lost = 0;
        for (int i = 0; i < SINGLE_CHANGES; i++) {
            operator.await("the policy is as it was", () -> !isInConflict(policy));
            long begin = System.nanoTime();
            prefix(policy, population.name(0) + ":");
            operator.await("the conflict is reported", () -> isInConflict(policy));
            millis[i] = (System.nanoTime() - begin) / 1e6;
            lost += running.generations().equals(before) ? 0 : 1;
            prefix(policy, population.name(policy) + ":");
        }
        operator.awaitQuiet();
        lost += running.generations().equals(before) ? 0 : 1;
        figures.add(new Figure(
                "invalid change reported, the slowest of " + SINGLE_CHANGES, percentile(millis, 1), "ms", 2000));
        figures.add(new Figure("invalid changes that an instance saw", lost, "", 0));
    }

    private boolean isInConflict(int policy) {
        return population.reason(policy, "Accepted").equals("Conflicted");
    }

    private void prefix(int policy, String prefix) {
        population.merge(policy, "{\"spec\":{\"keyPrefix\":\"%s\"}}".formatted(prefix));
    }

    private void awaitCurrent(String what) throws TimeoutException, IOException {
        operator.await(what, () -> statuses.behind() == 0);
    }

    private static double percentile(double[] values, double part) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[Math.max(0, (int) Math.ceil(part * sorted.length) - 1)];
    }
}
