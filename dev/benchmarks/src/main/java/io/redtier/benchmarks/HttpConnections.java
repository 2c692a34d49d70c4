package io.redtier.benchmarks;

import io.redtier.benchmarks.Load.Operation;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Requests over connections that are kept, at the least cost for who measures. Thread-safe. */
public final class HttpConnections implements Operation, AutoCloseable {
    private static final String LENGTH = "content-length:";
    private static final String CHUNKED = "transfer-encoding: chunked";
    private static final String LAST = "connection: close";
    private static final int OK = 200;

    private final int port;
    private final String path;
    private final int paths;
    private final ConcurrentLinkedQueue<Connection> idle = new ConcurrentLinkedQueue<>();
    private String host = "bench";

    /**
     * @param path  start of the paths
     * @param paths how many there are
     */
    public HttpConnections(int port, String path, int paths) {
        this.port = port;
        this.path = path;
        this.paths = paths;
    }

    /** Sets the header {@code Host}, before the first request. */
    public HttpConnections withHost(String name) {
        host = name;
        return this;
    }

    private record Connection(Socket socket, InputStream in) {}

    /** Takes no lock for each byte, which would make the client's cost depend on the length of the headers. */
    @SuppressWarnings("InputStreamSlowMultibyteRead") // BufferedInputStream implements it.
    private static final class Responses extends BufferedInputStream {
        Responses(InputStream in) {
            super(in, 8192);
        }

        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized")
        public int read() throws IOException {
            return pos < count ? buf[pos++] & 0xff : super.read();
        }
    }

    @Override
    public void run(int random) throws IOException {
        get(path + random % paths, "user-" + random % 100);
    }

    /** Fails if the answer is not 200. */
    public void get(String target, String user) throws IOException {
        getWithHeaders(target, userHeader(user));
    }

    /** Fails if the answer is not 200. Each line of {@code headers} ends with CRLF. */
    public void getWithHeaders(String target, String headers) throws IOException {
        int status = send(target, headers);
        if (status != OK) {
            throw new IOException("port " + port + " answered " + status + " to GET " + target);
        }
    }

    /** The status of the answer, which is read to its end. */
    public int status(String target, String user) throws IOException {
        return send(target, userHeader(user));
    }

    private static String userHeader(String user) {
        return "X-User-Id: " + user + "\r\n";
    }

    private int send(String target, String headers) throws IOException {
        Connection connection = idle.poll();
        if (connection == null) {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setTcpNoDelay(true);
            connection = new Connection(socket, new Responses(socket.getInputStream()));
        }
        boolean kept = false;
        try {
            connection
                    .socket()
                    .getOutputStream()
                    .write(("GET " + target + " HTTP/1.1\r\nHost: " + host + "\r\n" + headers + "\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            String first = line(connection.in());
            kept = skipRest(connection.in());
            return Integer.parseInt(first.substring("HTTP/1.1 ".length(), "HTTP/1.1 200".length()));
        } finally {
            if (kept) {
                idle.add(connection);
            } else {
                connection.socket().close();
            }
        }
    }

    /** {@return whether the connection can be used again} */
    private static boolean skipRest(InputStream in) throws IOException {
        int length = 0;
        boolean chunked = false;
        boolean kept = true;
        for (String header = line(in); !header.isEmpty(); header = line(in)) {
            if (header.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
                length = Integer.parseInt(header.substring(LENGTH.length()).strip());
            } else if (header.equalsIgnoreCase(CHUNKED)) {
                chunked = true;
            } else if (header.equalsIgnoreCase(LAST)) {
                kept = false;
            }
        }
        if (chunked) {
            skipChunks(in);
        } else {
            in.skipNBytes(length);
        }
        return kept;
    }

    private static void skipChunks(InputStream in) throws IOException {
        int length;
        do {
            length = Integer.parseInt(line(in), 16);
            in.skipNBytes(length);
            line(in);
        } while (length > 0);
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder(64);
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new IOException("the connection was closed");
            }
            if (c != '\r') {
                line.append((char) c);
            }
        }
        return line.toString();
    }

    @Override
    public void close() throws IOException {
        for (Connection connection : idle) {
            connection.socket().close();
        }
    }
}
