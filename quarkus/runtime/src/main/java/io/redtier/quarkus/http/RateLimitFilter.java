package io.redtier.quarkus.http;

import io.quarkus.runtime.BlockingOperationControl;
import io.redtier.quarkus.Workers;
import io.redtier.runtime.AdmittedRequest;
import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimitHeaders;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.RequestAttributes;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.util.List;
import org.jboss.resteasy.reactive.server.core.ResteasyReactiveRequestContext;
import org.jboss.resteasy.reactive.server.spi.ResteasyReactiveContainerRequestContext;

/**
 * Checks every request for an endpoint against the limits, refuses those over one with a {@link RateLimitedException}, lets
 * those wait that came too early for a queue, and tells all others what is left. The {@link Decision} is a property of the
 * request, named as its class, for filters that come later.
 */
@Singleton
public class RateLimitFilter implements ContainerRequestFilter, ContainerResponseFilter {
    private static final String DECISION = Decision.class.getName();
    private static final String ADMITTED = AdmittedRequest.class.getName();

    private final RequestLimits limits;

    @Inject
    RateLimitFilter(RequestLimits limits) {
        this.limits = limits;
    }

    @Override
    public void filter(ContainerRequestContext context) {
        if (!limits.isEnabled()) {
            return;
        }
        var request = (ResteasyReactiveContainerRequestContext) context;
        var server = (ResteasyReactiveRequestContext) request.getServerRequestContext();
        RequestAttributes attributes =
                limits.attributes(context, server.serverRequest().unwrap(HttpServerRequest.class));
        if (BlockingOperationControl.isBlockingAllowed()) {
            pass(context, follow(context, server, limits.check(attributes)));
            return;
        }
        // The endpoint runs on an event loop, which others need meanwhile.
        request.suspend();
        Workers.call(() -> pass(context, follow(context, server, limits.check(attributes))))
                .subscribe()
                .with(passed -> request.resume(), request::resume);
    }

    /** Arranges that the request's permits are released when it is complete, or when its client disconnects. */
    private Decision follow(ContainerRequestContext context, ResteasyReactiveRequestContext server, Decision decision) {
        limits.limiter().track(decision).ifPresent(admitted -> {
            context.setProperty(ADMITTED, admitted);
            server.registerCompletionCallback(failure -> admitted.finish());
            // Quarkus never completes a request whose client disconnects from a streamed response.
            follow(server.serverRequest().unwrap(RoutingContext.class), admitted);
        });
        return decision;
    }

    /** Reports the status and the end of a response. */
    static void follow(RoutingContext routing, AdmittedRequest admitted) {
        routing.addEndHandler(end -> admitted.finish());
        routing.addHeadersEndHandler(head -> {
            if (!routing.response().closed() && !isDisconnected(routing.request())) {
                admitted.responded(routing.response().getStatusCode());
            }
        });
        if (routing.response().closed() || isDisconnected(routing.request())) {
            admitted.finish();
        }
    }

    /** Vert.x starts a pipelined request even on a closed connection, and does not mark its response as closed. */
    private static boolean isDisconnected(HttpServerRequest request) {
        return request.connection() instanceof ConnectionBase connection
                && !connection.channel().isActive();
    }

    private static Decision pass(ContainerRequestContext context, Decision decision) {
        context.setProperty(DECISION, decision);
        if (!decision.allowed()) {
            throw new RateLimitedException(decision);
        }
        try {
            decision.awaitTurn();
        } catch (InterruptedException e) {
            // The server stops; the request goes on at once, since nothing more comes after it.
            Thread.currentThread().interrupt();
        }
        return decision;
    }

    /** What a method has counted, and refused, is told already. */
    @Override
    public void filter(ContainerRequestContext context, ContainerResponseContext response) {
        for (String name : limits.limiter().costHeaders()) {
            List<Object> costs = response.getHeaders().remove(name);
            if (costs != null && context.getProperty(ADMITTED) instanceof AdmittedRequest admitted) {
                costs.forEach(cost -> admitted.report(name, String.valueOf(cost)));
            }
        }
        if (context.getProperty(DECISION) instanceof Decision decision
                && !response.getHeaders().containsKey("RateLimit")) {
            RateLimitHeaders.of(decision).forEach(response.getHeaders()::putSingle);
        }
    }
}
