package io.redtier.runtime.queue;

import io.redtier.runtime.JobHandler;

/**
 * What all runs of one queue's workers share.
 *
 * @param handler      null if there is an {@code asyncHandler}
 * @param asyncHandler null if there is a {@code handler}
 */
record QueueWork<T>(
        String queue,
        JobCodec<T> codec,
        JobHandler<? super T> handler,
        AsyncJobHandler<? super T> asyncHandler,
        JobIntake intake,
        QueueMeters meters,
        DeadLetterOverflow overflow) {

    QueueWork(
            String queue,
            JobCodec<T> codec,
            JobHandler<? super T> handler,
            AsyncJobHandler<? super T> asyncHandler,
            JobIntake intake,
            QueueMeters meters) {
        this(queue, codec, handler, asyncHandler, intake, meters, new DeadLetterOverflow(queue, meters));
    }

    boolean isAsync() {
        return asyncHandler != null;
    }
}
