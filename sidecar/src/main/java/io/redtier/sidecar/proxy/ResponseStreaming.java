package io.redtier.sidecar.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http2.Http2Error;
import io.redtier.runtime.AdmittedRequest;
import io.redtier.sidecar.internals.Channels;
import io.redtier.sidecar.ratelimit.AdmittedRequests;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.StreamResetException;
import io.vertx.core.streams.WriteStream;
import io.vertx.httpproxy.Body;
import io.vertx.httpproxy.ProxyContext;
import io.vertx.httpproxy.ProxyInterceptor;
import io.vertx.httpproxy.ProxyResponse;
import java.time.Instant;
import java.util.Date;

/**
 * Streams responses of the app to clients, as gRPC above all needs it. The proxy by itself passes on no trailers, a head only
 * with the first bytes of its body, for which the other side may be waiting, and to clients of HTTP/1.0 nothing before its end;
 * and it gives responses a body that have none. For one event loop.
 */
final class ResponseStreaming implements ProxyInterceptor {
    private static final int NOT_MODIFIED = 304;
    private static final int BAD_GATEWAY = 502;
    private static final String TE = "te";
    private static final String TRAILERS = "trailers";
    private static final String ANSWER = "redtier.answer";
    private static final String HEAD_ALONE = "redtier.head-alone";
    private static final String FAILURE = "redtier.failure";
    private static final String ADMITTED = "redtier.admitted";

    private final Vertx vertx;
    private final AdmittedRequests admittedRequests;
    private final StalledConnections stalled;
    private long dateSecond;
    private String date;

    ResponseStreaming(Vertx vertx, AdmittedRequests admittedRequests, StalledConnections stalled) {
        this.stalled = stalled;
        this.vertx = vertx;
        this.admittedRequests = admittedRequests;
    }

    /** Keeps the request's limits, because a cost can arrive after the client's response has ended. */
    @Override
    public Future<ProxyResponse> handleProxyRequest(ProxyContext context) {
        AdmittedRequest admitted = admittedRequests.of(context.request().proxiedRequest());
        if (admitted != null) {
            context.set(ADMITTED, admitted);
        }
        return context.sendRequest();
    }

    /** To be called before the proxy writes a request to the app. */
    void begin(HttpServerRequest clientRequest, HttpClientRequest request) {
        if (request.version() == HttpVersion.HTTP_2 && TRAILERS.equalsIgnoreCase(clientRequest.getHeader(TE))) {
            request.putHeader(TE, TRAILERS);
        }
    }

    /** Notes why an H2c app has not answered. Unless the cache has a response, an HTTP/2 client gets the app's error code. */
    void failed(ProxyContext context, Throwable failure) {
        context.set(FAILURE, failure);
    }

    /** Keeps a paused response of an H2c app from stalling the other responses on its connection. */
    ProxyResponse withOwnWindow(ProxyContext context, ProxyResponse response) {
        HttpClientResponse answer = context.get(ANSWER, HttpClientResponse.class);
        if (answer.version() != HttpVersion.HTTP_2) {
            return response;
        }
        WindowedStream stream = new WindowedStream(
                answer, answer.request().connection(), answer.request().streamId());
        return response.setBody(Body.body(
                stream, response.getBody().length(), response.getBody().mediaType()));
    }

    /**
     * To be called with what the app has answered, before the proxy takes it.
     *
     * @param followed whether the beginning of its body has come with its head, which goes with that
     */
    void answered(ProxyContext context, HttpClientResponse answer, boolean followed) {
        context.set(ANSWER, answer);
        AdmittedRequest admitted = context.get(ADMITTED, AdmittedRequest.class);
        admittedRequests.takeCosts(answer.headers(), admitted);
        if (admitted != null) {
            admitted.responded(answer.statusCode());
            answer.end().onSuccess(end -> admittedRequests.takeCosts(answer.trailers(), admitted));
        }
        if (!followed) {
            context.set(HEAD_ALONE, true);
        }
    }

