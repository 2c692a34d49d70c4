package io.redtier.sidecar.proxy;

import io.redtier.runtime.mask.Masks;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks whether connections to the app may be reused. All event loops share it. Thread-safe. */
public final class ConnectionReuse {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionReuse.class);
    /** For this time, an app that sends more than it has announced gets each request on a new connection. */
    private static final Duration SUSPENSION = Duration.ofMinutes(10);

    private volatile long allowedFrom = System.nanoTime();

    boolean isAllowed() {
        return System.nanoTime() - allowedFrom >= 0;
    }

    /**
     * Bytes after a response may arrive so late that the next request has been sent on their connection, and would be taken
     * for its response. Nothing tells them apart, so for a while connections are not reused.
     *
     * @param target the target of the request whose response was followed by more bytes
     */
    void suspend(String target) {
        boolean wasAllowed = isAllowed();
        allowedFrom = System.nanoTime() + SUSPENSION.toNanos();
        if (wasAllowed) {
            LOG.warn(
                    "the app sent more data than its response headers declared for {}, so each request gets"
                            + " a dedicated connection for {} minutes; make Content-Length count bytes, not"
                            + " characters, and send no body with 204 or 304 or in response to HEAD",
                    target == null ? "no request" : Masks.text(target.split("\\?", 2)[0]),
                    SUSPENSION.toMinutes());
        }
    }
}
