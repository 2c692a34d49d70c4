package io.redtier.benchmarks.results;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes dev/benchmarks/results, which has one list of runs for each benchmark. */
final class ResultFiles {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path directory;

    ResultFiles(Path root) {
        directory = root.resolve("dev/benchmarks/results");
    }

    /** Returns the runs by the name of their benchmark. */
    Map<String, List<Run>> read() throws IOException {
        Map<String, List<Run>> runs = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".json")).toList()) {
                runs.put(
                        file.getFileName().toString().replace(".json", ""),
                        JSON.readValue(file.toFile(), new TypeReference<List<Run>>() {}));
            }
        }
        return runs;
    }

    /** Reads a file that a benchmark wrote with {@code --json}. */
    static List<JsonNode> readOutput(Path file) throws IOException {
        return JSON.readValue(file.toFile(), new TypeReference<List<JsonNode>>() {});
    }

    /** Stores a run. Its results replace earlier results with the same keys, and earlier runs of the same command. */
    void add(String benchmark, Run run) throws IOException {
        List<Run> runs = run.replacing(read().getOrDefault(benchmark, List.of()));
        Files.writeString(
                directory.resolve(benchmark + ".json"),
                runs.stream().map(ResultFiles::format).collect(Collectors.joining(",\n", "[\n", "\n]\n")));
    }

    /** Puts each result on one line, so that diffs are readable. */
    private static String format(Run run) {
        StringBuilder text = new StringBuilder("  {\n");
        JsonNode fields = JSON.valueToTree(run);
        for (String name : List.of("command", "commit", "date", "machine", "method")) {
            text.append("    \"" + name + "\": " + fields.get(name) + ",\n");
        }
        return text + "    \"results\": [\n"
                + run.results().stream().map(result -> "      " + result).collect(Collectors.joining(",\n"))
                + "\n    ]\n  }";
    }
}
