package io.redtier.benchmarks.results;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./redtier bench --record} and {@code ./redtier bench tables}: stores results, and regenerates the tables. */
@Command(name = "publish-results")
public final class PublishResults implements Callable<Integer> {
    @Option(names = "--root", required = true, description = "The checkout.")
    private Path root;

    @Option(names = "--name", description = "The benchmark whose results are stored.")
    private String name;

    @Option(names = "--command")
    private String command;

    @Option(names = "--commit")
    private String commit;

    @Option(names = "--machine")
    private String machine;

    @Parameters(arity = "0..*", description = "What --json wrote in each repetition.")
    private List<Path> outputs = new ArrayList<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new PublishResults()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        ResultFiles files = new ResultFiles(root);
        if (name != null) {
            List<List<JsonNode>> repetitions = new ArrayList<>();
            for (Path output : outputs) {
                repetitions.add(ResultFiles.readOutput(output));
            }
            List<JsonNode> results = Run.medians(repetitions).stream()
                    .filter(result -> !OmittedResults.contains(name, Run.key(result)))
                    .toList();
            if (results.isEmpty()) {
                System.err.println(
                        command + " measured nothing that is published, so nothing was recorded; check its options.");
                return 1;
            }
            String method = outputs.size() == 1 ? "One run." : "Medians of " + outputs.size() + " runs.";
            files.add(
                    name, new Run(command, commit, LocalDate.now(ZoneOffset.UTC).toString(), machine, method, results));
            System.out.println("Wrote dev/benchmarks/results/" + name + ".json");
        }
        Map<String, List<Run>> runs = files.read();
        for (String page : Pages.ALL) {
            Files.writeString(root.resolve(page), Pages.filled(Files.readString(root.resolve(page)), runs));
        }
        System.out.println("Wrote the tables of " + String.join(", ", Pages.ALL));
        return 0;
    }
}
