package io.redtier.sidecar;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.redtier.runtime.Health;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.UnusableNode;
import io.redtier.runtime.document.values.Durations;
import io.redtier.sidecar.proxy.InFlightRequests;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/**
 * Serves health checks and metrics: {@code /health/live}, {@code /health/ready}, {@code /health/quiet} and {@code /metrics}.
 * Ready does not ask for Redis: without it requests are served as their policies say. Quiet answers as soon as no requests
 * come any more.
 */
final class Management implements Handler<HttpServerRequest> {
    private static final Duration STEP = Duration.ofMillis(50);
    private static final Duration A_MINUTE = Duration.ofMinutes(1);

    private final Redtier redtier;
    private final PrometheusMeterRegistry meters;
    private final InFlightRequests inFlightRequests;
    private final BooleanSupplier started;
    private final BooleanSupplier ending;
    private final String quietToken;
    private Work work = Work.NONE;
    private boolean hadDocument;

    /** Work of the app that does not arrive through the proxy, and that {@code /health/quiet} also drains. */
    interface Work {
        Work NONE = new Work() {};

        default void appStops(Duration atMost) {}

        default void exitAnnounced() {}

        default boolean isIdle() {
            return true;
        }
    }

    /** @param quietToken what others than this pod need to ask whether it is quiet; empty: nothing */
    Management(
            Redtier redtier,
            PrometheusMeterRegistry meters,
            InFlightRequests inFlightRequests,
            BooleanSupplier started,
            BooleanSupplier ending,
            String quietToken) {
        this.redtier = redtier;
        this.meters = meters;
        this.inFlightRequests = inFlightRequests;
        this.started = started;
        this.ending = ending;
        this.quietToken = quietToken;
    }

    Management draining(Work other) {
        work = other;
        return this;
    }

    @Override
    public void handle(HttpServerRequest request) {
        switch (request.path()) {
            case "/health/live" -> answer(request, 200, state());
            case "/health/ready" -> answer(request, isReady() && !awaitsDocument(request) ? 200 : 503, state());
            case "/health/quiet" -> awaitQuiet(request);
            case "/metrics" ->
                request.response()
                        .putHeader("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
                        .end(meters.scrape());
            default ->
                answer(
                        request,
                        404,
                        new JsonObject().put("paths", "/health/live, /health/ready, /health/quiet, /metrics"));
        }
    }

    /** Only the first document is awaited, so that deleting the last policy does not make all pods unready. */
    private boolean awaitsDocument(HttpServerRequest request) {
        hadDocument |= redtier.document().isPresent();
        return !hadDocument && "true".equals(request.getParam("policy"));
    }

    private boolean isReady() {
        return !ending.getAsBoolean() && started.getAsBoolean() && !redtier.isAwaitingIssuerKeys();
    }

    /**
     * Whether it is the pod itself that asks, or the kubelet, whose hook has the token. From which address a kubelet comes
     * depends on the network: mostly the node's, but also the pod's gateway or some other one.
     */
    private boolean mayEndThePod(HttpServerRequest request) {
        return quietToken.isEmpty()
                || request.remoteAddress()
                        .hostAddress()
                        .equals(request.localAddress().hostAddress())
                || MessageDigest.isEqual(
                        ("Bearer " + quietToken).getBytes(StandardCharsets.UTF_8),
                        Objects.requireNonNullElse(request.getHeader("Authorization"), "")
                                .getBytes(StandardCharsets.UTF_8));
    }

    /** Waits up to the query's {@code longest}, a minute at most. While jobs are running, waits up to {@code jobs}. */
    private void awaitQuiet(HttpServerRequest request) {
        if (!mayEndThePod(request)) {
            answer(
                    request,
                    403,
                    new JsonObject()
                            .put(
                                    "error",
                                    "only this pod and its kubelet may call this endpoint, because it drains"
                                            + " client connections; the preStop hook needs the header Authorization:"
                                            + " Bearer with the sidecar's REDTIER_QUIET_TOKEN"));
            return;
        }
        Duration longest = duration(request, "longest", "15s");
        Duration forJobs = longest == null ? null : duration(request, "jobs", "0s");
        if (forJobs == null) {
            return;
        }
        // Who asks is about to end, and clients that keep their connections would never let it be quiet.
        long began = System.nanoTime();
        long most = Math.min(longest.toNanos(), A_MINUTE.toNanos());
        inFlightRequests.drainConnections(Duration.ofNanos(most).plus(A_MINUTE));
        if ("true".equals(request.getParam("exit"))) {
            work.exitAnnounced();
        } else {
            work.appStops(Duration.ofNanos(most).plus(A_MINUTE));
        }
        Vertx vertx = Vertx.currentContext().owner();
        vertx.setPeriodic(STEP.toMillis(), timer -> {
            boolean quiet = inFlightRequests.isQuietSince(began) && work.isIdle();
            Duration waited = Duration.ofNanos(System.nanoTime() - began);
            boolean overdue = waited.toNanos() >= most;
            if (overdue && !work.isIdle() && waited.compareTo(forJobs) < 0) {
                // Extended in steps, because the app may be restarted in this pod long before the time for jobs is
                // over.
                inFlightRequests.drainConnections(A_MINUTE);
                work.appStops(A_MINUTE);
            } else if (quiet || overdue) {
                vertx.cancelTimer(timer);
                answer(request, 200, new JsonObject().put("quiet", quiet));
            }
        });
    }

    /** Returns a duration of the query. If it is invalid, answers the request and returns null. */
    private static Duration duration(HttpServerRequest request, String name, String otherwise) {
        try {
            return Durations.parse(Objects.requireNonNullElse(request.getParam(name), otherwise));
        } catch (IllegalArgumentException e) {
            answer(request, 400, new JsonObject().put(name, e.getMessage()));
            return null;
        }
    }

    private JsonObject state() {
        Health health = redtier.health();
        JsonObject clusters = new JsonObject();
        health.clusters().forEach(clusters::put);
        JsonObject state = new JsonObject()
                .put("generation", health.generation())
                .put("revision", health.revision())
                .put("clusters", clusters)
                .put("ending", ending.getAsBoolean());
        health.lastDocumentError().ifPresent(error -> state.put("lastDocumentError", error));
        if (!health.unusableNodes().isEmpty()) {
            state.put(
                    "unusableNodes",
                    health.unusableNodes().stream().map(UnusableNode::toString).toList());
        }
        return state;
    }

    private static void answer(HttpServerRequest request, int status, JsonObject body) {
        request.response()
                .setStatusCode(status)
                .putHeader("Content-Type", "application/json")
                .end(body.encode());
    }
}
