package io.redtier.runtime.testing;

import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A proxy in front of a Redis server that forwards all requests but drops the connection before some replies. */
public final class ReplyLoss implements AutoCloseable {
    private static final int CHUNK = 1 << 16;

    private final RedisServers.Server server;
    private final String text;
    private final ServerSocket socket;
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger lost = new AtomicInteger();
    private final AtomicLong longest = new AtomicLong();
    private volatile int every = Integer.MAX_VALUE;

    /** @param text what a script call must contain to be one that can lose its reply */
    public ReplyLoss(RedisServers.Server server, String text) {
        this.server = server;
        this.text = text;
        try {
            socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        daemon(this::accept);
    }

    public String address() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    /** From now on every nth reply gets lost. */
    public void loseEvery(int nth) {
        every = nth;
    }

    /** How many were lost. */
    public int lost() {
        return lost.get();
    }

    /** Bytes of the longest reply so far. */
    public long longestReply() {
        return longest.get();
    }

    private void accept() {
        while (!socket.isClosed()) {
            try {
                Socket client = socket.accept();
                new Line(client, new Socket("127.0.0.1", server.port())).start();
            } catch (IOException e) {
                // Closed, or that one connection failed.
            }
        }
    }

    private static void daemon(Runnable task) {
        Thread thread = new Thread(task, "reply-loss");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private final class Line {
        private final Socket client;
        private final Socket redis;
        private final AtomicLong reply = new AtomicLong();
        private volatile boolean losing;

        Line(Socket client, Socket redis) {
            this.client = client;
            this.redis = redis;
        }

        void start() {
            daemon(() -> pump(client, redis, true));
            daemon(() -> pump(redis, client, false));
        }

        private void pump(Socket from, Socket to, boolean requests) {
            byte[] chunk = new byte[CHUNK];
            try (from;
                    to) {
                InputStream in = from.getInputStream();
                OutputStream out = to.getOutputStream();
                for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
                    if (requests) {
                        requested(new String(chunk, 0, read, StandardCharsets.ISO_8859_1));
                    } else if (losing) {
                        lost.incrementAndGet();
                        return;
                    } else {
                        longest.accumulateAndGet(reply.addAndGet(read), Math::max);
                    }
                    out.write(chunk, 0, read);
                }
            } catch (IOException e) {
                // One side has ended, and the other with it.
                return;
            }
        }

        private void requested(String request) {
            reply.set(0);
            if (request.contains("EVAL") && request.contains(text) && calls.incrementAndGet() % every == 0) {
                losing = true;
            }
        }
    }
}
