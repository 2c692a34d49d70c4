package io.redtier.runtime.queue;

import io.redtier.runtime.JobHandler;
import io.redtier.runtime.Time;
import io.redtier.runtime.context.AppContext;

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
        AppContext app,
        Time time,
        DeadLetterOverflow overflow) {

    QueueWork(
            String queue,
            JobCodec<T> codec,
            JobHandler<? super T> handler,
            AsyncJobHandler<? super T> asyncHandler,
            JobIntake intake,
            QueueMeters meters,
            AppContext app,
            Time time) {
        this(queue, codec, handler, asyncHandler, intake, meters, app, time, new DeadLetterOverflow(queue, meters));
    }

    boolean isAsync() {
        return asyncHandler != null;
    }
}
