package io.redtier.runtime.queue;

import java.io.IOException;

/** Says that the payload of a job does not fit this instance's class. Another instance may be able to read it. */
final class UnreadablePayload extends Exception {
    private static final long serialVersionUID = 1L;

    UnreadablePayload(IOException cause) {
        super(cause.getMessage(), cause);
    }
}
