package io.redtier.operator.leaderelection;

import io.javaoperatorsdk.operator.processing.event.source.timer.TimerEventSource;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import org.jboss.logging.Logger;

/** Creates the threads on which the SDK runs reconciliations. */
final class ReconciliationThreads {

    private static final Logger LOG = Logger.getLogger(ReconciliationThreads.class);

    private ReconciliationThreads() {}

    static ExecutorService create(int count) {
        ThreadFactory factory = Executors.defaultThreadFactory();
        return Executors.newFixedThreadPool(count, task -> {
            Thread thread = factory.newThread(task);
            thread.setUncaughtExceptionHandler(ReconciliationThreads::report);
            return thread;
        });
    }

    private static void report(Thread thread, Throwable error) {
        if (isCanceledReschedule(error)) {
            LOG.debug("A resource was deleted while its next reconciliation was being scheduled", error);
        } else {
            thread.getThreadGroup().uncaughtException(thread, error);
        }
    }

    /**
     * The SDK (5.3) registers the timer task for the next reconciliation before it schedules the task. If the resource is
     * deleted in between, the task is canceled and the timer rejects it. Nothing is lost: the reconciliation has ended,
     * and the resource needs no further one.
     */
    private static boolean isCanceledReschedule(Throwable error) {
        return error instanceof IllegalStateException
                && "Task already scheduled or cancelled".equals(error.getMessage())
                && Arrays.stream(error.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(TimerEventSource.class.getName()));
    }
}
