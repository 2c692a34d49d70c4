package io.redtier.benchmarks.size;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.figures.Figures;
import io.redtier.benchmarks.figures.Growth;
import io.redtier.benchmarks.operator.OperatorProcess;
import io.redtier.benchmarks.operator.Population;
import io.redtier.benchmarks.policies.ManyPolicies;
import io.redtier.benchmarks.rediscluster.ManyClusters;
import io.redtier.benchmarks.sidecar.LargeResponses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./redtier bench size}: whether time and memory grow faster than what there is of everything. */
@Command(
        name = "bench size",
        mixinStandardHelpOptions = true,
        description = "Compares what each of many costs with what it costs at a tenth of their number.")
public final class SizeBenchmark implements Callable<Integer> {
    private static final Effort EFFORT = new Effort(Duration.ofSeconds(2), 7, Duration.ofSeconds(1));

    private static final int POLICIES = 5000;
    /** As docs/install.md recommends for so many. */
    private static final String HEAP_FOR_POLICIES = "320m";

    private static final int OF_ONE_WORKLOAD = 1000;
    private static final int CLUSTERS = 200;
    /** In periods: hundreds of pods would have machines of their own, and their probes take more than two processors. */
    private static final int PROBE_PATIENCE = 10;

    private enum Part {
        names,
        jobs,
        keys,
        responses,
        policies,
        workload,
        clusters
    }

    @Option(names = "--only", paramLabel = "PART", description = "One of ${COMPLETION-CANDIDATES}. Default: all.")
    private Part only;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the figures as JSON.")
    private Path json;

    @Option(names = "--root", required = true, hidden = true, description = "The checkout, built.")
    private Path root;

    @Option(names = "--directory", required = true, hidden = true, description = "An empty folder.")
    private Path directory;

    /** Each is a {@link Growth} or a {@link Figure}. */
    private final List<Object> all = new ArrayList<>();

    public static void main(String[] arguments) {
        // Workers that are stopped while jobs are left say so.
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error");
        Figures.main(new SizeBenchmark(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        Report report = new Report(System.out);
        try (RedisProcess redis = new RedisProcess()) {
            report.sayMachine(redis);
            if (isWanted(Part.names)) {
                DocumentNames.measure(redis, EFFORT, this::add);
            }
            if (isWanted(Part.jobs)) {
                WaitingJobs.measure(redis, EFFORT, this::add);
                redis.empty();
            }
            if (isWanted(Part.keys)) {
                LimitKeys.measure(EFFORT, this::add);
            }
            if (isWanted(Part.responses)) {
                LargeResponses.measure(
                        redis, directory, root.resolve("sidecar-image/target/sidecar.jar"), EFFORT, this::add);
            }
        }
        if (isWanted(Part.policies)) {
            measure(POLICIES, "policies", operator -> {
                operator.heap(HEAP_FOR_POLICIES);
                return new ManyPolicies(operator, ManyPolicies.USUAL);
            });
        }
        if (isWanted(Part.workload)) {
            measure(
                    OF_ONE_WORKLOAD,
                    "policies of one workload",
                    operator -> new ManyPolicies(operator, OF_ONE_WORKLOAD));
        }
        if (isWanted(Part.clusters)) {
            measure(CLUSTERS, "RedisClusters", ManyClusters::new);
        }
        if (json != null) {
            new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT).writeValue(json.toFile(), all);
        }
        return 0;
    }

    private void measure(int size, String what, Function<OperatorProcess, Population> population) throws Exception {
        Path folder = Files.createTempDirectory(directory, "operator");
        try (OperatorProcess operator = new OperatorProcess(root, folder, PROBE_PATIENCE)) {
            ManyResources.measure(operator, population.apply(operator), size, what, this::add)
                    .forEach(all::add);
        }
    }

    private boolean isWanted(Part part) {
        return only == null || only == part;
    }

    private void add(Growth growth) {
        all.add(growth);
        System.out.println(growth.text());
    }
}
