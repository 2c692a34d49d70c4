package io.redtier.sidecar.http;

import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientRequest;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens requests on the preferred route to the app, or on that of the other IP family if it is refused. For one event loop. */
final class AppDialer {
    private static final Logger LOG = LoggerFactory.getLogger(AppDialer.class);
    private static final AtomicBoolean WARNED = new AtomicBoolean();

    /** Then the preferred route is tried again: an app that listens on both families may trust only one as its proxy. */
    private static final long FALLBACK_NANOS = Duration.ofSeconds(1).toNanos();

    private final AppRoute preferred;
    /** Null if the app has one address. */
    private final AppRoute fallback;

    private long fallbackUntil = System.nanoTime();

    AppDialer(List<AppRoute> routes) {
        preferred = routes.get(0);
        fallback = routes.size() > 1 ? routes.get(1) : null;
    }

    Future<HttpClientRequest> request(Function<AppRoute, Future<HttpClientRequest>> open) {
        if (fallback == null) {
            return preferred.looksLocal()
                    ? open.apply(preferred).onSuccess(request -> warn(preferred))
                    : open.apply(preferred);
        }
        boolean fallbackFirst = fallbackUntil - System.nanoTime() > 0;
        return open.apply(fallbackFirst ? fallback : preferred).recover(failure -> {
            if (!isRefusal(failure)) {
                return Future.failedFuture(failure);
            }
            Future<HttpClientRequest> second = fallbackFirst
                    ? open.apply(preferred).onSuccess(request -> fallbackUntil = System.nanoTime())
                    : open.apply(fallback).compose(request -> confirmFallback(request, open));
            return second.recover(other -> Future.failedFuture(failure));
        });
    }

    /** An app that started between the two attempts listens on both addresses, and must not see a local client. */
    private Future<HttpClientRequest> confirmFallback(
            HttpClientRequest request, Function<AppRoute, Future<HttpClientRequest>> open) {
        if (!fallback.looksLocal()) {
            return useFallback(request);
        }
        return open.apply(preferred).transform(again -> {
            if (again.failed() && isRefusal(again.cause())) {
                warn(fallback);
                return useFallback(request);
            }
            request.exceptionHandler(closed -> {}).connection().close();
            return again.failed() ? Future.failedFuture(again.cause()) : Future.succeededFuture(again.result());
        });
    }

    private Future<HttpClientRequest> useFallback(HttpClientRequest request) {
        fallbackUntil = System.nanoTime() + FALLBACK_NANOS;
        return Future.succeededFuture(request);
    }

    static boolean isRefusal(Throwable failure) {
        return failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
    }

    private static void warn(AppRoute route) {
        if (!WARNED.getAndSet(true)) {
            LOG.warn(
                    "no address of the pod can connect to the app on {}, so the app sees all clients come from the"
                            + " loopback address {}; if the app has pages for localhost, make it listen on the pod's IP"
                            + " family, and with hostNetwork set REDTIER_APP_HOST to the node's address",
                    route.target().host(),
                    route.source());
        }
    }
}
