package io.redtier.operator.rediscluster.redis;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/** An address that leads to a sentinel and keeps back what it answers to SENTINEL FAILOVER. */
public final class MuteSentinel implements AutoCloseable {

    private static final int PORT = 26379;

    private final String sentinel;
    private final Runnable onFailover;
    private final ServerSocket server;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    public MuteSentinel(String ip, String sentinel) throws IOException {
        this(ip, sentinel, () -> {});
    }

    /** @param onFailover what happens before the sentinel gets the order */
    public MuteSentinel(String ip, String sentinel, Runnable onFailover) throws IOException {
        this.onFailover = onFailover;
        this.sentinel = sentinel;
        this.server = new ServerSocket(PORT, 50, InetAddress.getByName(ip));
        Future<?> unused = threads.submit(this::accept);
    }

    private Void accept() throws IOException {
        while (true) {
            Socket client = server.accept();
            Socket target = new Socket(sentinel, PORT);
            AtomicBoolean mute = new AtomicBoolean();
            Future<?> unused = threads.submit(() -> pump(client, target, mute, true));
            Future<?> unusedToo = threads.submit(() -> pump(target, client, mute, false));
        }
    }

    private Void pump(Socket from, Socket to, AtomicBoolean mute, boolean asks) throws IOException {
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] bytes = new byte[1 << 16];
            for (int count = in.read(bytes); count > 0; count = in.read(bytes)) {
                if (asks && new String(bytes, 0, count, StandardCharsets.ISO_8859_1).contains("FAILOVER")) {
                    mute.set(true);
                    onFailover.run();
                }
                if (asks || !mute.get()) {
                    out.write(bytes, 0, count);
                }
            }
        }
        return null;
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
