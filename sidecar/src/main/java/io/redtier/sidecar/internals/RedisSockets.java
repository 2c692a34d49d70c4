package io.redtier.sidecar.internals;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslHandler;
import io.redtier.runtime.redis.loop.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.impl.buffer.VertxByteBufAllocator;
import io.vertx.core.internal.ContextInternal;
import java.io.EOFException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLEngine;

/**
 * Lends the library an event loop of Vert.x for its connections to Redis. It uses Netty directly, because the client of
 * Vert.x does not accept the library's {@link SSLEngine}. For one event loop.
 */
public final class RedisSockets implements EventLoop {
    private final ContextInternal context;
    private final WorkerExecutor workers;

    public RedisSockets(Context context, WorkerExecutor workers) {
        this.context = (ContextInternal) context;
        this.workers = workers;
    }

    @Override
    public void execute(Runnable task) {
        context.nettyEventLoop().execute(() -> context.dispatch(task));
    }

    @Override
    public void schedule(Runnable task, long nanos) {
        Contexts.schedule(context, task, nanos);
    }

    @Override
    public <T> void offload(Callable<T> work, BiConsumer<T, Throwable> then) {
        workers.executeBlocking(work, false).onComplete(end -> then.accept(end.result(), end.cause()));
    }

    @Override
    public Socket connect(InetSocketAddress address, SSLEngine tls, Receiver receiver) {
        ChannelFuture connecting = new Bootstrap()
                .group(context.nettyEventLoop())
                .channelFactory(context.owner().transport().channelFactory(false))
                .option(ChannelOption.ALLOCATOR, VertxByteBufAllocator.POOLED_ALLOCATOR)
                .option(ChannelOption.TCP_NODELAY, true)
                // Otherwise the kernel would deliver the calls of a closed connection when a partition heals.
                .option(ChannelOption.SO_LINGER, 0)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (tls != null) {
                            // Workers verify the certificates.
                            channel.pipeline()
                                    .addLast(new SslHandler(
                                            tls, task -> workers.executeBlocking(Executors.callable(task), false)));
                        }
                        channel.pipeline().addLast(new Events(receiver));
                    }
                })
                .connect(address);
        var unused = connecting.addListener(
                end -> execute(end.isSuccess() ? receiver::connected : () -> receiver.closed(end.cause())));
        return new ChannelSocket(connecting.channel());
    }

    private record ChannelSocket(Channel channel) implements Socket {
        @Override
        public void write(ByteBuffer bytes) {
            ByteBuf buffer = channel.alloc().ioBuffer(bytes.remaining()).writeBytes(bytes);
            // This promise passes a failure to exceptionCaught.
            var unused = channel.writeAndFlush(buffer, channel.voidPromise());
        }

        @Override
        public void close() {
            var unused = channel.close();
        }
    }

    private final class Events extends ChannelInboundHandlerAdapter {
        private final Receiver receiver;

        Events(Receiver receiver) {
            this.receiver = receiver;
        }

        @Override
        public void channelRead(ChannelHandlerContext channel, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            try {
                context.dispatch(() -> receiver.received(bytes.nioBuffer()));
            } finally {
                bytes.release();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext channel) {
            execute(() -> receiver.closed(new EOFException("Redis has closed the connection")));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext channel, Throwable cause) {
            // Immediately, because bytes may have been lost.
            context.dispatch(() -> receiver.closed(cause));
        }
    }
}
