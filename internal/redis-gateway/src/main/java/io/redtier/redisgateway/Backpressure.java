package io.redtier.redisgateway;

import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;

/**
 * Stops reading from a socket while the other side is slow. A socket that Vert.x has paused queues more than 2 MiB, and loses the
 * last messages if it closes. This is the proxy's only use of Vert.x's internals.
 */
final class Backpressure {

    private Backpressure() {}

    static void write(Buffer bytes, NetSocket from, NetSocket to) {
        Future<Void> written = to.write(bytes);
        if (!written.isComplete() && !channelOf(to).isWritable()) {
            setReading(from, false);
            written.onComplete(sent -> setReading(from, true));
        }
    }

    static void setReading(NetSocket socket, boolean reading) {
        channelOf(socket).config().setAutoRead(reading);
    }

    private static Channel channelOf(NetSocket socket) {
        return ((NetSocketInternal) socket).channelHandlerContext().channel();
    }
}
