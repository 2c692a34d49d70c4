package io.redtier.runtime.redis.loop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** An event loop with real sockets and without TLS, which does only the steps that a test asks for. */
final class ManualEventLoop implements EventLoop {
    private final List<Task> tasks = new ArrayList<>();
    private final Map<SocketChannel, Receiver> sockets = new LinkedHashMap<>();

    private record Task(Runnable work, long due) {}

    /** Runs the tasks that are due now, but not those that they add. */
    void runTasks() {
        long now = System.nanoTime();
        List<Task> due = tasks.stream().filter(task -> task.due - now <= 0).toList();
        tasks.removeAll(due);
        due.forEach(task -> task.work.run());
    }

    void poll() throws IOException {
        for (Map.Entry<SocketChannel, Receiver> socket : Map.copyOf(sockets).entrySet()) {
            ByteBuffer bytes = ByteBuffer.allocate(1 << 16);
            if (socket.getKey().read(bytes) > 0) {
                socket.getValue().received(bytes.flip());
            }
        }
    }

    int openSockets() {
        return sockets.size();
    }

    @Override
    public void execute(Runnable task) {
        schedule(task, 0);
    }

    @Override
    public void schedule(Runnable task, long nanos) {
        tasks.add(new Task(task, System.nanoTime() + nanos));
    }

    @Override
    public <T> void offload(Callable<T> work, BiConsumer<T, Throwable> then) {
        try {
            T result = work.call();
            execute(() -> then.accept(result, null));
        } catch (Exception e) {
            execute(() -> then.accept(null, e));
        }
    }

    @Override
    public Socket connect(InetSocketAddress address, @Nullable SSLEngine tls, Receiver receiver) {
        SocketChannel channel = unchecked(() -> SocketChannel.open(address));
        unchecked(() -> channel.configureBlocking(false));
        sockets.put(channel, receiver);
        execute(receiver::connected);
        return new Socket() {
            @Override
            public void write(ByteBuffer bytes) {
                while (bytes.hasRemaining()) {
                    unchecked(() -> channel.write(bytes));
                }
            }

            @Override
            public void close() {
                unchecked(() -> {
                    channel.close();
                    return sockets.remove(channel);
                });
            }
        };
    }

    private interface Io<T> {
        T run() throws IOException;
    }

    private static <T> T unchecked(Io<T> io) {
        try {
            return io.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