    @Override
    public Future<Void> handleProxyResponse(ProxyContext context) {
        Body body = context.response().getBody();
        HttpClientResponse answer = context.get(ANSWER, HttpClientResponse.class);
        if (body == null || answer == null) {
            return body == null && tryPassOnReset(context) ? Future.succeededFuture() : context.sendResponse();
        }
        HttpServerRequest clientRequest = context.request().proxiedRequest();
        // What the cache records has another stream, and no trailers.
        boolean direct = answer.equals(body.stream()) || body.stream() instanceof WindowedStream;
        AdmittedRequest admitted = context.get(ADMITTED, AdmittedRequest.class);
        if (direct && isWithoutBody(clientRequest, answer)) {
            answer.resume();
            return admitted == null
                    ? begin(context).end()
                    : SettledResponse.settle(admitted)
                            .compose(settled -> begin(context).end());
        }
        HttpServerResponse response = begin(context);
        if (body.length() >= 0) {
            response.putHeader(HttpHeaders.CONTENT_LENGTH, Long.toString(body.length()));
        } else if (clientRequest.version() != HttpVersion.HTTP_1_0) {
            response.setChunked(true);
        }
        // Is called before the proxy hears of the end.
        answer.end().onComplete(end -> {
            if (end.failed()) {
                sendHead(response);
            } else if (direct && !answer.trailers().isEmpty()) {
                admittedRequests.takeCosts(answer.trailers(), null);
                response.trailers().addAll(answer.trailers());
            }
        });
        Promise<Void> sent = Promise.promise();
        WriteStream<Buffer> client =
                admitted == null ? response : new SettledResponse(response, body.length(), admitted);
        if (clientRequest.version() == HttpVersion.HTTP_2) {
            CountedStream counted = new CountedStream(clientRequest, client, body.length(), stalled, () -> {
                // Clients may take the default code, NO_ERROR, for the end of the body.
                if (!response.ended() && !response.closed()) {
                    response.reset(Http2Error.CANCEL.code());
                }
                AppCodec.abort(answer.request());
            });
            sent.future().onComplete(end -> counted.release());
            client = counted;
        }
        // A response that broke off while an interceptor waited accepts no handlers.
        Future<Void> piped = answer.end().failed()
                ? answer.end()
                : body.stream().pipe().endOnFailure(false).to(client);
        piped.onComplete(sent);
        if (clientRequest.version() == HttpVersion.HTTP_1_0) {
            piped.onSuccess(written -> endBodyWithoutLength(clientRequest));
        }
        // The head of an empty response is all of it, so it waits for the release of the permits.
        if (context.get(HEAD_ALONE, Boolean.class) != null && (admitted == null || body.length() != 0)) {
            // Often something of the body is there by then, too.
            vertx.runOnContext(later -> sendHead(response));
        }
        // The connection ends also where the app has ended too early, and an answer that has begun can't say so.
        return sent.future().onFailure(failure -> {
            AppCodec.abort(answer.request());
            // A failed write may still be in Netty's encoder, which would release its buffers twice if it were
            // reentered.
            vertx.runOnContext(later -> breakOff(clientRequest, failure));
        });
    }

    /** Only the end of the output ends such a body, and the connection stays open while the client still uploads. */
    private static void endBodyWithoutLength(HttpServerRequest client) {
        if (endsWithConnection(client)) {
            ChannelFuture unused = ((DuplexChannel) Channels.of(client.connection())).shutdownOutput();
        }
    }

    private static boolean tryPassOnReset(ProxyContext context) {
        HttpServerRequest client = context.request().proxiedRequest();
        long code = errorCodeOf(context.get(FAILURE, Throwable.class));
        if (code == Http2Error.NO_ERROR.code()
                || client.version() != HttpVersion.HTTP_2
                || context.response().getStatusCode() != BAD_GATEWAY) {
            return false;
        }
        AdmittedRequest admitted = context.get(ADMITTED, AdmittedRequest.class);
        if (admitted != null) {
            admitted.responded(BAD_GATEWAY);
        }
        client.response().reset(code);
        return true;
    }

    /** Ends an incomplete response so that its client cannot take it for complete. */
    private static void breakOff(HttpServerRequest client, Throwable failure) {
        Channel channel = Channels.of(client.connection());
        if (endsWithConnection(client) && channel.isActive()) {
            // An orderly close is how a body without a length ends.
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
        }
        long code = errorCodeOf(failure);
        client.response().reset(code == Http2Error.NO_ERROR.code() ? Http2Error.INTERNAL_ERROR.code() : code);
    }

    private static boolean endsWithConnection(HttpServerRequest client) {
        return client.version() == HttpVersion.HTTP_1_0
                && !client.response().headers().contains(HttpHeaders.CONTENT_LENGTH);
    }

    private static long errorCodeOf(Throwable failure) {
        return failure instanceof StreamResetException reset ? reset.getCode() : Http2Error.NO_ERROR.code();
    }

    private static boolean isWithoutBody(HttpServerRequest clientRequest, HttpClientResponse answer) {
        return answer.statusCode() == NOT_MODIFIED
                || answer.statusCode() == 204
                || clientRequest.method().equals(HttpMethod.HEAD);
    }

    /** An empty part sends the head, also where HTTP/1.0 has no framing for it. */
    private static void sendHead(HttpServerResponse response) {
        if (response.headWritten() || response.closed()) {
            return;
        }
        if (response.isChunked() || response.headers().contains(HttpHeaders.CONTENT_LENGTH)) {
            response.writeHead();
        } else {
            response.write(Buffer.buffer());
        }
    }

    /** The proxy's own way would read and write the date of each answer. */
    private HttpServerResponse begin(ProxyContext context) {
        ProxyResponse answer = context.response();
        HttpServerResponse response = context.request().proxiedRequest().response();
        response.setStatusCode(answer.getStatusCode());
        if (answer.getStatusMessage() != null && answer.getStatusCode() != NOT_MODIFIED) {
            // Vert.x knows a 304 by its usual message alone, and gives others a length.
            response.setStatusMessage(answer.getStatusMessage());
        }
        response.headers().addAll(answer.headers()).remove(HttpHeaders.TRANSFER_ENCODING);
        if (!response.headers().contains(HttpHeaders.DATE)) {
            response.putHeader(HttpHeaders.DATE, date());
        }
        return response;
    }

    /** Written once a second. */
    private String date() {
        long second = System.currentTimeMillis() / 1000;
        if (second != dateSecond) {
            dateSecond = second;
            date = DateFormatter.format(Date.from(Instant.ofEpochSecond(second)));
        }
        return date;
    }
}
