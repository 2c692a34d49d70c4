package io.redtier.sidecar.internals;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelOption;
import io.vertx.core.VertxBuilder;
import io.vertx.core.impl.transports.EpollTransport;
import io.vertx.core.transport.Transport;

/**
 * The epoll transport, with sockets that get their port when they connect. A port that {@code bind} assigns is lost to the
 * whole pod until a minute after its connection has closed, so about 500 connections per second would use up all ports.
 */
public final class LatePortTransport implements Transport {
    private static final ChannelOption<Boolean> NO_PORT = ChannelOption.valueOf("IP_BIND_ADDRESS_NO_PORT");

    private LatePortTransport() {}

    /** Makes Vert.x use this transport where epoll is available. */
    public static VertxBuilder prefer(VertxBuilder builder) {
        return EPOLL != null && EPOLL.available() ? builder.withTransport(new LatePortTransport()) : builder;
    }

    @Override
    public String name() {
        return EPOLL.name();
    }

    @Override
    public boolean available() {
        return EPOLL.available();
    }

    @Override
    public Throwable unavailabilityCause() {
        return EPOLL.unavailabilityCause();
    }

    @Override
    public io.vertx.core.spi.transport.Transport implementation() {
        return new EpollTransport() {
            @Override
            public ChannelFactory<? extends Channel> channelFactory(boolean domainSocket) {
                ChannelFactory<? extends Channel> sockets = super.channelFactory(domainSocket);
                return () -> withLatePort(sockets.newChannel());
            }
        };
    }

    private static Channel withLatePort(Channel channel) {
        try {
            channel.config().setOption(NO_PORT, true);
        } catch (ChannelException e) {
            // A sandbox may lack the option. The socket works without it.
        }
        return channel;
    }
}
