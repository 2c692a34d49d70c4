package io.redtier.runtime.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * A blocking connection that reads RESP 2 values, lines and raw bytes. Redis client libraries cannot read the bytes of a
 * replication stream. One thread can read while another writes, and any thread can close the connection.
 */
public final class RespConnection implements AutoCloseable {
    /** CLUSTER NODES of 1,000 nodes takes a tenth of this size. */
    public static final int MAX_VALUE_BYTES = 2 << 20;

    private static final int MAX_LINE_BYTES = 4096;
    private static final int MAX_DEPTH = 4;
    /** What an element costs on the heap, besides its text. */
    private static final int ITEM_BYTES = 64;

    private final Socket transport;
    private final InputStream in;
    private final OutputStream out;
    private int remaining;

    /**
     * Wraps a connected socket.
     *
     * @param transport the TCP socket
     * @param in        its input, or that of the TLS socket on top of it
     * @param out       the matching output
     */
    public RespConnection(Socket transport, InputStream in, OutputStream out) {
        this.transport = transport;
        this.in = new BufferedInputStream(in);
        this.out = out;
    }

    /**
     * Connects to a server.
     *
     * @param tls     null without TLS
     * @param timeout for connecting, and for each read
     */
    public static RespConnection open(String host, int port, SSLSocketFactory tls, Duration timeout)
            throws IOException {
        Socket transport = new Socket();
        try {
            transport.setTcpNoDelay(true);
            transport.setSoTimeout((int) timeout.toMillis());
            transport.connect(new InetSocketAddress(host, port), (int) timeout.toMillis());
            Socket socket = transport;
            if (tls != null) {
                SSLSocket secured = (SSLSocket) tls.createSocket(transport, host, port, true);
                secured.startHandshake();
                socket = secured;
            }
            return new RespConnection(transport, socket.getInputStream(), socket.getOutputStream());
        } catch (IOException | RuntimeException e) {
            transport.close();
            throw e instanceof IOException io ? io : new IOException(e.getMessage(), e);
        }
    }

    /** Sets how long each read waits. */
    public void setTimeout(Duration timeout) throws IOException {
        transport.setSoTimeout((int) timeout.toMillis());
    }

    /** Returns the IP address of the other side. */
    public String peer() {
        return transport.getInetAddress().getHostAddress();
    }

    /**
     * Sends a command and returns its reply.
     *
     * @throws ErrorReplyException if the reply is an error
     */
    public Resp call(String... command) throws IOException {
        send(command);
        return read(MAX_VALUE_BYTES);
    }

    /** Sends a command. */
    public void send(String... command) throws IOException {
        StringBuilder text = new StringBuilder("*" + command.length + "\r\n");
        for (String word : command) {
            text.append(bulk(word));
        }
        write(text.toString());
    }

    /** Returns the encoding of a bulk string. */
    public static String bulk(String text) {
        return "$" + text.getBytes(UTF_8).length + "\r\n" + text + "\r\n";
    }

    /** Writes text as it is. */
    public void write(String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        write(bytes, bytes.length);
    }

    /** Writes the start of an array, and blocks while the other side does not read. */
    public synchronized void write(byte[] bytes, int length) throws IOException {
        out.write(bytes, 0, length);
    }

    /** Reads between 1 and {@code length} bytes into the start of an array, and returns their number. */
    public int readBytes(byte[] into, int length) throws IOException {
        int read = in.read(into, 0, length);
        if (read < 0) {
            throw closed();
        }
        return read;
    }

    /** Returns whether every byte that has arrived was read, including those that TLS has not decrypted yet. */
    public boolean isDrained() throws IOException {
        return in.available() == 0 && transport.getInputStream().available() == 0;
    }

    /** Reads exactly {@code length} bytes. */
    public byte[] readFully(int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw closed();
        }
        return bytes;
    }

    /** Reads a line, without its terminator. Redis sends empty lines to keep a replication link alive. */
    public String readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw closed();
            }
            if (line.size() == MAX_LINE_BYTES) {
                throw notResp();
            }
            if (next != '\r') {
                line.write(next);
            }
        }
        return line.toString(UTF_8);
    }

    /** Reads a value of at most {@code maxBytes}. An empty line is returned as an empty value. */
    public Resp read(int maxBytes) throws IOException {
        remaining = maxBytes;
        return readValue(readLine(), 0);
    }

    /** Reads a command of at most {@code maxBytes}, as an array or inline. */
    public List<String> readCommand(int maxBytes) throws IOException {
        remaining = maxBytes;
        String line = readLine();
        List<String> words = line.startsWith("*") ? readValue(line, 0).texts() : List.of(line.split(" "));
        if (words.isEmpty()) {
            throw notResp();
        }
        return words;
    }

    /**
     * Reads the beginning of an array that is too large to hold. The caller reads each element.
     *
     * @throws ErrorReplyException if the reply is an error
     */
    public int readArrayLength(int maxLength) throws IOException {
        String line = readLine();
        if (line.startsWith("-")) {
            throw new ErrorReplyException(line.substring(1));
        }
        if (!line.startsWith("*") || length(line.substring(1)) > maxLength) {
            throw notResp();
        }
        return length(line.substring(1));
    }

    private Resp readValue(String line, int depth) throws IOException {
        spend(line.length() + ITEM_BYTES);
        if (line.isEmpty()) {
            return new Resp("", List.of());
        }
        String rest = line.substring(1);
        return switch (line.charAt(0)) {
            case '+', ':' -> new Resp(rest, List.of());
            case '-' -> throw depth == 0 ? new ErrorReplyException(rest) : notResp();
            case '$' -> readString(length(rest));
            case '*' -> readArray(length(rest), depth);
            default -> throw notResp();
        };
    }

    private Resp readString(int length) throws IOException {
        if (length < 0) {
            return new Resp("", List.of());
        }
        spend(length);
        return new Resp(new String(readFully(length + 2), 0, length, UTF_8), List.of());
    }

    private Resp readArray(int length, int depth) throws IOException {
        if (depth == MAX_DEPTH) {
            throw notResp();
        }
        List<Resp> items = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            items.add(readValue(readLine(), depth + 1));
        }
        return new Resp("", List.copyOf(items));
    }

    private void spend(int bytes) throws IOException {
        if (bytes > remaining) {
            throw new ProtocolException("the message is too large");
        }
        remaining -= bytes;
    }

    private static int length(String text) throws IOException {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw notResp();
        }
    }

    private static IOException notResp() {
        return new ProtocolException("not the Redis protocol");
    }

    private static IOException closed() {
        return new EOFException("connection closed");
    }

    /** Closes the TCP socket. Closing the TLS socket instead would wait for a blocked write. */
    @Override
    public void close() {
        try {
            transport.close();
        } catch (IOException e) {
            // The socket is unusable either way.
        }
    }
}
