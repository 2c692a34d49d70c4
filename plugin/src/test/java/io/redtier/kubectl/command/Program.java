package io.redtier.kubectl.command;

import static io.redtier.testredis.Programs.assumeInstalled;

import io.redtier.kubectl.text.Style;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Runs commands as a user does. */
final class Program {

    private final Path kubeconfig;
    private String answer;

    Program(Path kubeconfig) {
        this.kubeconfig = kubeconfig;
    }

    /** Skips the test on a machine without kubectl. */
    static void assumeKubectl() {
        assumeInstalled(
                System.getenv("KUBECTL") != null
                        || Stream.of(System.getenv("PATH").split(":"))
                                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "kubectl"))),
                "no kubectl on the PATH and none named by KUBECTL");
    }

    /** What a person at a terminal answers from now on. */
    Program answering(String line) {
        answer = line;
        return this;
    }

    /** What a command has printed, and how it has ended. */
    record Result(int exitCode, String out, String err) {}

    /** With more patience than a person has: machines that test are busy. */
    Result run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--kubeconfig=" + kubeconfig);
        if (all.stream().noneMatch(argument -> argument.startsWith("--request-timeout"))) {
            all.add("--request-timeout=2m");
        }
        return runAlone(all.toArray(new String[0]));
    }

    /** Runs a command in the background. */
    CompletableFuture<Result> start(String... arguments) {
        return CompletableFuture.supplyAsync(() -> run(arguments), task -> new Thread(task).start());
    }

    /** Without options of its own; it has to name a kubeconfig, or ask no server. */
    Result runAlone(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                new BufferedReader(new StringReader(answer == null ? "" : answer + "\n")),
                answer != null,
                new Style(false));
        int exitCode = RedtierCommand.run(terminal, arguments);
        return new Result(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
