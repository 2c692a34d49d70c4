package io.redtier.testorder;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.inject.Named;
import javax.inject.Singleton;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.LifecycleExecutionException;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionRunner;
import org.apache.maven.plugin.MojosExecutionStrategy;
import org.apache.maven.project.MavenProject;
import org.eclipse.sisu.Priority;

/** Builds a module without its test phases, and keeps those for {@link TestsLastBuilder}. Thread-safe. */
@Named
@Singleton
@Priority(10)
public final class DeferredTests implements MojosExecutionStrategy {

    private static final Set<String> PHASES =
            Set.of("test", "pre-integration-test", "integration-test", "post-integration-test", "verify");

    private final List<ModuleTests> modules = new CopyOnWriteArrayList<>();

    record ModuleTests(
            MavenProject project, MavenSession session, List<MojoExecution> goals, MojoExecutionRunner runner) {

        double minutes() {
            return Double.parseDouble(project.getProperties().getProperty("test.minutes"));
        }

        /** Runs all goals, also after one has failed, and returns their failures. */
        List<LifecycleExecutionException> run() {
            List<LifecycleExecutionException> failures = new ArrayList<>();
            session.setCurrentProject(project);
            for (MojoExecution goal : goals) {
                try {
                    runner.run(goal);
                } catch (LifecycleExecutionException e) {
                    failures.add(e);
                }
            }
            return failures;
        }
    }

    @Override
    public void execute(List<MojoExecution> goals, MavenSession session, MojoExecutionRunner runner)
            throws LifecycleExecutionException {
        List<MojoExecution> deferred = new ArrayList<>();
        for (MojoExecution goal : goals) {
            if (PHASES.contains(String.valueOf(goal.getLifecyclePhase()))) {
                deferred.add(goal);
            } else {
                runner.run(goal);
            }
        }
        modules.add(new ModuleTests(session.getCurrentProject(), session, deferred, runner));
    }

    List<ModuleTests> longestFirst() {
        return modules.stream()
                .sorted(Comparator.comparingDouble(ModuleTests::minutes).reversed())
                .toList();
    }
}
