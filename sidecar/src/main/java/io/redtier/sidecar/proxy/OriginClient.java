package io.redtier.sidecar.proxy;

import io.netty.handler.codec.http2.Http2Error;
import io.redtier.runtime.mask.Masks;
import io.redtier.sidecar.http.Forwarding;
import io.redtier.sidecar.http.Unanswered;
import io.redtier.sidecar.http.UnreadableResponseException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.StreamResetException;
import io.vertx.httpproxy.Body;
import io.vertx.httpproxy.OriginRequestProvider;
import io.vertx.httpproxy.ProxyContext;
import io.vertx.httpproxy.ProxyInterceptor;
import io.vertx.httpproxy.ProxyResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to the app, as the last interceptor. A request that the app has provably not processed is sent again, and so is
 * a safe one whose connection was closed. For one event loop.
 */
final class OriginClient implements ProxyInterceptor, OriginRequestProvider {
    private static final Logger LOG = LoggerFactory.getLogger(OriginClient.class);
    private static final Duration WARNING_INTERVAL = Duration.ofSeconds(1);

    /** A busy app can retire several connections at the same time, and a retry can meet the next one. */
    private static final int MAX_ATTEMPTS = 5;

    private static final String REPEATED = "redtier.repeated";
    private static final String ATTEMPT = "redtier.attempt";
    private static final String NO_MEMORY = "redtier.no-memory";
    private static final String CACHE_CONTROL = "redtier.cache-control";

    private final AppConnections connections;
    private final AppRequests requests;
    private final ResponseStreaming streaming;
    private final InFlightRequests inFlight;
    private final StalledConnections stalled;
    private String lastWarning;
    private long lastWarned;

    OriginClient(
            AppConnections connections,
            ResponseStreaming streaming,
            InFlightRequests inFlight,
            StalledConnections stalled) {
        this.stalled = stalled;
        this.inFlight = inFlight;
        this.connections = connections;
        this.requests = new AppRequests(connections);
        this.streaming = streaming;
    }

    /** The app sees the host that the client has asked for, not its own address. */
    @Override
    public Future<HttpClientRequest> create(ProxyContext context) {
        return requests.open(context, context.get(REPEATED, Boolean.class) != null)
                .map(attempt -> {
                    context.set(ATTEMPT, attempt);
                    HttpClientRequest request = attempt.request();
                    AppCodec codec = attempt.codec();
                    HttpServerRequest clientRequest = context.request().proxiedRequest();
                    request.response().onSuccess(answer -> {
                        // An overdue reload already has its response.
                        if (!clientRequest.response().ended()) {
                            // Replaces the proxy's handler, which also resets a complete exchange.
                            clientRequest.response().exceptionHandler(failure -> AppCodec.abort(request));
                        }
                        if (codec == null && !tryReserveHead(answer)) {
                            context.set(NO_MEMORY, answer);
                        }
                        hideCacheControl(context, answer.headers());
                        streaming.answered(context, answer, codec != null && codec.isFollowed());
                    });
                    if (codec == null) {
                        request.earlyHintsHandler(hints -> InterimResponses.send(clientRequest, hints));
                    } else {
                        codec.use(request);
                        codec.tellInterim(interim -> InterimResponses.send(clientRequest, interim));
                        Forwarding.joinCookies(context.request().headers(), clientRequest);
                    }
                    streaming.begin(clientRequest, request);
                    Unanswered.markSent(context, () -> AppCodec.abort(request));
                    watchClient(context, attempt);
                    return Forwarding.keepHost(request, clientRequest);
                });
    }

    /** The proxy is about to set a handler that resets the request when its client leaves. A write must never see that handler. */
    private void watchClient(ProxyContext context, Attempt attempt) {
        HttpClientRequest request = attempt.request();
        Body body = context.request().getBody();
        Upload upload = new Upload(
                attempt,
                context.request().proxiedRequest().version(),
                body == null ? 0 : body.length(),
                stalled,
                () -> Unanswered.markCanceled(context));
        if (body != null && body.stream() instanceof RequestBody stream) {
            stream.sendThrough(upload, () -> {
                if (!RequestBody.isPossible(context.request().proxiedRequest())) {
                    // The proxy would announce chunks for each GET of HTTP/2, which some apps reject.
                    request.setChunked(false);
                }
                keepAfterDisconnect(context, request, upload, stream::forget);
            });
        } else if (Unanswered.keptAfterDisconnect(context) != null) {
            Vertx.currentContext().runOnContext(later -> keepAfterDisconnect(context, request, upload, () -> {}));
        }
    }

    private void keepAfterDisconnect(ProxyContext context, HttpClientRequest request, Upload upload, Runnable onLeft) {
        HttpServerRequest client = context.request().proxiedRequest();
        if (request.response().isComplete() || client.response().ended()) {
            return;
        }
        Duration kept = Unanswered.keptAfterDisconnect(context);
        if (kept == null) {
            client.response().exceptionHandler(failure -> {
                upload.cancel();
                // Also frees the connection of a request that has sent nothing.
                request.reset();
            });
            return;
        }
        Context eventLoop = Vertx.currentContext();
        AtomicBoolean left = new AtomicBoolean();
        client.response().exceptionHandler(failure -> {
            // A reset connection reports two failures.
            if (left.getAndSet(true)) {
                return;
            }
            onLeft.run();
            Runnable cancel = () -> eventLoop.runOnContext(now -> {
                if (!request.response().isComplete()) {
                    upload.cancel();
                }
            });
            inFlight.awaitWithoutClient(client, upload.bytes(), request.response(), cancel);
            long timer = eventLoop.owner().setTimer(kept.toMillis(), late -> cancel.run());
            request.response().onComplete(head -> eventLoop.owner().cancelTimer(timer));
        });
    }

