package io.redtier.runtime.redis.loop;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * The timers and sockets of an event loop, which {@link LoopCalls} runs on. All methods and callbacks are called in the
 * thread of that event loop, and must not block.
 */
public interface EventLoop {
    /** Runs a task after the events that the event loop has already polled. */
    void execute(Runnable task);

    /** Runs a task after a delay, which may be 0. The event loop polls its sockets at least once before the task. */
    void schedule(Runnable task, long nanos);

    /** Runs work that may block in another thread. {@code then} receives its result, or null and its failure. */
    <T> void offload(Callable<T> work, BiConsumer<T, Throwable> then);

    /**
     * Starts to connect. The receiver is not called before this method returns.
     *
     * @param tls null for a connection without TLS
     */
    Socket connect(InetSocketAddress address, @Nullable SSLEngine tls, Receiver receiver);

    /** A connection. */
    interface Socket {
        /** Sends bytes, which the caller does not change afterwards. */
        void write(ByteBuffer bytes);

        /** Closes the connection, and discards the bytes that have not been sent. */
        void close();
    }

    /** Receives the events of a connection. */
    interface Receiver {
        void connected();

        /** Receives bytes, which are valid only during the call. */
        void received(ByteBuffer bytes);

        /** Reports that the connection has failed or is closed. May be called more than once. */
        void closed(Throwable cause);
    }
}
