package io.redtier.sidecar.delivery;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Tells whether the app has closed a connection without reading the request on it. The kernel then resets the connection. If the
 * app closed before the request arrived, the end of the stream hides that reset, and only a further write reveals it. For one
 * connection, on its event loop.
 */
final class UnreadRequests extends ChannelDuplexHandler {
    /** Many servers shut down their side first, and cause the reset a moment later, when they close the socket. */
    private static final long RESET_DELAY_MILLIS = 200;

    private boolean awaitsResponse;
    private boolean written;
    private boolean reset;
    /** If Netty closes the channel meanwhile, epoll has reported the reset. */
    private boolean awaitsReset;

    /** Returns the connection's instance, and starts to watch the next request. */
    static UnreadRequests watch(Channel channel) {
        UnreadRequests watcher = channel.pipeline().get(UnreadRequests.class);
        if (watcher == null) {
            watcher = new UnreadRequests();
            channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
            channel.pipeline().addFirst(watcher);
        }
        watcher.awaitsResponse = true;
        watcher.written = false;
        return watcher;
    }

    /** Returns whether the connection was reset before any byte of a response. */
    boolean isUnread() {
        return awaitsResponse && (reset || awaitsReset || !written);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        written = true;
        var unused = context.write(message, promise.unvoid().addListener(done -> reset |= !done.isSuccess()));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        awaitsResponse = false;
        context.fireChannelRead(message);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        reset |= cause instanceof IOException;
        context.fireExceptionCaught(cause);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof ChannelInputShutdownEvent)) {
            context.fireUserEventTriggered(event);
        } else if (awaitsResponse && written && !reset) {
            awaitsReset = true;
            var unused = context.executor()
                    .schedule(() -> probeAndClose(context), RESET_DELAY_MILLIS, TimeUnit.MILLISECONDS);
        } else {
            var unused = context.close();
        }
    }

    private void probeAndClose(ChannelHandlerContext context) {
        // Servers ignore an empty line between requests (RFC 9112, section 2.2).
        reset |= !context.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {'\r', '\n'}))
                .isSuccess();
        awaitsReset = false;
        var unused = context.close();
    }
}
