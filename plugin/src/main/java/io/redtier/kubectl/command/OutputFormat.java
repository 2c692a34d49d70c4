package io.redtier.kubectl.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import io.redtier.kubectl.text.Tree;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The option -o. */
final class OutputFormat {

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Machine-readable output format: ${COMPLETION-CANDIDATES}.")
    private Format format;

    /** Forms for programs. */
    enum Format {
        json,
        yaml
    }

    /**
     * Prints a result.
     *
     * @param result made of records, lists and texts
     * @param lines the same for people
     */
    void print(Terminal terminal, Object result, Supplier<List<String>> lines) {
        if (format == null) {
            terminal.print(lines.get());
        } else {
            terminal.out().println(text(result).stripTrailing());
        }
    }

    /**
     * Prints several results.
     *
     * @param tree one for people
     */
    <T> void print(Terminal terminal, List<T> results, Function<T, Tree> tree) {
        print(terminal, results, () -> results.stream()
                .flatMap(result -> tree.apply(result).lines().stream())
                .toList());
    }

    /** Prints a Kubernetes object, as YAML by default. */
    void printManifest(Terminal terminal, Object manifest) {
        terminal.out().println(text(manifest).stripTrailing());
    }

    private String text(Object result) {
        try {
            return mapper().writeValueAsString(result);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the output", e);
        }
    }

    private ObjectMapper mapper() {
        return format == Format.json
                ? new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT)
                : new ObjectMapper(YAMLFactory.builder()
                        .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                        .build());
    }
}
