package io.redtier.sample.problem;

import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jboss.resteasy.reactive.server.ServerResponseFilter;

/**
 * Answers in time whatever a request waits for, be it a thread of its own: each wait has a bound, but many of them add up. What was
 * begun goes on, and so does an answer that has begun, such as a stream of events.
 */
public class AnswerTimeLimit {
    /** After the correlation id and {@link OverloadFilter}, before all else. */
    private static final int PRIORITY = 999;

    private static final String ANSWER = AnswerTimeLimit.class.getName();
    private static final int UNAVAILABLE = 503;
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final RouterProblems problems;
    private final Duration limit;

    AnswerTimeLimit(RouterProblems problems, @ConfigProperty(name = "shop.answer-time-limit") Duration limit) {
        this.problems = problems;
        this.limit = limit;
    }

    void register(@Observes Filters filters) {
        filters.register(this::watch, PRIORITY);
    }

    // Not Vert.x' TimeoutHandler: Quarkus answers its failures without a word, and streams would be late, too.
    private void watch(RoutingContext request) {
        long timer = request.vertx().setTimer(limit.toMillis(), id -> refuse(request));
        request.addHeadersEndHandler(begun -> request.vertx().cancelTimer(timer));
        request.next();
    }

    /** Who had to wait for a thread for so long is not served any more: the threads are for those who still wait. */
    @ServerRequestFilter(priority = Priorities.AUTHENTICATION)
    Response skip(ContainerRequestContext request, HttpServerRequest connection) {
        request.setProperty(ANSWER, connection.response());
        return isAnswered(request) ? Response.noContent().build() : null;
    }

    /** An answer that comes too late is for nobody, and to write it would be an error. */
    @ServerResponseFilter
    void drop(ContainerRequestContext request, ContainerResponseContext response) {
        if (isAnswered(request)) {
            response.setEntity(null);
        }
    }

    private static boolean isAnswered(ContainerRequestContext request) {
        return request.getProperty(ANSWER) instanceof HttpServerResponse answer && answer.headWritten();
    }

    private void refuse(RoutingContext request) {
        if (request.response().headWritten() || request.response().closed()) {
            return;
        }
        request.response().putHeader(HttpHeaders.RETRY_AFTER, Long.toString(RETRY.toSeconds()));
        problems.answer(
                request,
                Problem.of(
                        "too-slow",
                        "Too slow",
                        UNAVAILABLE,
                        "there was no answer in time, and a change may be done or not; look, or try again in "
                                + RETRY.toSeconds() + " s"));
    }
}
