package io.redtier.sidecar.api;

import io.redtier.runtime.AsyncRateLimiter;
import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimitHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;

/** Checks rate limits by name. For one event loop. */
final class Limits {
    private final Handles handles;
    private final RequestBodies bodies;

    Limits(Handles handles, RequestBodies bodies) {
        this.handles = handles;
        this.bodies = bodies;
    }

    List<Route> routes() {
        return List.of(Route.of(HttpMethod.POST, "/v1/limits/{limit}/check", this::check));
    }

    private void check(Call call) {
        AsyncRateLimiter limiter = handles.limiter(call.name());
        call.then(bodies.object(call, "subject", "cost", "plan"), body -> {
            if (!(body.getValue("subject") instanceof String subject)) {
                throw ApiException.badRequest("the member subject must be a string, such as the ID of a user");
            }
            Object cost = Objects.requireNonNullElse(body.getValue("cost"), 1);
            if (!(cost instanceof Integer || cost instanceof Long)) {
                throw ApiException.badRequest("the member cost must be a whole number of 1 or more");
            }
            Object plan = body.getValue("plan");
            if (plan != null && !(plan instanceof String)) {
                throw ApiException.badRequest("the member plan must be a string");
            }
            AsyncRateLimiter ofPlan = plan == null ? limiter : limiter.forPlan((String) plan);
            call.then(
                    call.async(ofPlan.check(call.name(), subject, ((Number) cost).longValue())),
                    decision -> call.json(200, describe(decision)));
        });
    }

    private static JsonObject describe(Decision decision) {
        JsonObject headers = new JsonObject();
        RateLimitHeaders.ofBothDrafts(decision).forEach(headers::put);
        JsonObject json = new JsonObject()
                .put("allowed", decision.allowed())
                .put("degraded", decision.degraded())
                .put("delayMillis", decision.delay().toMillis());
        decision.limits().stream().findFirst().ifPresent(limit -> {
            json.put("remaining", limit.remaining())
                    .put("resetAfterMillis", limit.resetAfter().toMillis());
            // A cost above the capacity never passes, however long the caller waits.
            if (limit.within() || limit.cost() <= limit.policy().rate().capacity()) {
                json.put("retryAfterMillis", limit.retryAfter().toMillis());
            }
        });
        return json.put("headers", headers);
    }
}
