package io.redtier.sidecar.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServer;
import io.vertx.core.net.impl.TCPServerBase;
import java.lang.reflect.Field;
import java.util.function.Predicate;

/** Filters connections as soon as they are accepted. Vert.x reports a connection only after its first request head. */
final class AcceptedConnections extends ChannelInboundHandlerAdapter {
    private final Predicate<Channel> allowed;

    private AcceptedConnections(Predicate<Channel> allowed) {
        this.allowed = allowed;
    }

    /** Installs the filter on a listening server. Of the servers that share a port, only the first has the socket. */
    static void filter(HttpServer server, Predicate<Channel> allowed) {
        try {
            Field field = TCPServerBase.class.getDeclaredField("bindFuture");
            field.setAccessible(true);
            if (field.get(server) instanceof Future<?> bound && bound.result() instanceof Channel socket) {
                socket.pipeline().addFirst(new AcceptedConnections(allowed));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Vert.x does not expose its server socket", e);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        Channel connection = (Channel) message;
        if (allowed.test(connection)) {
            context.fireChannelRead(connection);
        } else {
            connection.unsafe().closeForcibly();
        }
    }
}
