package io.redtier.runtime.queue;

import java.util.function.BooleanSupplier;

/**
 * Decides when the workers of a queue take jobs, in addition to the queue's policy.
 *
 * @param open whether jobs can be run now. Call {@link StreamWorkers#wake} when that begins
 */
public record JobIntake(BooleanSupplier open, JobMemory memory) {

    /** Returns the intake of an application's own workers. */
    static JobIntake unrestricted() {
        return new JobIntake(() -> true, JobMemory.unlimited());
    }
}
