package io.redtier.sidecar;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Writes HTTP/2 frames as a test dictates, such as those that are in transit when the server sends a GOAWAY. */
public final class RawHttp2Client implements AutoCloseable {
    private static final int END_STREAM = 1;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;
    private static final byte[] CANCEL = {0, 0, 0, 8};

    /** The last stream that each GOAWAY names. */
    public final List<Integer> goAways = new CopyOnWriteArrayList<>();

    public final CompletableFuture<Void> closed = new CompletableFuture<>();
    public final Set<Integer> answered = ConcurrentHashMap.newKeySet();

    private final Socket socket;
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();
    private int lastStream = -1;

    public RawHttp2Client(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        unsent.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
        frame(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]);
        frame(Http2FrameTypes.SETTINGS, ACK, 0, new byte[0]);
        new Thread(this::read).start();
    }

    /** Starts a POST whose body is still to come, and returns its stream. */
    public int start() {
        lastStream += 2;
        // HPACK: the static entries for POST, http and /, and a literal authority.
        byte[] headers = {(byte) 0x83, (byte) 0x86, (byte) 0x84, 1, 3, 'a', 'p', 'p'};
        frame(Http2FrameTypes.HEADERS, END_HEADERS, lastStream, headers);
        return lastStream;
    }

    public int finish(int stream) {
        frame(Http2FrameTypes.DATA, END_STREAM, stream, new byte[] {'x'});
        return stream;
    }

    public void enlargeWindow(int stream) {
        frame(Http2FrameTypes.WINDOW_UPDATE, 0, stream, new byte[] {0, 1, 0, 0});
    }

    /** Starts requests, and cancels each. */
    public void abandon(int requests) {
        for (int i = 0; i < requests; i++) {
            cancel(start());
        }
    }

    public void cancel(int stream) {
        frame(Http2FrameTypes.RST_STREAM, 0, stream, CANCEL);
    }

    public boolean mustLeave() {
        return !goAways.isEmpty();
    }

    public void flush() throws IOException {
        unsent.writeTo(socket.getOutputStream());
        unsent.reset();
    }

    private void frame(byte type, int flags, int stream, byte[] payload) {
        unsent.writeBytes(ByteBuffer.allocate(9 + payload.length)
                .putInt(payload.length << 8 | Byte.toUnsignedInt(type))
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array());
    }

    private void read() {
        try {
            DataInputStream input = new DataInputStream(socket.getInputStream());
            while (true) {
                int lengthAndType = input.readInt();
                input.readByte();
                int stream = input.readInt();
                ByteBuffer payload = ByteBuffer.wrap(input.readNBytes(lengthAndType >>> 8));
                if ((byte) lengthAndType == Http2FrameTypes.GO_AWAY) {
                    goAways.add(payload.getInt());
                } else if ((byte) lengthAndType == Http2FrameTypes.HEADERS) {
                    answered.add(stream);
                }
            }
        } catch (IOException e) {
            closed.complete(null);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
