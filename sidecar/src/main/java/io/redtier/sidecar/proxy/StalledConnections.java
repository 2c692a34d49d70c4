package io.redtier.sidecar.proxy;

import io.netty.channel.Channel;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.memory.MemoryBudget.Priority;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Connections and streams that hold full buffers. Above a limit, the one that has stalled longest is closed. Thread-safe. */
final class StalledConnections {

    /** The full write buffer, and what has been read for it from the other side. */
    private static final int BYTES = 128 << 10;
    /** Healthy transfers also stall briefly, so this many may do so while other work fills the budget. */
    private static final int ALWAYS_ALLOWED = 16;

    private static final int MAX_ABORTING = 2 << 20;

    /** The bytes of evicted streams that are still in memory. */
    private final AtomicLong aborting = new AtomicLong();

    private final MemoryBudget memory;
    private final int limit;
    private final Runnable onEviction;
    /** In the order in which they stalled. */
    private final Map<Object, Stall> stalled = new LinkedHashMap<>();

    private int connections;
    private long reserved;

    /** An HTTP/2 stream to a client or to the app. */
    interface Stream {
        /** Runs {@code onAbort} and aborts the stream, on its event loop. For any thread. */
        void abortLater(Runnable onAbort);
    }

    private record Stall(long bytes, Runnable abort) {}

    StalledConnections(int limit, MemoryBudget memory, Runnable onEviction) {
        this.memory = memory;
        this.limit = limit;
        this.onEviction = onEviction;
    }

    /** Closes a connection past the handlers of Vert.x, which would wait until its buffer is flushed. */
    static void closeUnflushed(Channel channel) {
        channel.eventLoop().execute(() -> channel.unsafe().close(channel.voidPromise()));
    }

    void add(Channel channel) {
        if (channel.isActive()) {
            makeRoomFor(channel, new Stall(BYTES, () -> closeUnflushed(channel)))
                    .forEach(this::evict);
        }
    }

    /**
     * Counts an HTTP/2 stream, which only the budget limits. Returns false if it must be aborted, because streams stall faster
     * than the event loops can abort older ones.
     */
    boolean tryAddStream(Stream stream, long bytes) {
        if (aborting.get() >= MAX_ABORTING) {
            onEviction.run();
            return false;
        }
        Runnable abort = () -> {
            aborting.addAndGet(bytes);
            stream.abortLater(() -> aborting.addAndGet(-bytes));
        };
        makeRoomFor(stream, new Stall(bytes, abort)).forEach(this::evict);
        return true;
    }

    synchronized void remove(Object channelOrStream) {
        Stall stall = stalled.remove(channelOrStream);
        if (stall != null) {
            connections -= channelOrStream instanceof Channel ? 1 : 0;
            reserved -= stall.bytes();
            memory.release(stall.bytes());
        }
    }

    private void evict(Stall stall) {
        onEviction.run();
        stall.abort().run();
    }

    private synchronized List<Stall> makeRoomFor(Object channelOrStream, Stall stall) {
        if (stalled.putIfAbsent(channelOrStream, stall) != null) {
            return List.of();
        }
        long allowed = Math.max(reserved, (long) ALWAYS_ALLOWED * BYTES);
        connections += channelOrStream instanceof Channel ? 1 : 0;
        reserved += stall.bytes();
        memory.reserve(stall.bytes());
        List<Stall> evicted = new ArrayList<>();
        while (connections > limit || (reserved > allowed && memory.free(Priority.BACKLOG) < 0)) {
            Object oldest = stalled.keySet().iterator().next();
            evicted.add(stalled.get(oldest));
            remove(oldest);
        }
        return evicted;
    }
}
