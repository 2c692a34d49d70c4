package io.redtier.sidecar.transparency;

import static io.netty.handler.codec.http2.Http2FrameTypes.CONTINUATION;
import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.GO_AWAY;
import static io.netty.handler.codec.http2.Http2FrameTypes.HEADERS;
import static io.netty.handler.codec.http2.Http2FrameTypes.PING;
import static io.netty.handler.codec.http2.Http2FrameTypes.RST_STREAM;
import static io.netty.handler.codec.http2.Http2FrameTypes.SETTINGS;
import static io.netty.handler.codec.http2.Http2FrameTypes.WINDOW_UPDATE;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Reads and writes the frames of HTTP/2, for a client or an app. Only the windows of the streams limit the peer. */
final class Http2Connection {
    static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);
    static final int END_STREAM = 1;
    static final int MAX_FRAME = 16_384;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;
    private static final int PRIORITY = 32;
    private static final int INITIAL_WINDOW_SIZE = 4;

    final Socket socket;
    final Map<Integer, Http2Stream> streams = new ConcurrentHashMap<>();

    /** Notifies the streams of all that the peer sends, and guards the windows. */
    final Monitor monitor = new Monitor();

    long window = 65_535;
    long initialWindow = 65_535;

    private final Hpack hpack = new Hpack();
    private volatile int lastStream = -1;
    private volatile boolean goingAway;

    Http2Connection(Socket socket) throws IOException {
        this.socket = socket;
        send(SETTINGS, 0, 0, new byte[0]);
        send(WINDOW_UPDATE, 0, 1 << 30);
    }

    boolean isReusable() {
        return !goingAway && !socket.isClosed();
    }

    /** Sends GOAWAY, and ignores the streams after this one. */
    void goAway(int lastProcessed) throws IOException {
        goingAway = true;
        send(GO_AWAY, 0, Math.max(0, lastProcessed), Wire.NO_ERROR);
    }

    void goAway() throws IOException {
        if (!goingAway) {
            goAway(lastStream);
        }
    }

    synchronized void sendHeaders(Http2Stream stream, Head head, boolean last) throws IOException {
        if (stream.id == 0) {
            stream.id = lastStream + 2;
            lastStream = stream.id;
            streams.put(stream.id, stream);
        }
        byte[] block = hpack.encode(head);
        for (int from = 0; from < block.length; from += MAX_FRAME) {
            int to = Math.min(block.length, from + MAX_FRAME);
            int flags = (from == 0 && last ? END_STREAM : 0) | (to == block.length ? END_HEADERS : 0);
            send(from == 0 ? HEADERS : CONTINUATION, flags, stream.id, Arrays.copyOfRange(block, from, to));
        }
    }

    void send(byte type, int stream, int... payload) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(4 * payload.length);
        bytes.asIntBuffer().put(payload);
        send(type, 0, stream, bytes.array());
    }

    synchronized void send(byte type, int flags, int stream, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(9 + payload.length).putInt(payload.length << 8 | type);
        socket.getOutputStream()
                .write(frame.put((byte) flags).putInt(stream).put(payload).array());
    }

    /** Reads until the connection closes, and passes each stream that the peer opens to the listener. */
    void read(InputStream bytes, Consumer<Http2Stream> listener) {
        DataInputStream input = new DataInputStream(bytes);
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        boolean last = false;
        try (socket) {
            while (true) {
                int lengthAndType = input.readInt();
                byte type = (byte) lengthAndType;
                int flags = input.readByte();
                int id = input.readInt();
                byte[] payload = new byte[lengthAndType >>> 8];
                input.readFully(payload);
                if (type == HEADERS || type == CONTINUATION) {
                    int skipped = (flags & PRIORITY) == 0 ? 0 : 5;
                    block.write(payload, skipped, payload.length - skipped);
                    last = type == HEADERS ? (flags & END_STREAM) != 0 : last;
                    if ((flags & END_HEADERS) != 0) {
                        onHeaders(id, hpack.decode(block.toByteArray()), last, listener);
                        block.reset();
                    }
                } else {
                    monitor.update(() -> onFrame(type, flags, id, payload));
                    if ((type == SETTINGS || type == PING) && flags != ACK) {
                        send(type, ACK, 0, type == PING ? payload : new byte[0]);
                    }
                }
            }
        } catch (IOException e) {
            monitor.update(() -> streams.values().forEach(stream -> stream.fail(e)));
        }
    }

    private void onHeaders(int id, Head head, boolean last, Consumer<Http2Stream> listener) {
        boolean opens = head.has(":method") && !goingAway;
        if (opens) {
            lastStream = id;
            streams.put(id, new Http2Stream(this, id));
        }
        Http2Stream stream = streams.get(id);
        if (stream != null) {
            monitor.update(() -> stream.onHeaders(head, last));
            if (opens) {
                listener.accept(stream);
            }
        }
    }

    private void onFrame(byte type, int flags, int id, byte[] bytes) {
        ByteBuffer payload = ByteBuffer.wrap(bytes);
        Http2Stream stream = streams.getOrDefault(id, new Http2Stream(this, id));
        switch (type) {
            case DATA -> stream.onData(bytes, (flags & END_STREAM) != 0);
            case RST_STREAM -> stream.fail(new Wire.ResetException(payload.getInt()));
            case GO_AWAY -> goingAway = true;
            case WINDOW_UPDATE -> {
                window += id == 0 ? payload.getInt(0) : 0;
                stream.credit += payload.getInt(0);
            }
            case SETTINGS -> {
                for (int at = 0; at < payload.limit(); at += 6) {
                    initialWindow =
                            payload.getShort(at) == INITIAL_WINDOW_SIZE ? payload.getInt(at + 2) : initialWindow;
                }
            }
            default -> {}
        }
    }
}
