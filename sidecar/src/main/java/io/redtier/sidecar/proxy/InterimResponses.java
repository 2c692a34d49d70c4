package io.redtier.sidecar.proxy;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.HttpConversionUtil;
import io.redtier.sidecar.internals.Channels;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;

/** Forwards interim responses of the app (1xx; RFC 9110, section 15.2). Vert.x knows only 100 and 103. For event loops. */
final class InterimResponses {
    /** Holds the real status of an interim response that passes through Vert.x as a 103. */
    private static final String STATUS = "redtier-interim-status";

    private InterimResponses() {}

    /** Keeps Vert.x from taking an interim response on an HTTP/2 connection to the app for the final one. */
    static void install(HttpConnection app) {
        if (Channels.contextOf(app).handler() instanceof Http2ConnectionHandler http2) {
            http2.decoder().frameListener(new AsEarlyHints(http2.decoder().frameListener()));
        }
    }

    /** Forwards an interim response of an H2c app. */
    static void send(HttpServerRequest clientRequest, MultiMap headers) {
        HttpResponse interim = new DefaultHttpResponse(
                io.netty.handler.codec.http.HttpVersion.HTTP_1_1, HttpResponseStatus.parseLine(headers.get(STATUS)));
        headers.remove(STATUS).forEach(header -> interim.headers().add(header.getKey(), header.getValue()));
        send(clientRequest, interim);
    }

    /** Forwards an interim response, except a 100, which a client that waits for it has got from the sidecar. */
    static void send(HttpServerRequest clientRequest, HttpResponse interim) {
        if (!isWanted(clientRequest) || interim.status().code() == HttpResponseStatus.CONTINUE.code()) {
            return;
        }
        ChannelHandlerContext client = Channels.contextOf(clientRequest.connection());
        if (client.handler() instanceof Http2ConnectionHandler http2) {
            Http2Headers headers = HttpConversionUtil.toHttp2Headers(interim, false);
            ChannelFuture unused = http2.encoder()
                    .writeHeaders(client, (int) clientRequest.streamId(), headers, 0, false, client.newPromise());
            client.channel().flush();
        } else {
            ChannelFuture unused = client.writeAndFlush(new DefaultFullHttpResponse(
                    io.netty.handler.codec.http.HttpVersion.HTTP_1_1,
                    interim.status(),
                    Unpooled.EMPTY_BUFFER,
                    interim.headers(),
                    EmptyHttpHeaders.INSTANCE));
        }
    }

    /** HTTP/1.0 has no interim responses. */
    private static boolean isWanted(HttpServerRequest clientRequest) {
        HttpServerResponse response = clientRequest.response();
        return clientRequest.version() != HttpVersion.HTTP_1_0 && !response.headWritten() && !response.closed();
    }

    private static final class AsEarlyHints extends Http2FrameListenerDecorator {
        AsEarlyHints(Http2FrameListener next) {
            super(next);
        }

        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int stream,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean exclusive,
                int padding,
                boolean end)
                throws Http2Exception {
            CharSequence status = headers.status();
            if (status != null && HttpStatusClass.valueOf(status) == HttpStatusClass.INFORMATIONAL) {
                headers.set(STATUS, status).status(HttpResponseStatus.EARLY_HINTS.codeAsText());
            }
            super.onHeadersRead(context, stream, headers, dependency, weight, exclusive, padding, end);
        }
    }
}
