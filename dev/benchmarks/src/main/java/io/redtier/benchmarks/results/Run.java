package io.redtier.benchmarks.results;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One measurement, as a file in dev/benchmarks/results stores it.
 *
 * @param command the command that repeats the measurement
 * @param commit the measured commit
 * @param machine the hardware, the software and the load
 * @param method how the results were derived from the command's output
 * @param results as {@code --json} writes them: comparisons, figures or growth factors
 */
record Run(String command, String commit, String date, String machine, String method, List<JsonNode> results) {
    /** Marks a baseline's figure, which is superseded together with the figure that it is paired with. */
    private static final String BASELINE = ", (ratio to the )?baseline$";

    Run {
        if (Stream.of(command, commit, date, machine, method).anyMatch(text -> text == null || text.isBlank())) {
            throw new IllegalArgumentException("a run needs a command, a commit, a date, a machine and a method");
        }
        results = List.copyOf(results);
    }

    /** Returns what identifies a result, such as {@code cache-hit / Lettuce / 64}. */
    static String key(JsonNode result) {
        return Stream.of("name", "peer", "threads", "size", "cost")
                .map(result::get)
                .filter(Objects::nonNull)
                .map(JsonNode::asText)
                .collect(Collectors.joining(" / "));
    }

    /** Returns each result from the repetition in which its value was the median, with the ranges of a comparison. */
    static List<JsonNode> medians(List<List<JsonNode>> repetitions) {
        return repetitions.get(0).stream()
                .map(result -> repetitions.stream()
                        .flatMap(List::stream)
                        .filter(other -> key(other).equals(key(result)))
                        .sorted(Comparator.comparingDouble(Run::value))
                        .toList())
                .map(Run::median)
                .toList();
    }

    private static JsonNode median(List<JsonNode> sorted) {
        ObjectNode median = sorted.get(sorted.size() / 2).deepCopy();
        if (sorted.size() > 1 && median.has("ratio")) {
            for (String field : List.of("ratio", "opsPerSecond")) {
                List<JsonNode> values = sorted.stream()
                        .map(result -> result.get(field))
                        .sorted(Comparator.comparingDouble(JsonNode::asDouble))
                        .toList();
                median.set(field, values.get(values.size() / 2));
                median.putArray(field + "Range").add(values.get(0)).add(values.get(values.size() - 1));
            }
        }
        return median;
    }

    private static double value(JsonNode result) {
        return result.path(result.has("ratio") ? "ratio" : result.has("factor") ? "factor" : "value")
                .asDouble();
    }

    /**
     * Returns this run, followed by the results of the earlier runs that this run did not measure. An earlier run of the
     * same command is dropped as a whole, because its remaining results have been renamed or removed from the benchmark.
     */
    List<Run> replacing(List<Run> earlier) {
        Set<String> measured = results.stream().map(Run::key).collect(Collectors.toSet());
        List<Run> runs = new ArrayList<>(List.of(this));
        for (Run run : earlier) {
            List<JsonNode> kept = run.results.stream()
                    .filter(result -> !measured.contains(key(result).replaceFirst(BASELINE, "")))
                    .toList();
            if (!kept.isEmpty() && !run.workload().equals(workload())) {
                runs.add(new Run(run.command, run.commit, run.date, run.machine, run.method, kept));
            }
        }
        return runs;
    }

    /** Returns the command without the options that only skip the build, and without the baseline. */
    private String workload() {
        return command.replaceAll(" --(no-build|prepared|baseline \\S+)", "");
    }
}
