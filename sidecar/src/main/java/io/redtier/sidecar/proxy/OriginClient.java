package io.redtier.sidecar.proxy;

import io.redtier.runtime.mask.Masks;
import io.redtier.sidecar.http.AppPool;
import io.redtier.sidecar.http.Forwarding;
import io.redtier.sidecar.http.Unanswered;
import io.redtier.sidecar.http.UnreadableResponseException;
import io.redtier.sidecar.internals.Channels;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.StreamResetException;
import io.vertx.core.net.HostAndPort;
import io.vertx.httpproxy.Body;
import io.vertx.httpproxy.OriginRequestProvider;
import io.vertx.httpproxy.ProxyContext;
import io.vertx.httpproxy.ProxyInterceptor;
import io.vertx.httpproxy.ProxyResponse;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to the app, as the last interceptor. An app may close a connection just when it is reused, so what can be
 * retried is, on a new connection, and what can't gets none that was idle for long. For one event loop.
 */
final class OriginClient implements ProxyInterceptor, OriginRequestProvider {
    private static final Logger LOG = LoggerFactory.getLogger(OriginClient.class);
    private static final Duration WARNING_INTERVAL = Duration.ofSeconds(1);

    private static final Set<HttpMethod> SAFE = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);
    /** Shorter than the 2 s after which gunicorn closes a connection, and the 5 s of others. */
    private static final Duration LONG_IDLE = Duration.ofSeconds(1);

    private static final String RETRY = "redtier.retry";
    private static final String NO_MEMORY = "redtier.no-memory";
    private static final String CACHE_CONTROL = "redtier.cache-control";

    private final AppConnections connections;
    private final RequestOptions toTheApp;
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
        this.toTheApp = new RequestOptions();
        this.streaming = streaming;
    }

    private boolean needsNewConnection(ProxyContext context) {
        return context.get(RETRY, Boolean.class) != null || !connections.areTrusted();
    }

    /** The app sees the host that the client has asked for, not its own address. */
    @Override
    public Future<HttpClientRequest> create(ProxyContext context) {
        AppPool chosen = needsNewConnection(context) ? connections.unpooled() : connections.pooled();
        return chosen.request(context, toTheApp).compose(request -> {
            HttpServerRequest clientRequest = context.request().proxiedRequest();
            if (clientRequest.response().closed()
                    || clientRequest.response().ended()
                    || Unanswered.isAborted(context)) {
                release(request);
                return Future.failedFuture(new HttpClosedException("the client disconnected"));
            }
            AppCodec codec = AppCodec.of(request.connection());
            if (!isUsable(request, codec, clientRequest)) {
                request.connection().close();
                return create(context);
            }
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
                request.earlyHintsHandler(hints -> InterimResponses.hint(clientRequest, hints));
            } else {
                codec.use(request);
                codec.tellInterim(interim -> InterimResponses.send(clientRequest, interim));
            }
            streaming.begin(clientRequest, request);
            Unanswered.markSent(context, () -> AppCodec.abort(request));
            watchClient(context, request);
            HostAndPort host = clientRequest.authority();
            return Future.succeededFuture(host == null ? request : request.authority(host));
        });
    }

    /** The proxy is about to set a handler that resets the request when its client leaves. A write must never see that handler. */
    private void watchClient(ProxyContext context, HttpClientRequest request) {
        Body body = context.request().getBody();
        Upload upload =
                new Upload(request, body == null ? 0 : body.length(), stalled, () -> Unanswered.markCanceled(context));
        if (body != null && body.stream() instanceof RequestBody stream) {
            stream.sendThrough(upload, () -> {
                if (!RequestBody.isPossible(context.request().proxiedRequest())) {
                    // The proxy would announce chunks for each GET of HTTP/2, which some apps reject.
                    request.setChunked(false);
                }
                keepAfterDisconnect(context, request, upload);
            });
        } else if (Unanswered.keptAfterDisconnect(context) != null) {
            Vertx.currentContext().runOnContext(later -> keepAfterDisconnect(context, request, upload));
        }
    }

    private void keepAfterDisconnect(ProxyContext context, HttpClientRequest request, Upload upload) {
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

    /** What can't be retried is worth a closer look at the connection. HTTP/2 tells before it closes one. */
    private static boolean isUsable(HttpClientRequest request, AppCodec codec, HttpServerRequest clientRequest) {
        return codec == null
                || codec.isOpen() && (isRetryable(clientRequest) || !wasIdleForLong(request) && codec.isQuiet());
    }

    private static boolean wasIdleForLong(HttpClientRequest request) {
        long last = Channels.lastResponseMillis(request.connection());
        return last > 0 && System.currentTimeMillis() - last > LONG_IDLE.toMillis();
    }

    /** Else the connection would stay taken. A stream of HTTP/2 is free again when it ends, so it has to begin. */
    private static void release(HttpClientRequest request) {
        if (request.version() == HttpVersion.HTTP_2) {
            request.writeHead();
        }
        request.reset();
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
        if (body != null && (clientRequest.version() == HttpVersion.HTTP_2 || RequestBody.isPossible(clientRequest))) {
            context.request().setBody(Body.body(new RequestBody(body.stream()), body.length()));
        }
        return send(context).recover(failure -> {
            Body sent = context.request().getBody();
            if (sent != null && sent.stream() instanceof RequestBody stream && stream.hasUnsentBytes()) {
                // The sidecar itself may have closed the stalled connection.
                Unanswered.markCanceled(context);
            }
            if (!wasClosed(failure) || !isRetryable(clientRequest) || Unanswered.isAborted(context)) {
                return failed(clientRequest, failure);
            }
            context.set(RETRY, true);
            // Has been read to its end, which was its beginning.
            context.request().setBody(null);
            return send(context).recover(again -> failed(clientRequest, again));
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

    private static Future<ProxyResponse> send(ProxyContext context) {
        return context.sendRequest().compose(response -> {
            HttpClientResponse shed = context.get(NO_MEMORY, HttpClientResponse.class);
            if (shed == null) {
                return Future.succeededFuture(response);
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

    private static boolean wasClosed(Throwable failure) {
        // The proxy resets a request that it cannot write.
        return failure instanceof HttpClosedException
                || failure instanceof StreamResetException && failure.getCause() instanceof ClosedChannelException
                || failure instanceof IOException
                        && !(failure instanceof ConnectException)
                        && !UnreadableResponseException.isTooLarge(failure);
    }

    private static boolean isRetryable(HttpServerRequest clientRequest) {
        return SAFE.contains(clientRequest.method())
                && !clientRequest.headers().contains(HttpHeaders.TRANSFER_ENCODING)
                && "0".equals(Objects.requireNonNullElse(clientRequest.getHeader(HttpHeaders.CONTENT_LENGTH), "0"))
                && !clientRequest.response().closed()
                && !clientRequest.response().ended();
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
