package io.redtier.relay;

import io.redtier.relay.shard.Settings;
import io.redtier.relay.shard.ShardRelay;
import io.redtier.runtime.protocol.RespConnection;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The port of one shard. Serves each connection on a dedicated thread. Must be closed; thread-safe. */
final class Listener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    private static final int IDLE_MILLIS = 60_000;
    /** The oldest unauthenticated connection makes room for a new one, so idle connections cannot lock nodes out. */
    private static final int MAX_UNAUTHENTICATED = 32;

    private static final int TLS_HANDSHAKE = 0x16;

    private final Relay relay;
    private final ServerSocket server;
    private final ShardRelay shard;
    private final ServerCertificate certificate = new ServerCertificate();
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final Queue<Socket> unauthenticated = new ConcurrentLinkedQueue<>();
    private final Thread acceptor;

    Listener(Relay relay, String host, Settings settings) throws IOException {
        this.relay = relay;
        server = new ServerSocket();
        try {
            server.setReuseAddress(true);
            server.bind(new InetSocketAddress(host, settings.shard().port()));
        } catch (IOException e) {
            server.close();
            throw e;
        }
        shard = new ShardRelay(settings);
        acceptor = new Thread(
                new AcceptLoop(server, this::startSession),
                "port-" + settings.shard().port());
        acceptor.start();
    }

    ShardRelay shard() {
        return shard;
    }

    private void startSession(Socket socket) {
        open.add(socket);
        unauthenticated.add(socket);
        if (unauthenticated.size() > MAX_UNAUTHENTICATED) {
            close(unauthenticated.poll());
        }
        Thread thread = new Thread(() -> serve(socket), "session-" + server.getLocalPort());
        thread.setDaemon(true);
        thread.start();
    }

    private void serve(Socket socket) {
        try (socket) {
            socket.setSoTimeout(IDLE_MILLIS);
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            int first = socket.getInputStream().read();
            if (first >= 0) {
                new Session(connection(socket, first), relay, shard, () -> unauthenticated.remove(socket)).run();
            }
        } catch (IOException e) {
            LOG.debug("A connection has ended", e);
        } finally {
            open.remove(socket);
            unauthenticated.remove(socket);
        }
    }

    /** Accepts connections with and without TLS, because the nodes of a RedisCluster switch one after the other. */
    private RespConnection connection(Socket socket, int first) throws IOException {
        String directory = relay.config().target().certificateDirectory();
        if (first == TLS_HANDSHAKE && directory != null) {
            Socket secured = certificate
                    .sockets(Path.of(directory))
                    .createSocket(socket, new ByteArrayInputStream(new byte[] {TLS_HANDSHAKE}), true);
            return new RespConnection(socket, secured.getInputStream(), secured.getOutputStream());
        }
        PushbackInputStream in = new PushbackInputStream(socket.getInputStream());
        in.unread(first);
        return new RespConnection(socket, in, socket.getOutputStream());
    }

    private static void close(Closeable socket) {
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException e) {
            LOG.debug("Cannot close a socket", e);
        }
    }

    /** Closes all connections, and returns when the port is free. */
    @Override
    public void close() {
        close(server);
        try {
            acceptor.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        shard.close();
        open.forEach(Listener::close);
    }
}
