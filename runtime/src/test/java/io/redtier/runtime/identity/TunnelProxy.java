package io.redtier.runtime.identity;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** An HTTP proxy that connects every tunnel to one loopback port. */
final class TunnelProxy implements Closeable {
    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final int target;
    private final String credentials;

    private interface Work {
        void run() throws IOException;
    }

    /** @param credentials {@code user:password}; null if none are required */
    TunnelProxy(int target, String credentials) throws IOException {
        this.target = target;
        this.credentials = credentials;
        start(server, () -> {
            while (true) {
                Socket client = server.accept();
                start(client, () -> serve(client));
            }
        });
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    private void serve(Socket client) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = client.getInputStream().read();
            if (next < 0) {
                return;
            }
            head.append((char) next);
        }
        if (credentials != null
                && head.indexOf("Basic "
                                + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8)))
                        < 0) {
            respond(
                    client,
                    "407 Denied\r\nProxy-Authenticate: Basic realm=\"proxy\"\r\nConnection: close\r\nContent-Length: 0");
            return;
        }
        try (Socket origin = new Socket(InetAddress.getLoopbackAddress(), target)) {
            respond(client, "200 OK");
            start(client, () -> origin.getInputStream().transferTo(client.getOutputStream()));
            client.getInputStream().transferTo(origin.getOutputStream());
        }
    }

    private static void respond(Socket client, String head) throws IOException {
        client.getOutputStream().write(("HTTP/1.1 " + head + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
    }

    private static void start(Closeable closedAfterwards, Work work) {
        Thread thread = new Thread(() -> {
            try (closedAfterwards) {
                work.run();
            } catch (IOException e) {
                // The other side has closed the connection, or the test is over.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
