package io.redtier.kubectl.gateway;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The response to one request. The JDK's HTTP client cannot choose its source address or send these headers. */
record Exchange(int status, Map<String, String> headers, String body) {

    private static final int TIMEOUT_MILLIS = 60_000;

    /**
     * Sends an HTTP/1.0 request, so that the response is not chunked.
     *
     * @param from a loopback address
     * @param request the method and the path
     */
    static Exchange send(String from, InetSocketAddress to, String request, List<String> headers, int bodyBytes) {
        try (Socket socket = new Socket(to.getAddress(), to.getPort(), InetAddress.getByName(from), 0)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            String head = request + " HTTP/1.0\r\n" + String.join("\r\n", headers) + "\r\nContent-Length: " + bodyBytes
                    + "\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
            socket.getOutputStream().write(new byte[bodyBytes]);
            return parse(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Exchange parse(String response) {
        String[] parts = response.split("\r\n\r\n", 2);
        List<String> lines = parts[0].lines().toList();
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line : lines.subList(1, lines.size())) {
            String[] header = line.split(":", 2);
            headers.merge(header[0], header[1].strip(), (first, second) -> first + ", " + second);
        }
        return new Exchange(Integer.parseInt(lines.get(0).split(" ", 3)[1]), headers, parts[1]);
    }
}
