package io.redtier.testredis;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestWatcher;
import org.opentest4j.TestAbortedException;

/**
 * Skips the integration tests of a module unless the programs of its Maven property {@code it.programs} are installed, and
 * implements {@link NeedsLinux}. The parent POM registers this extension for all tests.
 */
public final class RequiredPrograms
        implements ExecutionCondition, TestWatcher, LifecycleMethodExecutionExceptionHandler {

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return context.getElement()
                .map(element -> element.getAnnotation(NeedsLinux.class))
                .map(needs -> List.of(needs.programs()))
                .or(() -> ofModule(context))
                .map(programs -> require(name(context), programs))
                .orElseGet(() -> ConditionEvaluationResult.enabled("no program is required"));
    }

    /** Returns whether a test that needs these programs can run. */
    public static ConditionEvaluationResult require(String test, List<String> programs) {
        ConditionEvaluationResult result = Programs.condition(programs, System.getenv());
        if (result.isDisabled()) {
            print(test, result.getReason().orElseThrow());
        }
        return result;
    }

    private static Optional<List<String>> ofModule(ExtensionContext context) {
        return context.getTestClass().isPresent() && context.getTestMethod().isEmpty()
                ? context.getConfigurationParameter("it.programs", names -> List.of(names.split(",")))
                : Optional.empty();
    }

    @Override
    public void testAborted(ExtensionContext context, Throwable cause) {
        print(name(context), cause.getMessage());
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable cause) throws Throwable {
        if (cause instanceof TestAbortedException) {
            testAborted(context, cause);
        }
        throw cause;
    }

    /** Maven prints only the number of skipped tests. */
    private static void print(String test, String reason) {
        System.out.println("Skipped " + test + ": " + reason);
    }

    private static String name(ExtensionContext context) {
        return context.getRequiredTestClass().getSimpleName()
                + context.getTestMethod().map(test -> "." + test.getName()).orElse("");
    }
}
