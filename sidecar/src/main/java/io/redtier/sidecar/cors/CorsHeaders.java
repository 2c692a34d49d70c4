package io.redtier.sidecar.cors;

import io.redtier.httprules.request.Requests;
import io.redtier.sidecar.cors.CorsMemory.CorsPermission;
import io.redtier.sidecar.cors.CorsMemory.Key;
import io.redtier.sidecar.http.AppPool;
import io.redtier.sidecar.http.Forwarding;
import io.redtier.sidecar.http.Problem;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.httpproxy.ProxyContext;
import io.vertx.httpproxy.ProxyInterceptor;
import io.vertx.httpproxy.ProxyResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Adds the app's CORS headers to responses of the sidecar itself: without them a browser tells its scripts that the network has
 * failed. They are those that the app last sent for the same origin and path; else it is asked with a preflight. For one event
 * loop.
 */
public final class CorsHeaders implements ProxyInterceptor {
    private static final String ASKS_FOR_METHOD = "Access-Control-Request-Method";
    private static final String UNANSWERED = "redtier.unanswered";
    private static final int BAD_GATEWAY = 502;
    private static final Duration LONGEST = Duration.ofSeconds(1);
    /** Between two preflights in the long run, so that a flood of rejected requests does not become one of these. */
    private static final long STEP_NANOS = Duration.ofMillis(50).toNanos();

    private static final long BURST_NANOS = 20 * STEP_NANOS;

    private final CorsMemory memory;
    private final AppPool app;
    private final Map<Key, Future<CorsPermission>> asking = new HashMap<>();
    private long nextNanos = System.nanoTime() - BURST_NANOS;

    /** @param app with new connections, on which nothing can go wrong that has to be tried again */
    public CorsHeaders(CorsMemory memory, AppPool app) {
        this.memory = memory;
        this.app = app;
    }

    @Override
    public Future<ProxyResponse> handleProxyRequest(ProxyContext context) {
        HttpServerRequest request = context.request().proxiedRequest();
        return request.headers().contains(HttpHeaders.ORIGIN)
                ? context.sendRequest()
                        .onSuccess(answer -> learn(request, answer.getStatusCode(), answer.headers()))
                        .onFailure(failure -> context.set(UNANSWERED, true))
                : context.sendRequest();
    }

    /** The app can't be asked for those of a response in its place. */
    @Override
    public Future<Void> handleProxyResponse(ProxyContext context) {
        if (context.response().getStatusCode() == BAD_GATEWAY && context.get(UNANSWERED, Boolean.class) != null) {
            of(context.request().proxiedRequest(), false)
                    .onSuccess(permission -> permission.addTo(context.response().headers()));
        }
        return context.sendResponse();
    }

    private void learn(HttpServerRequest request, int status, MultiMap headers) {
        CorsPermission permission = CorsPermission.of(headers);
        // An answer that is not the app's usual one may lack them though others have them.
        if (permission.isNone() && (status < 200 || status > 299)) {
            return;
        }
        if (Requests.isPreflight(request)) {
            Key.of(request, request.getHeader(ASKS_FOR_METHOD)).ifPresent(key -> memory.allowed(key, permission));
        } else {
            Key.of(request, request.method().name()).ifPresent(key -> memory.answered(key, permission));
        }
    }

    /**
     * Answers a request in place of the app.
     *
     * @param mayAsk whether the app may hear of the request
     */
    public void answer(HttpServerRequest request, Problem problem, boolean mayAsk) {
        of(request, mayAsk).onSuccess(permission -> {
            if (!request.response().closed()) {
                permission.addTo(request.response().headers());
                problem.answer(request);
            }
        });
    }

    /** Those for a response to the request; never fails, and is complete at once where the app is not asked. */
    private Future<CorsPermission> of(HttpServerRequest request, boolean mayAsk) {
        Optional<Key> found = Key.of(request, request.method().name());
        if (found.isEmpty()) {
            return Future.succeededFuture(CorsPermission.NONE);
        }
        Key key = found.get();
        Optional<CorsPermission> known = memory.find(key);
        if (known.isPresent()) {
            return Future.succeededFuture(known.get());
        }
        Future<CorsPermission> pending = asking.get(key);
        if (pending != null) {
            return pending;
        }
        if (!mayAsk || key.isOfSameHost() || !takeTurn()) {
            return Future.succeededFuture(memory.ofSibling(key));
        }
        pending = ask(request, key);
        if (!pending.isComplete()) {
            asking.put(key, pending);
            pending.onComplete(answer -> asking.remove(key));
        }
        return pending;
    }

    private boolean takeTurn() {
        long now = System.nanoTime();
        if (nextNanos - now > 0) {
            return false;
        }
        nextNanos = Math.max(nextNanos, now - BURST_NANOS) + STEP_NANOS;
        return true;
    }

    private Future<CorsPermission> ask(HttpServerRequest request, Key key) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap();
        request.headers().forEach((name, value) -> {
            if (name.regionMatches(true, 0, "X-Forwarded-", 0, "X-Forwarded-".length())) {
                headers.add(name, value);
            }
        });
        Forwarding.addForwarded(headers, request);
        headers.set("Origin", key.origin()).set(ASKS_FOR_METHOD, key.method());
        return app.request(
                        request,
                        headers,
                        new RequestOptions()
                                .setMethod(HttpMethod.OPTIONS)
                                .setURI(Requests.originForm(request.uri()))
                                .setTimeout(LONGEST.toMillis()))
                .compose(preflight -> {
                    if (request.authority() != null) {
                        preflight.authority(request.authority());
                    }
                    preflight.headers().addAll(headers);
                    return preflight.send().map(answer -> {
                        answer.exceptionHandler(reset -> {});
                        preflight.reset();
                        return answered(key, answer);
                    });
                })
                .recover(failure -> Future.succeededFuture(memory.ofSibling(key)));
    }

    /** An app need not know of preflights to let scripts read what needs none. */
    private CorsPermission answered(Key key, HttpClientResponse answer) {
        CorsPermission permission = CorsPermission.of(answer.headers());
        int status = answer.statusCode();
        if (permission.isNone() && (status == 404 || status == 405 || status >= 500)) {
            return memory.ofSibling(key);
        }
        memory.allowed(key, permission);
        return permission;
    }
}
