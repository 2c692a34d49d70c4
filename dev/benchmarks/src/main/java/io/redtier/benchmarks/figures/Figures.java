package io.redtier.benchmarks.figures;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The figures of one run, printed as they come; with its option for a benchmark that has this as a mixin. Thread-safe. */
public final class Figures {
    private static final int BEYOND_MEASURE = 3;

    @Option(names = "--json", description = "File for the figures as JSON.")
    private Path json;

    private final List<Figure> all = new ArrayList<>();

    /** Runs a benchmark as a program. Exit code 0 means that everything could be measured, whether or not goals were met. */
    public static void main(Callable<Integer> benchmark, String[] arguments) {
        System.exit(new CommandLine(benchmark)
                .setExecutionExceptionHandler((failure, command, result) -> {
                    Throwable cause = failure.getCause();
                    System.err.println(
                            "could not measure: " + failure.getMessage() + (cause == null ? "" : ": " + cause));
                    return BEYOND_MEASURE;
                })
                .execute(arguments));
    }

    /** Prints one. */
    public synchronized void add(Figure figure) {
        all.add(figure);
        System.out.println(figure.text());
    }

    /** Writes all of them to the file that was asked for, if one was. */
    public synchronized void write() throws IOException {
        if (json != null) {
            Figure.write(all, json);
        }
    }
}
