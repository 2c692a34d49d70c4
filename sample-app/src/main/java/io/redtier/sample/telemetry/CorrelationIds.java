package io.redtier.sample.telemetry;

import io.quarkus.vertx.http.runtime.filters.Filters;
import io.redtier.sample.problem.Correlation;
import jakarta.enterprise.event.Observes;

/** Gives each request its id before anything else answers it, and each answer, too. */
public class CorrelationIds {
    private static final int FIRST = 1001;

    void register(@Observes Filters filters) {
        filters.register(
                request -> {
                    String id = Correlation.begin(request.request().getHeader(Correlation.HEADER));
                    request.response().putHeader(Correlation.HEADER, id);
                    request.next();
                },
                FIRST);
    }
}
