package io.redtier.sidecar.transparency;

import java.io.IOException;

/** The client's or the app's side of one exchange, in any protocol. All calls block. */
interface Wire {
    /** The timeout of every wait. It is shorter than those of the sidecar, which could end a hang. */
    int TIMEOUT_MILLIS = 1000 * Integer.getInteger("transparency.timeout", 30);

    // Ways to abort, in addition to the error codes of RST_STREAM.
    int CLOSE = -1;
    int TCP_RESET = -2;
    int GOAWAY_AND_CLOSE = -3;

    int NO_ERROR = 0;
    int REFUSED_STREAM = 7;
    int CANCEL = 8;

    /** The peer has sent RST_STREAM. */
    final class ResetException extends IOException {
        private static final long serialVersionUID = 1;

        ResetException(int code) {
            super("reset with code " + code);
        }
    }

    /** @param last whether the head is the whole message */
    void writeHead(Head head, boolean last) throws IOException;

    void write(byte[] part) throws IOException;

    void end(Head trailers) throws IOException;

    Head readHead() throws IOException;

    /** Returns the next bytes of the body, or null at its end. */
    byte[] read() throws IOException;

    Head trailers();

    /** Aborts the exchange. HTTP/1 has no error codes, and closes the connection. */
    void abort(int how) throws IOException;

    /** Tells the client that the response is complete, and that the app will not read the rest of the request. */
    void stopReading() throws IOException;

    /** Returns when the peer has aborted the exchange. */
    void awaitAbort() throws IOException;
}
