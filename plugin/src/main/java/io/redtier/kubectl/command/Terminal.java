package io.redtier.kubectl.command;

import io.redtier.kubectl.text.SafeText;
import io.redtier.kubectl.text.Style;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Where a command prints, and whether a person is there.
 *
 * @param in what a person types
 * @param interactive whether somebody can be asked
 * @param style how words are set off
 */
public record Terminal(PrintStream out, PrintStream err, BufferedReader in, boolean interactive, Style style) {

    /** Set by the script that starts this program: which of the standard streams are terminals, such as "0 1". */
    private static final String TERMINALS = "redtier.terminals";

    /** The standard streams, in UTF-8 as kubectl writes. */
    public static Terminal ofThisProcess() {
        List<String> terminals = List.of(System.getProperty(TERMINALS, "").split(" "));
        return new Terminal(
                new PrintStream(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8),
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8),
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)),
                terminals.contains("0") && terminals.contains("2"),
                new Style(terminals.contains("1") && wantsColours(System.getenv())));
    }

    /** By https://no-color.org. */
    static boolean wantsColours(Map<String, String> environment) {
        return environment.getOrDefault("NO_COLOR", "").isEmpty()
                && !environment.getOrDefault("TERM", "").equals("dumb");
    }

    /** Returns whether none of the three standard streams is redirected. */
    boolean isOnAllStreams() {
        return interactive && System.getProperty(TERMINALS, "").contains("1");
    }

    void print(List<String> lines) {
        lines.forEach(out::println);
    }

    /** One line that is no result. */
    void say(String line) {
        err.println(SafeText.of(line));
    }

    /** Whether a person says yes; everything else is a no. */
    boolean isConfirmed(String question) {
        err.print(SafeText.of(question) + " [y/N] ");
        err.flush();
        try {
            String answer = in.readLine();
            return answer != null
                    && (answer.strip().equalsIgnoreCase("y") || answer.strip().equalsIgnoreCase("yes"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
