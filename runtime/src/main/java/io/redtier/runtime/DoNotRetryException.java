package io.redtier.runtime;

import java.util.Objects;

/** Thrown by a {@link JobHandler} to make its job a dead letter immediately, because no further attempt can succeed. */
public final class DoNotRetryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param reason is stored as the job's error */
    public DoNotRetryException(String reason) {
        this(reason, null);
    }

    /**
     * @param reason is stored as the job's error
     * @param cause  may be null
     */
    public DoNotRetryException(String reason, Throwable cause) {
        super(Objects.requireNonNull(reason, "reason"), cause);
    }
}