    /** The proxy fails where it can't read how long an answer is fresh, which it need not know. */
    private static void hideCacheControl(ProxyContext context, MultiMap headers) {
        context.set(CACHE_CONTROL, headers.getAll(HttpHeaders.CACHE_CONTROL));
        headers.remove(HttpHeaders.CACHE_CONTROL);
    }

    @Override
    public Future<ProxyResponse> handleProxyRequest(ProxyContext context) {
        Body body = context.request().getBody();
        HttpServerRequest clientRequest = context.request().proxiedRequest();
        boolean isHttp2 = clientRequest.version() == HttpVersion.HTTP_2;
        if (body == null
                || !(isHttp2 || RequestBody.isPossible(clientRequest) || Attempt.announcesBody(clientRequest))) {
            return send(context, null, 1);
        }
        RequestBody kept = new RequestBody(
                isHttp2
                        ? new WindowedStream(body.stream(), clientRequest.connection(), clientRequest.streamId())
                        : body.stream(),
                inFlight.keptBodies().new Copy(),
                Attempt.isRepeatable(clientRequest));
        context.request().setBody(Body.body(kept, body.length()));
        return send(context, kept, 1).andThen(done -> kept.forget());
    }

    /** @param body null for a request that has none */
    private Future<ProxyResponse> send(ProxyContext context, RequestBody body, int attempts) {
        context.set(ATTEMPT, null);
        return sendOnce(context).recover(failure -> {
            HttpServerRequest client = context.request().proxiedRequest();
            Attempt attempt = context.get(ATTEMPT, Attempt.class);
            boolean wanted = !client.response().closed()
                    && !client.response().ended()
                    && !Unanswered.isAborted(context)
                    && !Unanswered.isCanceled(context);
            boolean unprocessed = attempt != null && attempt.wasUnprocessed(failure);
            boolean repeatable = context.get(REPEATED, Boolean.class) == null
                    && Attempt.wasClosed(failure)
                    && Attempt.isRepeatable(client);
            if (unprocessed) {
                Unanswered.markUnprocessed(context);
            }
            if (wanted
                    && (unprocessed || repeatable)
                    && attempts < MAX_ATTEMPTS
                    && (body == null || body.tryRewind())) {
                if (!unprocessed) {
                    context.set(REPEATED, true);
                } else if (attempt.codec() != null) {
                    // No pending write may still reach the app.
                    attempt.request().reset();
                }
                if (body == null) {
                    // The proxy has read the empty body to its end.
                    context.request().setBody(null);
                }
                return send(context, body, attempts + 1);
            }
            if (wanted && attempt != null && attempt.codec() == null) {
                streaming.failed(
                        context, unprocessed ? new StreamResetException(Http2Error.REFUSED_STREAM.code()) : failure);
            }
            if (body != null && body.hasUnsentBytes()) {
                // The sidecar itself may have closed the stalled connection.
                Unanswered.markCanceled(context);
            }
            return failed(client, failure);
        });
    }

    /** An HTTP/2 connection cannot wait for memory as {@link LargeHeadGate} does, because all its streams would stall. */
    private boolean tryReserveHead(HttpClientResponse answer) {
        int size = 0;
        for (Map.Entry<String, String> header : answer.headers()) {
            size += header.getKey().length() + header.getValue().length();
        }
        int reserved = size;
        if (reserved <= LargeHeadBudget.FREE_BYTES) {
            return true;
        }
        if (!connections.largeHeads().tryReserve(reserved)) {
            return false;
        }
        answer.end().onComplete(end -> connections.largeHeads().release(reserved));
        return true;
    }

    private Future<ProxyResponse> sendOnce(ProxyContext context) {
        return context.sendRequest().compose(response -> {
            HttpClientResponse shed = context.get(NO_MEMORY, HttpClientResponse.class);
            if (shed == null) {
                return Future.succeededFuture(streaming.withOwnWindow(context, response));
            }
            shed.headers().clear();
            shed.exceptionHandler(reset -> {}).resume().request().reset();
            return Future.failedFuture(UnreadableResponseException.ofMemory());
        });
    }

    private Future<ProxyResponse> failed(HttpServerRequest clientRequest, Throwable failure) {
        UnreadableResponseException unreadable = UnreadableResponseException.of(failure);
        if (unreadable != null
                && (!unreadable.getMessage().equals(lastWarning)
                        || System.nanoTime() - lastWarned > WARNING_INTERVAL.toNanos())) {
            lastWarning = unreadable.getMessage();
            lastWarned = System.nanoTime();
            LOG.warn(
                    "cannot read the app's response to {} {}: {}",
                    clientRequest.method(),
                    Masks.text(clientRequest.path()),
                    lastWarning);
        }
        return Future.failedFuture(failure);
    }

    @Override
    public Future<Void> handleProxyResponse(ProxyContext context) {
        MultiMap headers = context.response().headers();
        // Clients of HTTP/2 refuse answers with it.
        Forwarding.removeHopByHop(headers);
        List<?> cacheControl = context.get(CACHE_CONTROL, List.class);
        if (cacheControl != null) {
            cacheControl.forEach(value -> headers.add(HttpHeaders.CACHE_CONTROL, (String) value));
        }
        return context.sendResponse();
    }
}
