package io.redtier.sidecar.http;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.StreamResetException;
import io.vertx.httpproxy.ProxyContext;
import java.time.Duration;

/** How far a request got that the app has not answered. */
public enum Unanswered {
    /** The app has not processed the request. */
    NOT_PROCESSED,
    /** The client has disconnected, or the app has not received the whole request. */
    ABANDONED,
    /** The app has received the whole request, and then closed the connection or reset the stream. */
    APP_FAILED;

    private static final String SENT = "redtier.sent";
    private static final String KEPT = "redtier.kept";

    /** The HTTP/2 error code for a stream that the server has not processed. */
    private static final long REFUSED_STREAM = 7;

    /** Records that a request has a connection to the app. */
    public static void markSent(ProxyContext context) {
        context.set(SENT, true);
    }

    /** Lets a request wait for the app's answer for a while after its client has left, because the app is still working on it. */
    public static void keepAfterDisconnect(ProxyContext context, Duration time) {
        context.set(KEPT, time);
    }

    /** Returns the time of {@link #keepAfterDisconnect}, or null. */
    public static Duration keptAfterDisconnect(ProxyContext context) {
        return context.get(KEPT, Duration.class);
    }

    public static Unanswered of(ProxyContext context, Throwable failure) {
        if (context.get(SENT, Boolean.class) == null
                || failure instanceof StreamResetException reset && reset.getCode() == REFUSED_STREAM) {
            return NOT_PROCESSED;
        }
        HttpServerRequest request = context.request().proxiedRequest();
        return request.response().closed() || !request.isEnded() ? ABANDONED : APP_FAILED;
    }
}
