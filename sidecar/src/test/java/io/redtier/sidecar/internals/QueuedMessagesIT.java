package io.redtier.sidecar.internals;

import static io.redtier.sidecar.KeptClients.keep;
import static io.redtier.testredis.Waits.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Twenty chunks are more than a paused stream takes, and too few for Vert.x to stop reading. */
class QueuedMessagesIT {
    private static final String CHUNKS = "Transfer-Encoding: chunked\r\n\r\n" + "1\r\nx\r\n".repeat(20) + "0\r\n\r\n";

    private final Vertx vertx = Vertx.vertx();
    private final Promise<Void> closed = Promise.promise();

    @AfterEach
    void stop() throws Exception {
        get(vertx.close());
    }

    @Test
    void aPausedResponseKeepsItsEndWhenTheServerCloses() throws Exception {
        NetServer server = get(vertx.createNetServer()
                .connectHandler(
                        socket -> socket.handler(any -> socket.end(Buffer.buffer("HTTP/1.1 200 OK\r\n" + CHUNKS))))
                .listen(0, "127.0.0.1"));
        Promise<HttpClientResponse> paused = Promise.promise();
        keep(vertx.httpClientBuilder()
                        .withConnectHandler(
                                connection -> QueuedMessages.protect(connection.closeHandler(closed::complete)))
                        .build())
                .request(HttpMethod.GET, server.actualPort(), "127.0.0.1", "/")
                .onSuccess(request -> {
                    request.response().map(HttpClientResponse::pause).onComplete(paused);
                    request.end();
                });
        HttpClientResponse response = get(paused.future());
        // The image's transport, epoll, also reads a paused connection to its end when the peer closes it.
        eventually().until(() -> {
            Channels.of(response.request().connection()).read();
            return closed.future().isComplete();
        });

        Future<Buffer> body = response.body();
        response.resume();

        assertThat(get(body)).hasToString("x".repeat(20));
    }

    @Test
    void aPausedResponseIsNotReadFurtherUntilItResumes() throws Exception {
        Promise<NetSocket> asked = Promise.promise();
        NetServer server = get(vertx.createNetServer()
                .connectHandler(socket -> socket.handler(any -> {
                    socket.write("HTTP/1.1 200 OK\r\n" + CHUNKS.replace("0\r\n\r\n", ""));
                    asked.complete(socket);
                }))
                .listen(0, "127.0.0.1"));
        HttpClientResponse response = get(keep(vertx.httpClientBuilder()
                        .withConnectHandler(QueuedMessages::protect)
                        .build())
                .request(HttpMethod.GET, server.actualPort(), "127.0.0.1", "/")
                .compose(request -> request.send().map(HttpClientResponse::pause)));
        Channel channel = Channels.of(response.request().connection());

        assertThat(channel.eventLoop().submit(channel.config()::isAutoRead).get())
                .isFalse();

        get(get(asked.future()).write("1\r\ny\r\n0\r\n\r\n"));
        Future<Buffer> body = response.body();
        response.resume();
        assertThat(get(body)).hasToString("x".repeat(20) + "y");
    }

    @Test
    void theBuffersOfPipelinedRequestsAreReleasedWhenTheClientCloses() throws Exception {
        List<DefaultHttpContent> parts = new CopyOnWriteArrayList<>();
        HttpServer server = get(vertx.createHttpServer()
                .connectionHandler(connection -> {
                    QueuedMessages.protect(connection.closeHandler(closed::complete));
                    Channels.of(connection).pipeline().addBefore(Channels.VERTX_HANDLER, null, recording(parts));
                })
                .requestHandler(unanswered -> {})
                .listen(0, "127.0.0.1"));
        String post = "POST / HTTP/1.1\r\nHost: shop\r\nContent-Length: 1\r\n\r\nx";

        try (Socket client = new Socket("127.0.0.1", server.actualPort())) {
            client.getOutputStream().write(post.repeat(4).getBytes(US_ASCII));
        }
        get(closed.future());

        assertThat(parts).hasSize(4).allMatch(part -> part.refCnt() == 0);
    }

    @Test
    void vertxCanStopAPausedUploadAfterThreeReads() throws Exception {
        CompletableFuture<Integer> firstSeries = new CompletableFuture<>();
        CompletableFuture<Channel> accepted = new CompletableFuture<>();
        HttpServer server = get(vertx.createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
                .connectionHandler(connection -> {
                    Channel channel = Channels.of(connection);
                    channel.config()
                            .setRecvByteBufAllocator(new FixedRecvByteBufAllocator(1024).maxMessagesPerRead(16));
                    QueuedMessages.protect(connection);
                    channel.pipeline().addFirst(counting(firstSeries));
                    channel.config().setAutoRead(false);
                    accepted.complete(channel);
                })
                .requestHandler(HttpServerRequest::pause)
                .listen(0, "127.0.0.1"));
        NetSocket client = get(keep(vertx.createNetClient()).connect(server.actualPort(), "127.0.0.1"));
        Channel channel = accepted.get(60, TimeUnit.SECONDS);
        client.write("POST / HTTP/1.1\r\nHost: shop\r\nContent-Length: 9000000\r\n\r\n");
        get(client.write(Buffer.buffer(new byte[30_000])));

        channel.config().setAutoRead(true);

        assertThat(firstSeries.get(60, TimeUnit.SECONDS)).isEqualTo(3);
    }

    private static ChannelInboundHandlerAdapter counting(CompletableFuture<Integer> firstSeries) {
        return new ChannelInboundHandlerAdapter() {
            private int reads;

            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                reads++;
                context.fireChannelRead(message);
            }

            @Override
            public void channelReadComplete(ChannelHandlerContext context) {
                firstSeries.complete(reads);
                context.fireChannelReadComplete();
            }
        };
    }

    private static ChannelInboundHandlerAdapter recording(List<DefaultHttpContent> parts) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                if (message instanceof DefaultHttpContent part) {
                    // A copy has a count of its own, and the same allocator.
                    DefaultHttpContent copy = (DefaultHttpContent) part.copy();
                    part.release();
                    parts.add(copy);
                    context.fireChannelRead(copy);
                } else {
                    context.fireChannelRead(message);
                }
            }
        };
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
