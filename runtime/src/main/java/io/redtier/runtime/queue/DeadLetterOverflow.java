package io.redtier.runtime.queue;

import io.redtier.runtime.mask.Masks;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the dead letters above a queue's {@code maxDeadLetters}, and reports that. Thread-safe. */
final class DeadLetterOverflow {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterOverflow.class);
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

    private final String queue;
    private final QueueMeters meters;
    private long warned = System.nanoTime() - BETWEEN_WARNINGS.toNanos();

    DeadLetterOverflow(String queue, QueueMeters meters) {
        this.queue = queue;
        this.meters = meters;
    }

    void delete(StreamQueue.Site site, String id) {
        if (!site.store().removal().deleteSurplus(id)) {
            return;
        }
        meters.deletedDeadLetter();
        if (shouldWarn()) {
            LOG.warn(
                    "queue \"{}\" exceeds maxDeadLetters {}, so its oldest dead letters are being deleted, such as job {};"
                            + " retry or discard the dead letters, or raise maxDeadLetters",
                    queue,
                    site.policy().maxDeadLetters(),
                    Masks.jobId(id));
        }
    }

    private synchronized boolean shouldWarn() {
        boolean due = System.nanoTime() - warned >= BETWEEN_WARNINGS.toNanos();
        warned = due ? System.nanoTime() : warned;
        return due;
    }
}
