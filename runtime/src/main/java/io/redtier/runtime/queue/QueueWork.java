package io.redtier.runtime.queue;

import io.redtier.runtime.JobHandler;

/** What all runs of one queue's workers share. */
record QueueWork<T>(
        String queue,
        JobCodec<T> codec,
        JobHandler<? super T> handler,
        JobIntake intake,
        QueueMeters meters,
        DeadLetterOverflow overflow) {

    QueueWork(String queue, JobCodec<T> codec, JobHandler<? super T> handler, JobIntake intake, QueueMeters meters) {
        this(queue, codec, handler, intake, meters, new DeadLetterOverflow(queue, meters));
    }
}
