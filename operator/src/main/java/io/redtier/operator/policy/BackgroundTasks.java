package io.redtier.operator.policy;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/** Ends the tasks that read the policy watch outside of reconciliations. Stateless. */
final class BackgroundTasks {

    private static final Logger LOG = Logger.getLogger(BackgroundTasks.class);
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private BackgroundTasks() {}

    /**
     * Interrupts them and waits, because a task that outlived its watch would read the next one before that is filled.
     *
     * @param executor null if it was not started
     */
    static void end(ExecutorService executor) {
        if (executor == null) {
            return;
        }
        executor.shutdownNow();
        try {
            if (!executor.awaitTermination(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("A background task for policies is still running after it was interrupted");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
