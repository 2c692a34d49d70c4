package io.redtier.benchmarks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * A TCP proxy on loopback that delays requests, and forwards replies immediately. Any number of requests can be in flight. One
 * thread reads all connections, and another sends the requests that are due, because a selector's timeout is too coarse. The
 * arguments are the proxy's port, the server's port, and the delay in microseconds.
 */
public final class DelayingProxy {
    private static final long FULL_SOCKET_PAUSE_NANOS = 50_000;

    private final BlockingQueue<Delayed> requests = new LinkedBlockingQueue<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 18);
    private final long delayNanos;

    private record Route(SocketChannel target, boolean delayed) {}

    /** Bytes to send at a time of {@link System#nanoTime}; null closes the target. */
    private record Delayed(long due, SocketChannel target, ByteBuffer bytes) {}

    private DelayingProxy(long delayNanos) {
        this.delayNanos = delayNanos;
    }

    public static void main(String[] arguments) throws IOException {
        new DelayingProxy(1000 * Long.parseLong(arguments[2])).serve(address(arguments[0]), address(arguments[1]));
    }

    private static InetSocketAddress address(String port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port));
    }

    private void serve(InetSocketAddress own, InetSocketAddress server) throws IOException {
        Thread sender = new Thread(this::sendWhenDue, "sender");
        sender.setDaemon(true);
        sender.start();
        try (Selector selector = Selector.open();
                ServerSocketChannel listener = ServerSocketChannel.open()) {
            listener.bind(own, 1024).configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
            while (true) {
                selector.select();
                for (SelectionKey key : selector.selectedKeys()) {
                    if (key.attachment() instanceof Route route) {
                        forward((SocketChannel) key.channel(), route);
                    } else {
                        SocketChannel client = listener.accept();
                        SocketChannel upstream = SocketChannel.open(server);
                        register(selector, client, new Route(upstream, true));
                        register(selector, upstream, new Route(client, false));
                    }
                }
                selector.selectedKeys().clear();
            }
        }
    }

    private static void register(Selector selector, SocketChannel source, Route route) throws IOException {
        source.setOption(StandardSocketOptions.TCP_NODELAY, true)
                .configureBlocking(false)
                .register(selector, SelectionKey.OP_READ, route);
    }

    private void forward(SocketChannel source, Route route) throws IOException {
        int length;
        try {
            length = source.read(buffer.clear());
        } catch (IOException reset) {
            length = -1;
        }
        long due = System.nanoTime() + delayNanos;
        if (length < 0) {
            source.close();
            requests.add(new Delayed(due, route.target(), null));
        } else if (route.delayed()) {
            requests.add(new Delayed(
                    due,
                    route.target(),
                    ByteBuffer.allocate(length).put(buffer.flip()).flip()));
        } else {
            send(route.target(), buffer.flip());
        }
    }

    private void sendWhenDue() {
        try {
            while (true) {
                Delayed next = requests.take();
                while (next.due() - System.nanoTime() > 0) {
                    LockSupport.parkNanos(next.due() - System.nanoTime());
                }
                send(next.target(), next.bytes());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A full socket delays all connections, so the proxy suits only clients that keep reading. */
    private static void send(SocketChannel target, ByteBuffer bytes) {
        try {
            if (bytes == null) {
                target.close();
                return;
            }
            while (bytes.hasRemaining()) {
                if (target.write(bytes) == 0) {
                    LockSupport.parkNanos(FULL_SOCKET_PAUSE_NANOS);
                }
            }
        } catch (IOException closed) {
            // The reading thread closes both sides.
        }
    }
}
