package io.redtier.operator.webhook;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.ConnectionBase;

/** Bounds the webhook's connections, and the requests that wait on each of them. Thread-safe. */
final class WebhookConnections implements Handler<HttpConnection> {

    private final CallerBudget budget;

    WebhookConnections(int limit) {
        this.budget = new CallerBudget(limit);
    }

    @Override
    public void handle(HttpConnection connection) {
        ChannelHandlerContext channel = ((ConnectionBase) connection).channelHandlerContext();
        channel.pipeline().addBefore(channel.name(), "pipelining-limit", new PipeliningLimit());
        budget.take(caller(connection), 1, () -> abort(connection))
                .ifPresentOrElse(hold -> connection.closeHandler(closed -> hold.release()), () -> abort(connection));
    }

    /** Returns the peer's IP address, which no header can change. */
    static String caller(HttpConnection connection) {
        return connection.remoteAddress().hostAddress();
    }

    /** Closes a connection. {@link HttpConnection#close} would wait until the peer has read all responses. */
    static void abort(HttpConnection connection) {
        var unused = ((ConnectionBase) connection).channelHandlerContext().close();
    }

    /** Vert.x queues pipelined requests and unread responses without a limit. API servers do not pipeline. */
    private static final class PipeliningLimit extends ChannelDuplexHandler {
        private int unanswered;
        private boolean exceeded;

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpRequest) {
                exceeded |= unanswered > 0;
                unanswered++;
            }
            if (exceeded) {
                ReferenceCountUtil.release(message);
                var unused = context.close();
            } else {
                context.fireChannelRead(message);
            }
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            var unused = context.write(
                    message,
                    message instanceof LastHttpContent ? promise.unvoid().addListener(sent -> unanswered--) : promise);
        }
    }
}
