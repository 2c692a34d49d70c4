package io.redtier.sidecar.proxy;

import io.netty.channel.Channel;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.memory.MemoryBudget.Priority;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/** Connections that hold full buffers. Above a limit, the one that has stalled longest is closed. Thread-safe. */
final class StalledConnections {

    /** The full write buffer, and what has been read for it from the other side. */
    private static final int BYTES = 128 << 10;
    /** Healthy transfers also stall briefly, so this many may do so while other work fills the budget. */
    private static final int ALWAYS_ALLOWED = 16;

    private final MemoryBudget memory;
    private final int limit;
    private final Runnable onEviction;
    /** In the order in which they stalled. */
    private final Set<Channel> stalled = new LinkedHashSet<>();

    StalledConnections(int limit, MemoryBudget memory, Runnable onEviction) {
        this.memory = memory;
        this.limit = limit;
        this.onEviction = onEviction;
    }

    void add(Channel channel) {
        makeRoomFor(channel).ifPresent(oldest -> {
            onEviction.run();
            // Bypasses the handlers of Vert.x, which would wait until the buffer is flushed.
            oldest.eventLoop().execute(() -> oldest.unsafe().close(oldest.voidPromise()));
        });
    }

    synchronized void remove(Channel channel) {
        if (stalled.remove(channel)) {
            memory.release(BYTES);
        }
    }

    private synchronized Optional<Channel> makeRoomFor(Channel channel) {
        if (!channel.isActive() || !stalled.add(channel)) {
            return Optional.empty();
        }
        memory.reserve(BYTES);
        if (stalled.size() <= limit && (stalled.size() <= ALWAYS_ALLOWED || memory.free(Priority.BACKLOG) >= 0)) {
            return Optional.empty();
        }
        Channel oldest = stalled.iterator().next();
        remove(oldest);
        return Optional.of(oldest);
    }
}
