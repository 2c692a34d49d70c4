package io.redtier.sidecar.ratelimit;

import io.redtier.httprules.request.Requests;
import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimitHeaders;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.runtime.proxy.StartedCheck;
import io.redtier.runtime.redis.loop.LoopCalls;
import io.redtier.sidecar.cors.CorsHeaders;
import io.redtier.sidecar.http.BatchedHandler;
import io.redtier.sidecar.http.Forwarding;
import io.redtier.sidecar.http.Problem;
import io.redtier.sidecar.http.ProxyWorkers;
import io.redtier.sidecar.http.RequestBatcher;
import io.redtier.sidecar.trace.RequestSpans;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the rate limits of the policy document and sets the rate-limit headers: forwards what is allowed, after a delay if a
 * limit spreads requests, and rejects the rest. Most requests stay on the event loop ({@link LoopRequests}). The others go in
 * batches to worker threads, which may wait for Redis. For one event loop.
 */
public final class RateLimitHandler implements Handler<HttpServerRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(RateLimitHandler.class);
    /**
     * Only when nothing was throttled for so long is a request looked up in the cache while limits decide: else a flood of
     * rejected ones would reach it.
     */
    private static final long UNTHROTTLED_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A batch of this size takes milliseconds, unless it waits for Redis. */
    private static final int MAX_BACKLOG_BATCH = 1024;

    private final Vertx vertx;
    private final LoopCalls redis;
    private final ProxyRateLimiter limiter;
    private final AdmittedRequests admitted;
    private final TicketRefunds refunds;
    private final ClientAddress clientAddress;
    private final CorsHeaders corsHeaders;
    private final RequestSpans spans;
    private final BatchedHandler next;
    private final RequestBatcher<PendingRequest, Outcome> requestBatcher;
    /** Separate from the decisions, which are writes. */
    private final RequestBatcher<AllowedRequest, Object> lookups;

    private final LoopRequests loopRequests;
    /** {@link System#nanoTime} when a request was last delayed or rejected. */
    private volatile long lastThrottled = System.nanoTime() - UNTHROTTLED_NANOS;

    public RateLimitHandler(
            Vertx vertx,
            ProxyWorkers workers,
            LoopCalls redis,
            ProxyRateLimiter limiter,
            AdmittedRequests admitted,
            TicketRefunds refunds,
            ClientAddress clientAddress,
            CorsHeaders corsHeaders,
            RequestSpans spans,
            BatchedHandler next) {
        this.vertx = vertx;
        this.requestBatcher = new RequestBatcher<>(vertx, workers.decisions(), this::decide, this::fromWorker)
                .withBacklogBatches(MAX_BACKLOG_BATCH);
        this.lookups = new RequestBatcher<>(
                vertx,
                workers.reads(),
                allowed -> next.prepare(
                        allowed.stream().map(AllowedRequest::request).toList()),
                (allowed, prepared) -> apply(allowed.request(), new Outcome(allowed.decision(), prepared)));
        this.loopRequests = new LoopRequests(redis, next, new LoopExit());
        this.redis = redis;
        this.limiter = limiter;
        this.admitted = admitted;
        this.refunds = refunds;
        this.clientAddress = clientAddress;
        this.corsHeaders = corsHeaders;
        this.spans = spans;
        this.next = next;
    }

    @Override
    public void handle(HttpServerRequest request) {
        RequestAttributes attributes;
        try {
            String peer = request.remoteAddress().hostAddress();
            attributes = Requests.attributes(
                    request,
                    clientAddress.of(peer, request.headers().getAll(Forwarding.FORWARDED_FOR)),
                    clientAddress.isTrusted(peer),
                    clientAddress.trustedProxies());
        } catch (IllegalArgumentException e) {
            refunds.rejected(request);
            // What can't be read here is nothing to ask the app about.
            corsHeaders.answer(
                    request,
                    new Problem("bad-request", "Bad request", 400, "the request is malformed: " + e.getMessage()),
                    false);
            return;
        }
        // Nothing of the body is read before it is clear who gets it.
        request.pause();
        requestBatcher.noteArrival();
        lookups.noteArrival();
        redis.noteArrival();
        StartedCheck check = limiter.startCheck(attributes);
        Decision decision = check.decision().orElse(null);
        if (decision != null && !decision.allowed()) {
            apply(request, new Outcome(decision, null));
            return;
        }
        Object prepared = next.prepareNow(request);
        if (decision == null || prepared == null) {
            loopRequests.start(request, check, prepared, mayLookUpEarly());
        } else if (decision.limits().isEmpty()) {
            next.handle(request, prepared);
        } else {
            apply(request, new Outcome(decision, prepared));
        }
    }

    private boolean mayLookUpEarly() {
        return System.nanoTime() - lastThrottled >= UNTHROTTLED_NANOS;
    }

    private final class LoopExit implements LoopRequests.Exit {
        @Override
        public void done(HttpServerRequest request, Decision decision, Object prepared) {
            if (decision != null && !passes(decision)) {
                lastThrottled = System.nanoTime();
            }
            apply(request, decision == null ? null : new Outcome(decision, prepared));
        }

        @Override
        public void toWorker(HttpServerRequest request, StartedCheck check, Object prepared) {
            requestBatcher.send(new PendingRequest(request, check, prepared));
        }

        @Override
        public void toReader(HttpServerRequest request, Decision decision) {
            lookups.send(new AllowedRequest(request, decision));
        }
    }

    private void fromWorker(PendingRequest pending, Outcome outcome) {
        if (outcome != null && outcome.prepared() == null && passes(outcome.decision())) {
            lookups.send(new AllowedRequest(pending.request(), outcome.decision()));
        } else {
            apply(pending.request(), outcome);
        }
    }

    private record AllowedRequest(HttpServerRequest request, Decision decision) {}

    /** @param prepared what the next handler has prepared on the event loop, or null */
    private record PendingRequest(HttpServerRequest request, StartedCheck check, Object prepared) {}

    /** @param prepared what the next handler has prepared, or null */
    private record Outcome(Decision decision, Object prepared) {}

    private List<Outcome> decide(List<PendingRequest> pending) {
        List<StartedCheck> checks = new ArrayList<>(pending.size());
        Object[] prepared = new Object[pending.size()];
        for (int i = 0; i < prepared.length; i++) {
            checks.add(pending.get(i).check());
            prepared[i] = pending.get(i).prepared();
        }
        boolean early = mayLookUpEarly();
        List<Decision> decisions = limiter.finishChecks(checks, () -> {
            if (early) {
                prepare(pending, prepared, i -> true);
            }
        });
        if (!early) {
            prepare(pending, prepared, i -> passes(decisions.get(i)));
        }
        List<Outcome> outcomes = new ArrayList<>(pending.size());
        for (int i = 0; i < prepared.length; i++) {
            if (!passes(decisions.get(i))) {
                lastThrottled = System.nanoTime();
            }
            outcomes.add(new Outcome(decisions.get(i), prepared[i]));
        }
        return outcomes;
    }

    /** Prepares the selected requests that are not prepared yet. A failure there must not undo the decisions. */
    private void prepare(List<PendingRequest> pending, Object[] prepared, IntPredicate which) {
        if (pending.size() > RequestBatcher.DEFAULT_MAX_BATCH) {
            // The responses of a backlog would take too much memory together.
            return;
        }
        int[] indices = new int[prepared.length];
        List<HttpServerRequest> requests = new ArrayList<>();
        for (int i = 0; i < prepared.length; i++) {
            if (prepared[i] == null && which.test(i)) {
                indices[requests.size()] = i;
                requests.add(pending.get(i).request());
            }
        }
        if (requests.isEmpty()) {
            return;
        }
        try {
            List<Object> found = next.prepare(requests);
            for (int i = 0; i < requests.size(); i++) {
                prepared[indices[i]] = found.get(i);
            }
        } catch (RuntimeException e) {
            LOG.error("preparing a batch of requests failed; forwarding them without preparation", e);
        }
    }

    static boolean passes(Decision decision) {
        return decision.allowed() && decision.delay().isZero();
    }

    private void apply(HttpServerRequest request, Outcome outcome) {
        HttpServerResponse response = request.response();
        if (outcome != null) {
            admitted.add(request, outcome.decision());
            spans.decided(request, outcome.decision());
        }
        if (response.closed()) {
            return;
        }
        if (outcome == null) {
            next.handle(request, null);
            return;
        }
        Decision decision = outcome.decision();
        RateLimitHeaders.ofBothDrafts(decision).forEach(response::putHeader);
        if (!decision.allowed()) {
            Problem problem = Problem.of(decision);
            // A script must be able to read when to retry, and a 401, so that it can renew its token.
            corsHeaders.answer(request, problem, problem.document().isTemporary() || problem.status() == 401);
            return;
        }
        long millis = decision.delay().toMillis();
        if (millis == 0) {
            next.handle(request, outcome.prepared());
        } else {
            vertx.setTimer(millis, timer -> {
                if (!response.closed()) {
                    next.handle(request, null);
                }
            });
        }
    }
}
