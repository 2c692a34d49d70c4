package io.redtier.spring.web;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimitHeaders;
import io.redtier.runtime.RateLimiter;
import io.redtier.runtime.document.Network;
import io.redtier.spring.http.ClientRequest;
import io.redtier.spring.http.Refusal;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.Principal;
import java.util.Collections;
import java.util.List;
import org.springframework.core.Ordered;
import org.springframework.web.cors.CorsUtils;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Checks requests against the limits of the policy document, which say themselves which requests they count; refuses those over a
 * limit, lets those wait that came too early for a queue, and tells all others what is left.
 */
final class RateLimitFilter extends OncePerRequestFilter implements Ordered {

    private final RateLimiter limiter;
    private final List<Network> proxies;
    private final int order;

    /** @param proxies whose X-Forwarded-For is believed */
    RateLimitFilter(RateLimiter limiter, List<Network> proxies, int order) {
        this.limiter = limiter;
        this.proxies = proxies;
        this.order = order;
    }

    @Override
    public int getOrder() {
        return order;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Decision decision = limiter.check(read(request).attributes(proxies));
        if (!decision.allowed()) {
            send(response, Refusal.of(decision, request.getContentType()));
            return;
        }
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
