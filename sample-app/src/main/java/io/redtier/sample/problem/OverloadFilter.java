package io.redtier.sample.problem;

import io.quarkus.vertx.http.HttpServerStart;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.redtier.sample.problem.ThreadBacklog.Verdict;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Rejects the requests that the threads cannot keep up with. Quarkus would queue them until the heap is full. */
@Singleton
public class OverloadFilter {
    /** After the correlation id, and before {@link AnswerTimeLimit}. */
    private static final int PRIORITY = 1000;

    private static final Problem OVERLOADED =
            Problem.of("overloaded", "Overloaded", 503, "the request was not started; try again in 1 s");

    private final RouterProblems problems;
    private final ScheduledExecutorService threads;
    private final ThreadBacklog backlog;

    OverloadFilter(
            RouterProblems problems,
            ScheduledExecutorService threads,
            @ConfigProperty(name = "shop.overload-after") Duration overloadAfter) {
        this.problems = problems;
        this.threads = threads;
        this.backlog = new ThreadBacklog(overloadAfter);
    }

    void register(@Observes Filters filters) {
        filters.register(this::admit, PRIORITY);
    }

    void guardConnections(@ObservesAsync HttpServerStart start, Vertx vertx) {
        ConnectionGate.install(vertx, () -> backlog.isBehind(System.nanoTime()));
    }

    private void admit(RoutingContext request) {
        // Probes and metrics matter most in an overload.
        boolean management = String.valueOf(request.request().path()).startsWith("/q/");
        Verdict verdict = management ? Verdict.ADMIT : backlog.arrive(System.nanoTime());
        if (verdict == Verdict.REJECT) {
            // No endpoint has matched yet, and each distinct path would become a series of the HTTP metrics.
            Vertx.currentContext().putLocal("UrlPathTemplate", "/overloaded");
            // Discards the body, so that the connection can take the next request.
            request.request().resume();
            request.response().putHeader(HttpHeaders.RETRY_AFTER, "1");
            problems.answer(request, OVERLOADED);
            return;
        }
        if (verdict == Verdict.ADMIT_WITH_MARKER) {
            // Without enough CPU, requests already wait for the event loop. A timer waits there too.
            request.vertx().setTimer(1, timer -> threads.execute(backlog::markerRan));
        }
        request.next();
    }
}
