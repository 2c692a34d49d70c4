package io.redtier.testorder;

import io.redtier.testorder.DeferredTests.ModuleTests;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.inject.Inject;
import javax.inject.Named;
import org.apache.maven.execution.BuildFailure;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.LifecycleExecutionException;
import org.apache.maven.lifecycle.internal.ProjectBuildList;
import org.apache.maven.lifecycle.internal.ReactorBuildStatus;
import org.apache.maven.lifecycle.internal.ReactorContext;
import org.apache.maven.lifecycle.internal.TaskSegment;
import org.apache.maven.lifecycle.internal.builder.Builder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Packages all modules, and then tests them regardless of their dependencies. Maven's own builder starts a module only when its
 * dependencies are tested. {@code dev/cli/test-maven.sh} reads the lines that this class logs.
 */
@Named("tests-last")
public final class TestsLastBuilder implements Builder {

    private static final Logger LOG = LoggerFactory.getLogger(TestsLastBuilder.class);

    private final Builder packaging;
    private final DeferredTests tests;

    @Inject
    TestsLastBuilder(@Named("multithreaded") Builder packaging, DeferredTests tests) {
        this.packaging = packaging;
        this.tests = tests;
    }

    @Override
    public void build(
            MavenSession session,
            ReactorContext reactor,
            ProjectBuildList projects,
            List<TaskSegment> tasks,
            ReactorBuildStatus status)
            throws ExecutionException, InterruptedException {
        packaging.build(session, reactor, projects, tasks, status);
        if (session.getResult().hasExceptions()) {
            return;
        }
        LOG.info("tests-last: packaged");
        ExecutorService threads =
                Executors.newFixedThreadPool(session.getRequest().getDegreeOfConcurrency());
        try {
            for (Future<Object> done : threads.invokeAll(tests.longestFirst().stream()
                    .map(module -> Executors.callable(() -> test(module, session)))
                    .toList())) {
                done.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static void test(ModuleTests module, MavenSession session) {
        long start = System.nanoTime();
        List<LifecycleExecutionException> failures = module.run();
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        for (LifecycleExecutionException failure : failures) {
            session.getResult().addException(failure);
            session.getResult().addBuildSummary(new BuildFailure(module.project(), millis, failure));
        }
        LOG.info(
                "tests-last: {} {} {}",
                failures.isEmpty() ? "ok" : "FAILED",
                millis / 1000,
                session.getRequest()
                        .getMultiModuleProjectDirectory()
                        .toPath()
                        .relativize(module.project().getBasedir().toPath()));
    }
}
