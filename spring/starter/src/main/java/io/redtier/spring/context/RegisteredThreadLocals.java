package io.redtier.spring.context;

import io.micrometer.context.ContextSnapshotFactory;
import org.springframework.core.task.TaskDecorator;

/** Propagates the thread-local variables in Micrometer's registry. Used only if the application has that library. */
final class RegisteredThreadLocals implements TaskDecorator {
    /** Without {@code clearMissing}, a variable that only the task has set would stay on the thread. */
    private final ContextSnapshotFactory snapshots =
            ContextSnapshotFactory.builder().clearMissing(true).build();

    @Override
    public Runnable decorate(Runnable task) {
        return snapshots.captureAll().wrap(task);
    }
}
