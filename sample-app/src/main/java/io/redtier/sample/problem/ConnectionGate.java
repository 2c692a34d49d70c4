package io.redtier.sample.problem;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SingleThreadEventLoop;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * In an overload, closes the new connections of an address that already has many. A gateway opens a connection for each request
 * that finds none free, and setting one up costs more CPU than rejecting a request saves. The kubelet's probes still get in.
 * {@code quarkus.http.limits.max-connections} would apply only after that work, and also to probes.
 */
final class ConnectionGate extends ChannelInboundHandlerAdapter {
    private static final int MANY = 128;

    private final Map<InetAddress, Integer> open = new ConcurrentHashMap<>();
    private final BooleanSupplier overloaded;

    private ConnectionGate(BooleanSupplier overloaded) {
        this.overloaded = overloaded;
    }

    /** Adds a gate to each listening socket. */
    static void install(Vertx vertx, BooleanSupplier overloaded) {
        var acceptor = (SingleThreadEventLoop)
                ((VertxInternal) vertx).getAcceptorEventLoopGroup().next();
        acceptor.execute(() -> acceptor.registeredChannelsIterator()
                .forEachRemaining(socket -> socket.pipeline().addFirst(new ConnectionGate(overloaded))));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        Channel connection = (Channel) message;
        if (connection.remoteAddress() instanceof InetSocketAddress peer) {
            InetAddress address = peer.getAddress();
            if (open.getOrDefault(address, 0) >= MANY && overloaded.getAsBoolean()) {
                connection.unsafe().closeForcibly();
                return;
            }
            open.merge(address, 1, Integer::sum);
            var unused = connection
                    .closeFuture()
                    .addListener(closed -> open.compute(address, (key, count) -> count == 1 ? null : count - 1));
        }
        context.fireChannelRead(connection);
    }
}
