package io.redtier.sidecar.check;

import io.redtier.httprules.request.RequestTarget;
import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimitHeaders;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.runtime.proxy.StartedCheck;
import io.redtier.sidecar.check.CallStatistics.Result;
import io.redtier.sidecar.http.Problem;
import io.redtier.sidecar.http.RequestBatcher;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.http.HttpHeaders;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Decides about the requests that gateways ask about. Requests that no limit applies to, and those that the limiter
 * decides in memory, are answered immediately. All others are batched for worker threads, which wait for Redis. For one event loop.
 */
public final class Checker {
    private static final long LONGEST_STEP_MILLIS = 1_000;
    /**
     * One gRPC connection can bring 1,024 calls in a pass of the event loop. If a pass decided fewer, the backlog would grow
     * however many other connections are shed.
     */
    private static final int MAX_BATCH = 512;

    private final Vertx vertx;
    private final WorkerExecutor workers;
    private final ProxyRateLimiter limiter;
    private final Supplier<ActiveRoutes> routes;
    private final CallStatistics statistics;
    private final CheckBudget budget;
    private final Probes probes;
    private final RequestBatcher<PendingCheck, Outcome> batcher;

    private record PendingCheck(StartedCheck started, int units, BooleanSupplier abandoned, Promise<Verdict> verdict) {}

    private record Outcome(Verdict verdict, long delayMillis, Decision decision) {}

    public Checker(
            Vertx vertx,
            WorkerExecutor workers,
            ProxyRateLimiter limiter,
            Supplier<ActiveRoutes> routes,
            CallStatistics statistics,
            CheckBudget budget,
            Probes probes) {
        this.vertx = vertx;
        this.workers = workers;
        this.limiter = limiter;
        this.routes = routes;
        this.statistics = statistics;
        this.budget = budget;
        this.probes = probes;
        this.batcher = new RequestBatcher<>(vertx, workers, MAX_BATCH, this::decide, this::complete);
    }

    /**
     * Counts a request. The result completes on this event loop, after the request's wait in a LeakyBucket queue, and
     * fails only after an internal error.
     *
     * @param abandoned returns whether the gateway has stopped waiting for the result
     * @throws InvalidCallException if the gateway did not send a client address
     */
    public Future<Verdict> check(CheckedRequest request, BooleanSupplier abandoned) {
        return probes.answerOr(request, routes.get(), () -> count(request, abandoned));
    }

    private Future<Verdict> count(CheckedRequest request, BooleanSupplier abandoned) {
        ActiveRoutes active = routes.get();
        Set<String> policies =
                active.table().policies(request.method(), request.host(), request.target(), request.headers());
        if (policies.isEmpty()) {
            statistics.unmatched(active.table().knowsHost(request.host()));
            return Future.succeededFuture(Verdict.UNLIMITED);
        }
        GatewayClient client = GatewayClient.of(request.hops(), active.trustedProxies(policies));
        statistics.matched(policies);
        RequestAttributes attributes;
        try {
            attributes = attributes(request, client)
                    .onlyLimits(limit -> policies.contains(limit.policy())
                            && active.gateway().appliesAtGateway(limit));
        } catch (IllegalArgumentException e) {
            return Future.succeededFuture(
                    Collections.disjoint(policies, active.enforcing())
                            ? allowUncounted()
                            : rejectMalformed(e.getMessage()));
        }
        batcher.noteArrival();
        StartedCheck started = limiter.startCheck(attributes);
        Decision known = started.decision().orElse(null);
        if (known != null) {
            statistics.count(known.allowed() ? Result.ALLOWED : Result.REJECTED);
            return Future.succeededFuture(outcome(known, Verdict.NO_TICKET).verdict());
        }
        int units = CheckBudget.units(request);
        if (!budget.tryAcquire(units)) {
            boolean enforced = limiter.isLimited(attributes.onlyLimits(ActiveRoutes::isEnforced));
            return Future.succeededFuture(enforced ? rejectOverloaded() : allowUncounted());
        }
        Promise<Verdict> verdict = Promise.promise();
        batcher.send(new PendingCheck(started, units, abandoned, verdict));
        return verdict.future();
    }

    /** Returns the verdict for a request that is too large to be checked. */
    public Verdict rejectOversized() {
        statistics.count(Result.REJECTED);
        return Verdict.rejected(new Problem(
                "headers-too-large",
                "Request headers too large",
                431,
                "the request's URL or headers are too large; send smaller ones"));
    }

    Verdict rejectMalformed(String reason) {
        statistics.count(Result.REJECTED);
        return Verdict.rejected(new Problem("bad-request", "Bad request", 400, "the request is malformed: " + reason));
    }

    private Verdict allowUncounted() {
        statistics.count(Result.ALLOWED);
        return Verdict.UNLIMITED;
    }

    /** A 503 would let a flood pass a gateway that fails open. */
    private Verdict rejectOverloaded() {
        statistics.count(Result.REJECTED);
        return Verdict.OVERLOADED;
    }

    static RequestAttributes attributes(CheckedRequest request, GatewayClient client) {
        return new RequestTarget(request.target())
                .attributes(request.method(), request.headers())
                .header(HttpHeaders.HOST.toString(), request.host())
                .clientIp(client.address())
                .fromTrustedProxy(client.viaTrustedProxy())
                .forwardingHeaders(request.headers()::getAll, client.trustedProxies())
                .build();
    }

    private List<Outcome> decide(List<PendingCheck> checks) {
        List<Decision> decisions =
                limiter.finishChecks(checks.stream().map(PendingCheck::started).toList(), () -> {});
        List<String> tickets = limiter.issueTickets(decisions);
        List<Outcome> outcomes = new ArrayList<>(checks.size());
        for (int i = 0; i < checks.size(); i++) {
            outcomes.add(outcome(decisions.get(i), tickets.get(i).isEmpty() ? Verdict.NO_TICKET : tickets.get(i)));
        }
        return outcomes;
    }

    private static Outcome outcome(Decision decision, String ticket) {
        Problem problem = decision.allowed() ? null : Problem.of(decision);
        return new Outcome(
                new Verdict(problem, RateLimitHeaders.ofBothDrafts(decision), ticket, decision),
                decision.delay().toMillis(),
                decision);
    }

    private void complete(PendingCheck check, Outcome outcome) {
        if (outcome == null) {
            budget.release(check.units);
            statistics.count(Result.FAILED);
            check.verdict.fail("the rate limit service failed internally; see its log");
        } else if (outcome.delayMillis == 0 || !outcome.verdict.isAllowed()) {
            statistics.count(outcome.verdict.isAllowed() ? Result.ALLOWED : Result.REJECTED);
            finish(check, outcome.verdict);
        } else if (budget.tryEnqueue(check.units)) {
            statistics.count(Result.ALLOWED);
            completeAfter(outcome.delayMillis, check, outcome.verdict);
        } else {
            workers.executeBlocking(() -> limiter.refund(outcome.decision), false)
                    .onComplete(refunded -> finish(check, rejectOverloaded()));
        }
    }

    private void finish(PendingCheck check, Verdict verdict) {
        budget.release(check.units);
        check.verdict.complete(verdict);
    }

    /** Waits in steps, so that a check which the gateway has abandoned does not hold memory until its turn. */
    private void completeAfter(long millis, PendingCheck check, Verdict verdict) {
        if (millis == 0 || check.abandoned.getAsBoolean()) {
            budget.dequeue(check.units);
            finish(check, verdict);
        } else {
            long step = Math.min(millis, LONGEST_STEP_MILLIS);
            vertx.setTimer(step, timer -> completeAfter(millis - step, check, verdict));
        }
    }
}
