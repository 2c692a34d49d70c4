package io.redtier.operator.leaderelection;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** Ends running reconciliations in such a way that none of them acts on what stopping does to it. Stateless. */
final class Reconciliations {

    /** For those that were interrupted, on a machine that has next to no time for them. */
    private static final Duration LAST_PATIENCE = Duration.ofMinutes(1);

    private Reconciliations() {}

    /**
     * Lets the reconciliations finish, and returns when none runs and the fence is closed. The fence closes before the
     * slow ones are interrupted, because they could mistake the interruption for a failure of Redis.
     *
     * @param steps runs parts of the reconciliations, which submit them until they end
     * @throws IllegalStateException if a reconciliation does not end
     */
    static void end(ExecutorService reconciliations, ExecutorService steps, Fence fence, Duration patience) {
        try {
            reconciliations.shutdown();
            reconciliations.awaitTermination(patience.toMillis(), TimeUnit.MILLISECONDS);
            fence.close();
            List<ExecutorService> all = List.of(reconciliations, steps);
            all.forEach(ExecutorService::shutdownNow);
            for (ExecutorService executor : all) {
                if (!executor.awaitTermination(LAST_PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                    throw new IllegalStateException("timed out waiting for a reconciliation to finish");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for reconciliations to finish", e);
        }
    }
}
