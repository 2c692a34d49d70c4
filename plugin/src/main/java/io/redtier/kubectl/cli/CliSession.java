package io.redtier.kubectl.cli;

import io.redtier.kubectl.kube.Kubectl;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * One run of {@code redis-cli} through {@code kubectl exec}. The password never leaves the pod, and no shell interprets
 * the user's arguments.
 *
 * @param arguments those of {@code redis-cli}
 */
public record CliSession(CliTarget target, List<String> arguments, Input input, Duration connectTimeout) {

    /** What the client reads. */
    public enum Input {
        TERMINAL,
        STREAM,
        NONE
    }

    /** Runs the client on the standard streams of this process, and returns its exit code. */
    public int run(Kubectl kubectl) {
        return kubectl.attach(command(), input != Input.NONE);
    }

    /** Runs the client with an empty {@link Input#STREAM}, and returns what it prints. */
    public String output(Kubectl kubectl) {
        return kubectl.run(command());
    }

    private List<String> command() {
        List<String> command = new ArrayList<>(List.of(
                "exec",
                target.pod(),
                "--container=" + (target.role() == CliTarget.Role.SENTINEL ? "sentinel" : "redis"),
                "--stdin",
                "--tty=" + (input == Input.TERMINAL)));
        command.addAll(List.of("--", "sh", "-c", script(), target.pod()));
        command.add(target.role().name().toLowerCase(Locale.ROOT));
        command.add(input == Input.NONE ? "no-input" : "input");
        command.add(Long.toString(Math.max(1, connectTimeout.toSeconds())));
        command.addAll(arguments);
        return command;
    }

    /** Omits comments and indentation, because the script is part of a URL, whose length proxies limit. */
    private static String script() {
        try (InputStream script = CliSession.class.getResourceAsStream("client.sh")) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .collect(Collectors.joining("\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
