package io.redtier.quarkus.http;

import io.redtier.runtime.AsyncRateLimiter;
import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimitHeaders;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.limit.PathPattern;
import io.redtier.runtime.problem.ProblemDocument;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.config.ConfigProvider;

/** Applies to the health endpoints only the limits that name them. The {@link RateLimitFilter} does not see these routes. */
@Singleton
public class ProbeLimits {
    private static final int BEFORE_ROUTES = -1;

    private final RequestLimits limits;
    private final Redtier redtier;
    private final String root = resolve("/", "quarkus.http.root-path", "/");

    @Inject
    ProbeLimits(RequestLimits limits, Redtier redtier) {
        this.limits = limits;
        this.redtier = redtier;
    }

    void addRoute(@Observes Router router) {
        String health = resolve(
                resolve(root, "quarkus.http.non-application-root-path", "q"),
                "quarkus.smallrye-health.root-path",
                "health");
        // With a management interface, the same path may be a REST endpoint, which the filter counts.
        boolean elsewhere = Boolean.parseBoolean(setting("quarkus.management.enabled", "false"));
        if (limits.isEnabled() && !elsewhere && health.startsWith(root) && !health.equals(root)) {
            router.route("/" + health.substring(root.length()) + "*")
                    .order(BEFORE_ROUTES)
                    .handler(this::check);
        }
    }

    /** Returns the absolute form of a configured path, with a trailing slash. */
    private static String resolve(String parent, String property, String otherwise) {
        String path = setting(property, otherwise);
        return (path.startsWith("/") ? "" : parent) + path + (path.endsWith("/") ? "" : "/");
    }

    private static String setting(String property, String otherwise) {
        return ConfigProvider.getConfig()
                .getOptionalValue(property, String.class)
                .orElse(otherwise);
    }

    private void check(RoutingContext routing) {
        String path = routing.normalizedPath();
        RequestAttributes request = limits.attributes(routing)
                .onlyLimits(limit -> PathPattern.anyNames(limit.when().paths(), root, path));
        if (!limits.limiter().isLimited(request)) {
            routing.next();
            return;
        }
        AsyncRateLimiter limiter = redtier.asyncLimiter().withPermits();
        Future.fromCompletionStage(limiter.check(request), routing.vertx().getOrCreateContext())
                .onSuccess(decision -> {
                    limiter.track(decision).ifPresent(admitted -> RateLimitFilter.follow(routing, admitted));
                    answer(routing, decision);
                })
                .onFailure(routing::fail);
    }

    private static void answer(RoutingContext routing, Decision decision) {
        RateLimitHeaders.of(decision).forEach(routing.response()::putHeader);
        if (!decision.allowed()) {
            ProblemDocument problem =
                    ProblemDocument.of(new RateLimitedException(decision)).orElseThrow();
            problem.headers().forEach(routing.response()::putHeader);
            routing.response()
                    .setStatusCode(problem.status())
                    .putHeader("Content-Type", ProblemDocument.MEDIA_TYPE)
                    .end(problem.json());
        } else if (decision.delay().toMillis() > 0) {
            routing.vertx().setTimer(decision.delay().toMillis(), timer -> routing.next());
        } else {
            routing.next();
        }
    }
}
