package io.redtier.operator.policy;

import io.redtier.testredis.RequiredPrograms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Gives each test class a {@link PolicyWorld}, in which each test uses a namespace of its own. A shared one would go on verifying the
 * policies of all earlier classes every second.
 */
public final class PolicyWorldExtension implements ExecutionCondition, ParameterResolver {

    private record Lifetime(PolicyWorld world, Path directory) implements AutoCloseable {

        static Lifetime begin() {
            try {
                Path directory = Files.createTempDirectory("policy-world");
                return new Lifetime(new PolicyWorld(directory), directory);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() throws IOException {
            world.close();
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return RequiredPrograms.require(context.getDisplayName(), List.of("redis-server"));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == PolicyWorld.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getStore(ExtensionContext.Namespace.create(PolicyWorldExtension.class))
                .computeIfAbsent("world", any -> Lifetime.begin(), Lifetime.class)
                .world();
    }
}
