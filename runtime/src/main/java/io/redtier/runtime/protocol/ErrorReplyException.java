package io.redtier.runtime.protocol;

import java.io.IOException;

/** An error reply. The message is the server's text, and the connection is still usable. */
public final class ErrorReplyException extends IOException {
    private static final long serialVersionUID = 1;

    public ErrorReplyException(String reply) {
        super(reply);
    }
}
