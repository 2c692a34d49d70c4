package io.redtier.sidecar.ratelimit;

import io.redtier.httprules.request.Requests;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.sidecar.http.Forwarding;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.Semaphore;

/** Refunds what a gateway has counted for requests that the sidecar rejects without asking its limits. Thread-safe. */
public final class TicketRefunds {
    /** The sidecar also rejects requests for lack of memory, so their refunds must not pile up. */
    private static final int MAX_PENDING = 512;

    private final ProxyRateLimiter limiter;
    private final Semaphore pending = new Semaphore(MAX_PENDING);

    public TicketRefunds(ProxyRateLimiter limiter) {
        this.limiter = limiter;
    }

    /** Starts the refund, if the request has a ticket. */
    public void rejected(HttpServerRequest request) {
        if (request.headers().contains(Forwarding.TICKET) && pending.tryAcquire()) {
            limiter.refundTicket(Requests.uncheckedAttributes(request))
                    .whenComplete((refunded, failure) -> pending.release());
        }
    }
}
