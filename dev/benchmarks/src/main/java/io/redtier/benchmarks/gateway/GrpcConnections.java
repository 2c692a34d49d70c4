package io.redtier.benchmarks.gateway;

import io.redtier.benchmarks.Load.Operation;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/**
 * Calls {@code ShouldRateLimit} with prepared HTTP/2 frames, one call at a time on each connection. A gRPC library would use more
 * CPU time than the service that it measures. Thread-safe.
 */
final class GrpcConnections implements Operation, AutoCloseable {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int GOAWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_STREAM = 1;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;
    private static final int FRAME_HEADER = 9;
    private static final int GRPC_PREFIX = 5;

    /** The window of a connection: enough for ten million responses. */
    private static final int WINDOW = 2_000_000_000;

    private static final byte[] CALL = join(
            header(":method", "POST"),
            header(":scheme", "http"),
            header(":authority", "bench"),
            header(":path", "/envoy.service.ratelimit.v3.RateLimitService/ShouldRateLimit"),
            header("content-type", "application/grpc"),
            header("te", "trailers"));

    private static final List<byte[]> REQUESTS =
            IntStream.range(0, 100).mapToObj(GrpcConnections::request).toList();

    private final int port;
    private final ConcurrentLinkedQueue<Connection> idle = new ConcurrentLinkedQueue<>();

    GrpcConnections(int port) {
        this.port = port;
    }

    @Override
    public void run(int random) throws IOException {
        Connection polled = idle.poll();
        Connection connection = polled == null ? new Connection(port) : polled;
        boolean allowed = connection.call(REQUESTS.get(random % REQUESTS.size()));
        idle.add(connection);
        if (!allowed) {
            throw new IOException("port " + port + " did not answer ShouldRateLimit with OK");
        }
    }

    @Override
    public void close() throws IOException {
        for (Connection connection : idle) {
            connection.socket.close();
        }
    }

    private static final class Connection {
        private final Socket socket;
        private final DataInputStream in;
        private int stream = -1;

        Connection(int port) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setTcpNoDelay(true);
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            write(
                    "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
                    frame(SETTINGS, 0, 0, new byte[0]),
                    frame(
                            WINDOW_UPDATE,
                            0,
                            0,
                            ByteBuffer.allocate(4).putInt(WINDOW).array()));
        }

        boolean call(byte[] request) throws IOException {
            stream += 2;
            write(frame(HEADERS, END_HEADERS, stream, CALL), frame(DATA, END_STREAM, stream, request));
            boolean allowed = false;
            while (true) {
                int lengthAndType = in.readInt();
                int type = lengthAndType & 0xff;
                int flags = in.readUnsignedByte();
                in.skipNBytes(Integer.BYTES);
                byte[] payload = in.readNBytes(lengthAndType >>> 8);
                if (type == RST_STREAM || type == GOAWAY) {
                    throw new IOException("the service has reset a call or closed the connection");
                } else if (type == SETTINGS && (flags & ACK) == 0) {
                    write(frame(SETTINGS, ACK, 0, new byte[0]));
                } else if (type == DATA && payload.length > GRPC_PREFIX + 1) {
                    // The message begins with field 1, overall_code, in which 1 is OK.
                    allowed = payload[GRPC_PREFIX] == 0x08 && payload[GRPC_PREFIX + 1] == 1;
                } else if (type == HEADERS && (flags & END_STREAM) != 0) {
                    return allowed;
                }
            }
        }

        private void write(byte[]... parts) throws IOException {
            socket.getOutputStream().write(join(parts));
        }
    }

    private static byte[] frame(int type, int flags, int stream, byte[] payload) {
        return ByteBuffer.allocate(FRAME_HEADER + payload.length)
                .putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }

    /** Returns an HPACK literal without indexing. */
    private static byte[] header(String name, String value) {
        return join(new byte[] {0}, withLength(ascii(name)), withLength(ascii(value)));
    }

    /** Returns a gRPC message with the descriptors that the wiring for Contour sends. */
    private static byte[] request(int user) {
        byte[] message = join(
                field(1, ascii("redtier")),
                field(
                        2,
                        join(
                                entry("remote_address", "192.0.2.1"),
                                entry("host", "bench"),
                                entry("method", "GET"),
                                entry("path", "/redtier/1"))),
                field(2, entry("header.x-user-id", "user-" + user)));
        return ByteBuffer.allocate(GRPC_PREFIX + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message)
                .array();
    }

    private static byte[] entry(String key, String value) {
        return field(1, join(field(1, ascii(key)), field(2, ascii(value))));
    }

    /** Returns a length-delimited protobuf field. */
    private static byte[] field(int number, byte[] content) {
        return join(new byte[] {(byte) (number << 3 | 2)}, withLength(content));
    }

    /** Both HPACK and protobuf write a length below 127 as one byte. */
    private static byte[] withLength(byte[] content) {
        return join(new byte[] {(byte) content.length}, content);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream(256);
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }
}
