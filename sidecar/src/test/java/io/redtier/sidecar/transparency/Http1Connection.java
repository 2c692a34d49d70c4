package io.redtier.sidecar.transparency;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Reads and writes HTTP/1.0 and HTTP/1.1 byte for byte, for a client or an app. The head of a message selects its framing. */
final class Http1Connection implements Wire {
    private static final long UNTIL_CLOSE = Long.MAX_VALUE;

    private final Socket socket;
    private final InputStream input;
    private String method = "";
    private boolean reusable = true;
    private boolean writesChunks;
    private boolean writesUntilClose;
    private boolean readsChunks;
    private long unread;
    private Head trailers = Head.EMPTY;

    Http1Connection(Socket socket, BufferedInputStream input) throws IOException {
        this.socket = socket;
        this.input = input;
        socket.setSoTimeout(TIMEOUT_MILLIS);
    }

    boolean isReusable() {
        return reusable && !socket.isClosed();
    }

    @Override
    public void writeHead(Head head, boolean last) throws IOException {
        String version = head.has(":version") ? head.get(":version") : "HTTP/1.1";
        long length = lengthOf(head);
        writesChunks = length != 0 && head.has("transfer-encoding");
        writesUntilClose = length == UNTIL_CLOSE && !writesChunks;
        send((head.has(":method")
                        ? method + " " + head.get(":path") + " " + version
                        : version + " " + head.get(":status") + " " + head.get(":reason"))
                + "\r\n" + head.lines());
        if (last) {
            end(Head.EMPTY);
        }
    }

    /** Returns the length of the body, and records what the head says about the connection. */
    private long lengthOf(Head head) {
        String status = head.get(":status");
        String options = head.get("connection").toLowerCase(Locale.ROOT);
        method = head.has(":method") ? head.get(":method") : method;
        reusable &= !options.contains("close")
                && (options.contains("keep-alive") || !head.get(":version").equals("HTTP/1.0"));
        if (head.isInterim() || status.matches("[23]04") || head.has(":status") && method.equals("HEAD")) {
            return 0;
        } else if (status.equals("101")) {
            // Both directions are now a tunnel.
            reusable = false;
            writesUntilClose = true;
            unread = UNTIL_CLOSE;
            return UNTIL_CLOSE;
        } else if (head.has("transfer-encoding")) {
            return UNTIL_CLOSE;
        } else if (head.has("content-length")) {
            return Long.parseLong(head.get("content-length"));
        }
        reusable &= status.isEmpty();
        return status.isEmpty() ? 0 : UNTIL_CLOSE;
    }

    @Override
    public void write(byte[] part) throws IOException {
        if (!writesChunks) {
            socket.getOutputStream().write(part);
        } else if (part.length > 0) {
            send(Integer.toHexString(part.length) + "\r\n" + new String(part, ISO_8859_1) + "\r\n");
        }
    }

    @Override
    public void end(Head trailers) throws IOException {
        if (writesChunks) {
            send("0\r\n" + trailers.lines());
        } else if (writesUntilClose) {
            socket.shutdownOutput();
        }
    }

    private void send(String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
    }

    @Override
    public Head readHead() throws IOException {
        String[] first = (readLine() + " ").split(" ", 3);
        Head head = first[0].startsWith("HTTP/")
                ? Head.EMPTY
                        .with(":version", first[0])
                        .with(":status", first[1])
                        .with(":reason", first[2].trim())
                : Head.EMPTY.with(":method", first[0]).with(":path", first[1]).with(":version", first[2].trim());
        head = head.with(readFields());
        unread = lengthOf(head);
        readsChunks = unread != 0 && head.has("transfer-encoding");
        unread = readsChunks ? 0 : unread;
        trailers = Head.EMPTY;
        return head;
    }

    private Head readFields() throws IOException {
        List<Head.Field> fields = new ArrayList<>();
        for (String line = readLine(); !line.isEmpty(); line = readLine()) {
            String[] field = line.split(":", 2);
            fields.add(new Head.Field(field[0].equalsIgnoreCase("host") ? ":authority" : field[0], field[1].trim()));
        }
        return new Head(fields);
    }

    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = input.read(); next != '\n'; next = input.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.substring(0, line.length() - 1);
    }

    @Override
    public byte[] read() throws IOException {
        if (readsChunks && unread == 0) {
            String size = readLine();
            unread = Long.parseLong(size.isEmpty() ? readLine() : size, 16);
            if (unread == 0) {
                readsChunks = false;
                trailers = readFields();
            }
        }
        if (unread == 0) {
            return null;
        }
        byte[] bytes = new byte[(int) Math.min(unread, 16_384)];
        int count = input.read(bytes);
        if (unread != UNTIL_CLOSE) {
            if (count < 0) {
                throw new EOFException();
            }
            unread -= count;
        }
        return count < 0 ? null : Arrays.copyOf(bytes, count);
    }

    @Override
    public Head trailers() {
        return trailers;
    }

    @Override
    public void abort(int how) throws IOException {
        if (how == TCP_RESET) {
            socket.setSoLinger(true, 0);
        }
        socket.close();
    }

    @Override
    public void stopReading() throws IOException {
        reusable = false;
        if (!socket.isOutputShutdown()) {
            socket.shutdownOutput();
        }
        awaitAbort();
    }

    @Override
    public void awaitAbort() throws IOException {
        try (socket) {
            input.transferTo(OutputStream.nullOutputStream());
        } catch (SocketException reset) {
            // A peer that leaves with unread data resets the connection.
        }
    }
}
