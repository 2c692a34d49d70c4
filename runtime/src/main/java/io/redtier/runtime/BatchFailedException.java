package io.redtier.runtime;

/** Thrown when an iteration over batches ends early. */
public final class BatchFailedException extends RuntimeException {
    private final transient Batches.Progress<?> progress;

    BatchFailedException(Batches.Progress<?> progress, Exception cause) {
        super(
                "batch " + (progress.batches() + 1) + " failed after " + progress.rows() + " rows, up to cursor "
                        + progress.cursor() + "; pass this cursor to startAfter to resume: " + cause,
                cause);
        this.progress = progress;
    }

    /** What was handled before; the failed batch may have been handled in part. */
    public Batches.Progress<?> progress() {
        return progress;
    }
}
