package io.redtier.sidecar.http;

import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.httpproxy.ProxyContext;
import java.time.Duration;

/** How far a request got that the app has not answered. */
public enum Unanswered {
    /** The app has not processed the request. */
    NOT_PROCESSED,
    /** The sidecar has canceled the request because its client left, or the app has not received the whole request. */
    ABANDONED,
    /** The app has received the whole request, and then closed the connection or reset the stream. */
    APP_FAILED;

    private static final String SENT = "redtier.sent";
    private static final String KEPT = "redtier.kept";
    private static final String CANCELED = "redtier.canceled";
    private static final String RECEIVED = "redtier.received";
    private static final String ABORT = "redtier.abort";
    private static final String ABORTED = "redtier.aborted";
    private static final Duration WRITE_WAIT = Duration.ofSeconds(30);

    /**
     * Records that a request has a connection to the app.
     *
     * @param abort resets the request
     */
    public static void markSent(ProxyContext context, Runnable abort) {
        context.set(SENT, true);
        context.set(ABORT, abort);
    }

    /** Records that the app has provably not processed the request after all. */
    public static void markUnprocessed(ProxyContext context) {
        context.set(SENT, null);
    }

    /** Resets the request to the app, or keeps it from being sent, because its client gets another response. */
    public static void abort(ProxyContext context) {
        context.set(ABORTED, true);
        Runnable abort = context.get(ABORT, Runnable.class);
        if (abort != null) {
            abort.run();
        }
    }

    public static boolean isAborted(ProxyContext context) {
        return context.get(ABORTED, Boolean.class) != null;
    }

    /** Records that the sidecar stops waiting for the answer, which says nothing about the app. */
    public static void markCanceled(ProxyContext context) {
        context.set(CANCELED, true);
    }

    public static boolean isCanceled(ProxyContext context) {
        return context.get(CANCELED, Boolean.class) != null;
    }

    /** Lets a request wait for the app's answer for a while after its client has left, because the app is still working on it. */
    public static void keepAfterDisconnect(ProxyContext context, Duration time) {
        context.set(KEPT, time);
    }

    /**
     * Keeps a write after its client has left, because the app may still commit it. The proxy resets a request whose body
     * is incomplete regardless.
     */
    public static void keepWrite(ProxyContext context) {
        keepAfterDisconnect(context, WRITE_WAIT);
        HttpServerRequest request = context.request().proxiedRequest();
        // After a reset, an incomplete HTTP/2 request also counts as ended.
        context.set(RECEIVED, request.isEnded() ? Future.succeededFuture() : request.end());
    }

    /** Returns the time of {@link #keepAfterDisconnect}, or null. */
    public static Duration keptAfterDisconnect(ProxyContext context) {
        return context.get(KEPT, Duration.class);
    }

    public static Unanswered of(ProxyContext context) {
        if (context.get(SENT, Boolean.class) == null) {
            return NOT_PROCESSED;
        }
        Future<?> received = context.get(RECEIVED, Future.class);
        if (received != null) {
            return received.succeeded() && !isCanceled(context) ? APP_FAILED : ABANDONED;
        }
        HttpServerRequest request = context.request().proxiedRequest();
        return request.response().closed() || !request.isEnded() ? ABANDONED : APP_FAILED;
    }
}
