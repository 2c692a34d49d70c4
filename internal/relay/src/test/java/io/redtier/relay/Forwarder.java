package io.redtier.relay;

import io.redtier.testredis.RedisNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Stands in for a Kubernetes Service: new connections go to the current backend, and open connections stay as they are. */
final class Forwarder implements AutoCloseable {
    private final String host = RedisNode.loopbackAddress();
    private final ServerSocket listener;
    private volatile RedisNode backend;

    Forwarder(RedisNode first) throws IOException {
        backend = first;
        listener = new ServerSocket(RedisNode.PORT, 50, InetAddress.getByName(host));
        new Thread(this::accept).start();
    }

    String address() {
        return host + ":" + RedisNode.PORT;
    }

    void leadTo(RedisNode next) {
        backend = next;
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(backend.host, RedisNode.PORT);
                new Thread(() -> copy(client, server)).start();
                new Thread(() -> copy(server, client)).start();
            }
        } catch (IOException e) {
            // The test has ended.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // The other direction has closed both sockets.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
