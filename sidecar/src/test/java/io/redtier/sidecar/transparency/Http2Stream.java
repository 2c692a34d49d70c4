package io.redtier.sidecar.transparency;

import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.RST_STREAM;
import static io.netty.handler.codec.http2.Http2FrameTypes.WINDOW_UPDATE;

import java.io.IOException;
import java.net.SocketException;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** One stream of an {@link Http2Connection}. The stream's window opens only when the body is read. */
final class Http2Stream implements Wire {
    final Http2Connection connection;

    /** A client's stream gets its ID with its head. */
    int id;

    /** The window for sending, without its initial size. */
    long credit;

    private final Queue<Head> heads = new ConcurrentLinkedQueue<>();
    private final Queue<byte[]> parts = new ConcurrentLinkedQueue<>();
    private volatile Head trailers = Head.EMPTY;
    private volatile boolean ended;
    private volatile IOException failure;

    Http2Stream(Http2Connection connection, int id) {
        this.connection = connection;
        this.id = id;
    }

    void onHeaders(Head head, boolean last) {
        if (head.has(":method") || head.has(":status")) {
            // A gRPC client accepts a status in the head only if the same frame ends the stream.
            heads.add(head.has("grpc-status") ? head.with(":end-stream", last) : head);
        } else {
            trailers = head;
        }
        ended |= last;
    }

    void onData(byte[] part, boolean last) {
        if (part.length > 0) {
            parts.add(part);
        }
        ended |= last;
    }

    void fail(IOException cause) {
        failure = failure == null ? cause : failure;
    }

    @Override
    public void writeHead(Head head, boolean last) throws IOException {
        connection.sendHeaders(this, head, last);
    }

    @Override
    public void write(byte[] part) throws IOException {
        for (int from = 0, to; from < part.length; from = to) {
            synchronized (connection.monitor) {
                connection.monitor.await(() -> failure != null || window() > 0);
                if (failure != null) {
                    throw failure;
                }
                to = (int) Math.min(part.length, from + Math.min(window(), Http2Connection.MAX_FRAME));
                credit -= to - from;
                connection.window -= to - from;
            }
            connection.send(DATA, 0, id, Arrays.copyOfRange(part, from, to));
        }
    }

    private long window() {
        return Math.min(connection.window, connection.initialWindow + credit);
    }

    @Override
    public void end(Head trailers) throws IOException {
        if (trailers.fields().isEmpty()) {
            connection.send(DATA, Http2Connection.END_STREAM, id, new byte[0]);
        } else {
            connection.sendHeaders(this, trailers, true);
        }
    }

    @Override
    public Head readHead() throws IOException {
        connection.monitor.await(() -> !heads.isEmpty() || failure != null);
        if (heads.isEmpty()) {
            throw failure;
        }
        return heads.remove();
    }

    @Override
    public byte[] read() throws IOException {
        connection.monitor.await(() -> !parts.isEmpty() || ended || failure != null);
        if (parts.isEmpty() && !ended) {
            throw failure;
        }
        byte[] part = parts.poll();
        if (part != null) {
            try {
                connection.send(WINDOW_UPDATE, 0, part.length);
                if (!ended && failure == null) {
                    connection.send(WINDOW_UPDATE, id, part.length);
                }
            } catch (SocketException closed) {
                // The rest of the body may already be here.
            }
        }
        return part;
    }

    @Override
    public Head trailers() {
        return trailers;
    }

    @Override
    public void abort(int how) throws IOException {
        if (how >= 0) {
            connection.send(RST_STREAM, id, how);
            return;
        } else if (how == GOAWAY_AND_CLOSE) {
            connection.goAway();
        }
        connection.socket.setSoLinger(how == TCP_RESET, 0);
        connection.socket.close();
    }

    @Override
    public void stopReading() throws IOException {
        abort(NO_ERROR);
    }

    @Override
    public void awaitAbort() throws IOException {
        connection.monitor.await(() -> failure != null);
    }
}
