package io.redtier.spring.web;

import io.redtier.runtime.AdmittedRequest;
import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimitHeaders;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.policy.UntrustedProxies;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.spring.http.ClientRequest;
import io.redtier.spring.http.ProbeEndpoints;
import io.redtier.spring.http.Refusal;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.Principal;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.core.Ordered;
import org.springframework.web.cors.CorsUtils;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Checks requests against the limits of the policy document, which say themselves which requests they count; refuses those over a
 * limit, lets those wait that came too early for a queue, and tells all others what is left. A request holds its
 * permits until it is complete. The {@link Decision} is an attribute of the request, named as its class.
 */
final class RateLimitFilter extends OncePerRequestFilter implements Ordered {

    private static final long MAX_WAIT_MILLIS = 500;

    private final ProxyRateLimiter limiter;
    private final List<Network> proxies;
    private final UntrustedProxies untrusted;
    private final ProbeEndpoints probes;
    private final AppCors cors;
    private final int order;

    /** @param proxies whose X-Forwarded-For is believed */
    RateLimitFilter(
            ProxyRateLimiter limiter,
            List<Network> proxies,
            UntrustedProxies untrusted,
            ProbeEndpoints probes,
            AppCors cors,
            int order) {
        this.cors = cors;
        this.limiter = limiter.withPermits();
        this.proxies = proxies;
        this.untrusted = untrusted;
        this.probes = probes;
        this.order = order;
    }

    @Override
    public int getOrder() {
        return order;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Decision decision = limiter.check(probes.exempt(read(request).attributes(proxies, untrusted)));
        if (!decision.allowed()) {
            cors.apply(request, response);
            send(response, Refusal.of(decision, request.getContentType()));
            return;
        }
        AdmittedRequest admitted = limiter.track(decision).orElse(null);
        try {
            Set<String> costHeaders = limiter.costHeaders();
            proceed(
                    request,
                    costHeaders.isEmpty() ? response : new CostReportingResponse(response, costHeaders, admitted),
                    chain,
                    decision);
            // After an exception the request stays counted, because an outer filter may still answer 401 or 403.
            if (admitted != null && !request.isAsyncStarted()) {
                admitted.responded(response.getStatus());
            }
        } finally {
            if (admitted != null && request.isAsyncStarted()) {
                request.getAsyncContext().addListener(new FinishOnComplete(admitted, response, new AtomicBoolean()));
            } else if (admitted != null) {
                // The client's next request then finds the cost and the free permit, unless the response is already
                // complete.
                admitted.finish()
                        .toCompletableFuture()
                        .completeOnTimeout(null, MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS)
                        .join();
            }
        }
    }

    /** The container completes an asynchronous request after a timeout or an error too. */
    private record FinishOnComplete(AdmittedRequest admitted, HttpServletResponse response, AtomicBoolean failed)
            implements AsyncListener {
        @Override
        public void onComplete(AsyncEvent event) {
            if (!failed.get()) {
                admitted.responded(response.getStatus());
            }
            admitted.finish();
        }

        @Override
        public void onTimeout(AsyncEvent event) {}

        @Override
        public void onError(AsyncEvent event) {
            failed.set(true);
            admitted.finish();
        }

        /** A new asynchronous cycle drops the listeners. */
        @Override
        public void onStartAsync(AsyncEvent event) {
            event.getAsyncContext().addListener(this);
        }
    }

    private static void proceed(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain, Decision decision)
            throws ServletException, IOException {
        request.setAttribute(Decision.class.getName(), decision);
        RateLimitHeaders.of(decision).forEach(response::setHeader);
        try {
            decision.awaitTurn();
        } catch (InterruptedException e) {
            // The server stops: the request goes on at once, since none comes after it.
            Thread.currentThread().interrupt();
        }
        chain.doFilter(request, response);
    }

    static void send(HttpServletResponse response, Refusal refusal) throws IOException {
        response.setStatus(refusal.status());
        refusal.headers().forEach(response::setHeader);
        response.getOutputStream().write(refusal.body());
    }

    private static ClientRequest read(HttpServletRequest request) {
        Principal user = request.getUserPrincipal();
        return new ClientRequest(
                request.getMethod(),
                path(request),
                request.getRequestURI(),
                request.getQueryString(),
                request.getRemoteAddr(),
                user == null ? null : user.getName(),
                CorsUtils.isPreFlightRequest(request),
                name -> Collections.list(request.getHeaders(name)));
    }

    /** As the servlet container has decoded and normalized it. */
    private static String path(HttpServletRequest request) {
        String rest = request.getPathInfo();
        // That of the request is as the client wrote it.
        return request.getServletContext().getContextPath() + request.getServletPath() + (rest == null ? "" : rest);
    }
}
