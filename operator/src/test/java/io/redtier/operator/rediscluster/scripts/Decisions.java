package io.redtier.operator.rediscluster.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The decisions that the models have made. Each has a command that gives a script the same state and observations, and
 * the line that the script must print: its next state, and all its calls in order. Mutable.
 */
public final class Decisions {

    private final Map<String, Map<String, String>> byScript = new TreeMap<>();

    void add(String script, String command, String outcome) {
        byScript.computeIfAbsent(script, any -> new LinkedHashMap<>()).put(command, outcome);
    }

    public boolean includes(String call) {
        return byScript.values().stream()
                .flatMap(decisions -> decisions.values().stream())
                .anyMatch(outcome -> outcome.contains(call));
    }

    /** Fails at the first decision that a script makes differently. The rules get no programs, so they can do no I/O. */
    public void assertSameIn(Shell shell) {
        byScript.forEach((script, decisions) -> {
            Path harness = Path.of("src/test/resources/scripts", script + "-harness.sh")
                    .toAbsolutePath();
            List<String> lines = shell.run(
                            "PATH=/nonexistent\n. '" + harness + "'\n" + String.join("\n", decisions.keySet()))
                    .lines()
                    .toList();
            Iterator<String> printed = lines.iterator();
            decisions.forEach((command, outcome) -> assertThat(printed.hasNext() ? printed.next() : "")
                    .as("%s-rules.sh (%s) differs from its model after%n%s", script, shell.tools(), command)
                    .isEqualTo(outcome));
            assertThat(printed).isExhausted();
        });
    }
}
