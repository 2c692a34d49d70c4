package io.redtier.sidecar.proxy;

import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Error;
import io.redtier.sidecar.http.UnreadableResponseException;
import io.redtier.sidecar.internals.Channels;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.StreamResetException;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.Set;

/**
 * One try to send a request, on one connection to the app. For one event loop.
 *
 * @param codec null for HTTP/2
 */
record Attempt(HttpClientRequest request, AppCodec codec) {
    private static final Set<HttpMethod> SAFE = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

    /** Returns whether a request may be sent again even if the app has processed it. */
    static boolean isRepeatable(HttpServerRequest client) {
        return SAFE.contains(client.method()) && !announcesBody(client);
    }

    static boolean announcesBody(HttpServerRequest client) {
        return client.headers().contains(HttpHeaders.TRANSFER_ENCODING)
                || !"0".equals(Objects.requireNonNullElse(client.getHeader(HttpHeaders.CONTENT_LENGTH), "0"));
    }

    /** Returns whether a later failure could still prove that the app has not processed the request. */
    boolean mayBeUnprocessed() {
        return codec == null || codec.hasNotSent(request);
    }

    /** Returns whether a failure proves that: nothing was sent, or the app has said so (RFC 9113, section 8.7). */
    boolean wasUnprocessed(Throwable failure) {
        if (codec != null) {
            return codec.hasNotSent(request) && wasClosed(failure);
        }
        Http2Connection http2 = Channels.http2Of(request.connection());
        boolean hasNoStream = request.streamId() < 0;
        return (failure instanceof StreamResetException reset && reset.getCode() == Http2Error.REFUSED_STREAM.code())
                || (hasNoStream && wasClosed(failure))
                || (http2.goAwayReceived()
                        && (hasNoStream || request.streamId() > http2.local().lastStreamKnownByPeer()));
    }

    static boolean wasClosed(Throwable failure) {
        // The proxy resets a request that it cannot write.
        return failure instanceof HttpClosedException
                || (failure instanceof StreamResetException && failure.getCause() instanceof ClosedChannelException)
                || (failure instanceof IOException
                        && !(failure instanceof ConnectException)
                        && !UnreadableResponseException.isTooLarge(failure));
    }
}
