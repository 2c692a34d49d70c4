package io.redtier.testredis;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;

/** Skips a test whose programs are missing. With {@code CI=true}, the test fails instead. */
public final class Programs {
    private Programs() {}

    /** Skips or fails the running test unless its program is installed. */
    public static void assumeInstalled(boolean installed, String reason) {
        if (!installed) {
            abort(skipOrFail(reason, System.getenv()));
        }
    }

    /** Returns whether a test that needs Linux and these programs on the {@code PATH} can run. */
    static ConditionEvaluationResult condition(List<String> programs, Map<String, String> environment) {
        return problem(programs, environment.getOrDefault("PATH", ""))
                .map(reason -> ConditionEvaluationResult.disabled(skipOrFail(reason, environment)))
                .orElseGet(() -> ConditionEvaluationResult.enabled("all programs are installed"));
    }

    private static String skipOrFail(String reason, Map<String, String> environment) {
        return "true".equals(environment.get("CI")) ? fail("CI is true, so this test must run: " + reason) : reason;
    }

    private static Optional<String> problem(List<String> programs, String path) {
        if (!OS.LINUX.isCurrentOs()) {
            return Optional.of("this system is not Linux");
        }
        List<String> missing = programs.stream()
                .filter(program -> Stream.of(path.split(File.pathSeparator))
                        .noneMatch(directory -> Files.isExecutable(Path.of(directory, program))))
                .toList();
        if (!missing.isEmpty()) {
            return Optional.of("not on PATH: " + String.join(", ", missing) + "; ./redtier test provides all programs");
        }
        return programs.contains("bwrap") && !UserNamespaces.ALLOWED
                ? Optional.of("bwrap cannot create user namespaces; ./redtier test names the remedy")
                : Optional.empty();
    }

    /** Tries bubblewrap once. Ubuntu's desktop has the program, but restricts it. */
    private static final class UserNamespaces {
        static final boolean ALLOWED = areAllowed();

        private static boolean areAllowed() {
            ProcessBuilder trial = new ProcessBuilder("bwrap", "--unshare-user", "--ro-bind", "/", "/", "true");
            try {
                return trial.start().onExit().join().exitValue() == 0;
            } catch (IOException e) {
                return false;
            }
        }
    }
}
