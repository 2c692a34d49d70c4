package io.redtier.sidecar.proxy;

import io.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/** Connections that hold full buffers. Above a limit, the one that has stalled longest is closed. Thread-safe. */
final class StalledConnections {

    private final int limit;
    private final Runnable onEviction;
    /** In the order in which they stalled. */
    private final Set<Channel> stalled = new LinkedHashSet<>();

    StalledConnections(int limit, Runnable onEviction) {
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
        stalled.remove(channel);
    }

    private synchronized Optional<Channel> makeRoomFor(Channel channel) {
        if (!channel.isActive() || !stalled.add(channel) || stalled.size() <= limit) {
            return Optional.empty();
        }
        Channel oldest = stalled.iterator().next();
        stalled.remove(oldest);
        return Optional.of(oldest);
    }
}
