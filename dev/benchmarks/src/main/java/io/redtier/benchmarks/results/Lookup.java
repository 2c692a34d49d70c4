package io.redtier.benchmarks.results;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds stored results for one table, and remembers the runs that measured them. */
final class Lookup {
    private final Map<String, List<Run>> runs;
    private final Set<Run> sources = new HashSet<>();

    Lookup(Map<String, List<Run>> runs) {
        this.runs = runs;
    }

    /** Returns a field of the result with this {@linkplain Run#key key}. */
    double number(String benchmark, String key, String field) {
        return find(benchmark, key, field).get(field).asDouble();
    }

    /** Returns a field's median, and its lowest and highest value if they were stored. */
    List<Double> spread(String benchmark, String key, String field) {
        JsonNode result = find(benchmark, key, field);
        List<Double> values = new ArrayList<>(List.of(result.get(field).asDouble()));
        result.path(field + "Range").forEach(value -> values.add(value.asDouble()));
        return values;
    }

    private JsonNode find(String benchmark, String key, String field) {
        for (Run run : runs.getOrDefault(benchmark, List.of())) {
            for (JsonNode result : run.results()) {
                if (Run.key(result).equals(key) && result.path(field).isNumber()) {
                    sources.add(run);
                    return result;
                }
            }
        }
        throw new IllegalArgumentException(
                "dev/benchmarks/results/%s.json has no %s of '%s'; record that benchmark, or update Summaries"
                        .formatted(benchmark, field, key));
    }

    boolean has(String benchmark, String key) {
        return runs.getOrDefault(benchmark, List.of()).stream()
                .flatMap(run -> run.results().stream())
                .anyMatch(result -> Run.key(result).equals(key));
    }

    /** Returns a sentence with the dates and the commit of the results that were read, or says that they have several commits. */
    String origin() {
        List<String> commits = sources.stream().map(Run::commit).distinct().toList();
        String dates = sources.stream().map(Run::date).distinct().sorted().collect(Collectors.joining(", "));
        return commits.size() == 1
                ? "Measured: " + dates + ", commit " + commits.getFirst() + "."
                : "From " + commits.size() + " separate measurements: " + dates + ".";
    }
}
