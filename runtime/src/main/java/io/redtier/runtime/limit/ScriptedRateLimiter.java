package io.redtier.runtime.limit;

import io.redtier.runtime.AdmittedRequest;
import io.redtier.runtime.Decision;
import io.redtier.runtime.LimitExplanation;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.Time;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.entry.EntryScopes;
import io.redtier.runtime.identity.Identities;
import io.redtier.runtime.identity.Identity;
import io.redtier.runtime.limit.LimitCall.Mode;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.policy.RejectedKeys;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.runtime.proxy.StartedCheck;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Finds the limits that apply to a request, and has the {@link LimitDecider} decide them. Thread-safe. */
public final class ScriptedRateLimiter implements ProxyRateLimiter {
    private static final Decision UNLIMITED = new Decision(true, false, List.of());

    private final PolicyStore policies;
    private final PreparedLimits prepared;
    private final DecisionMeters meters;
    private final LimitDecider decider;
    private final GatewayTickets tickets;
    private final Identities identities;
    private final Time time;
    private final boolean takesPermits;
    /** For checks by name; null selects the default rate. */
    private final String plan;

    /**
     * @param policies gives the current limits at each call
     * @param meters   counts decisions
     * @param rejectedKeys counts rejected subjects
     * @param time     for decisions without Redis, and for renewing permits
     * @param operations runs the calls that must not block
     * @param identities verifies the tokens of requests
     * @param memory decides requests that need no round trip
     */
    public ScriptedRateLimiter(
            PolicyStore policies,
            EntryScopes meters,
            RejectedKeys rejectedKeys,
            Time time,
            AsyncOperations operations,
            Identities identities,
            InMemoryDecisions memory) {
        this.policies = policies;
        this.prepared = new PreparedLimits(CalendarPeriods.clockOf(time));
        this.meters = new DecisionMeters(meters, rejectedKeys, policies.taps());
        this.decider = new LimitDecider(policies, prepared, operations, meters, time, memory);
        this.tickets = new GatewayTickets(prepared, operations.calls());
        this.identities = identities;
        this.time = time;
        this.takesPermits = false;
        this.plan = null;
    }

    /** Creates a view that shares all state with {@code base}. */
    private ScriptedRateLimiter(ScriptedRateLimiter base, boolean takesPermits, String plan) {
        this.policies = base.policies;
        this.prepared = base.prepared;
        this.meters = base.meters;
        this.decider = base.decider;
        this.tickets = base.tickets;
        this.identities = base.identities;
        this.time = base.time;
        this.takesPermits = takesPermits;
        this.plan = plan;
    }

    @Override
    public ScriptedRateLimiter withPermits() {
        return takesPermits ? this : new ScriptedRateLimiter(this, true, plan);
    }

    @Override
    public ScriptedRateLimiter forPlan(String name) {
        return new ScriptedRateLimiter(this, takesPermits, name);
    }

    /** Returns what releases all permits and stops their renewal when it is closed. */
    public AutoCloseable heldPermits() {
        return decider.permits();
    }

    ActivePolicy active() {
        return policies.current();
    }

    LimitDecider decider() {
        return decider;
    }

    GatewayTickets tickets() {
        return tickets;
    }

    @Override
    public Decision check(RequestAttributes request) {
        ActivePolicy active = policies.current();
        List<LimitCall> calls = matching(active, request);
        return calls.isEmpty() || RequestTickets.of(active, request) == null
                ? meters.count(decider.check(active, calls))
                : checkAll(active, List.of(request), new ArrayList<>(List.of(calls)), () -> {})
                        .get(0);
    }

    @Override
    public StartedCheck startCheck(RequestAttributes request) {
        ActivePolicy active = policies.current();
        if (active.limits().isEmpty()) {
            return MatchedRequest.decided(request, UNLIMITED);
        }
        Identities.Lookup lookup = identities.of(active.document(), request);
        List<LimitCall> calls = matching(active, request, limit -> lookup.peek(limit.name()));
        Decision decision = calls == null ? null : decideInMemory(active, request, calls);
        if (decision == null) {
            return new MatchedRequest(request, Optional.empty(), this, active, lookup, calls);
        }
        lookup.countPeeked();
        return MatchedRequest.decided(request, meters.count(decision));
    }

    /** Returns null if Redis has to decide. */
    private Decision decideInMemory(ActivePolicy active, RequestAttributes request, List<LimitCall> calls) {
        if (calls.isEmpty()) {
            return UNLIMITED;
        }
        InMemoryDecisions memory = decider.memory();
        long now = memory.now();
        return !memory.isActive(now) || RequestTickets.of(active, request) != null
                ? null
                : memory.decide(calls, !GatewayTickets.isNeeded(active, calls), now);
    }

    @Override
    public List<Decision> finishChecks(List<StartedCheck> checks, Runnable meanwhile) {
        ActivePolicy active = policies.current();
        List<RequestAttributes> requests = new ArrayList<>(checks.size());
        List<List<LimitCall>> matched = new ArrayList<>(checks.size());
        for (StartedCheck check : checks) {
            if (check.decision().isEmpty()) {
                List<LimitCall> calls = check instanceof MatchedRequest known ? known.takeCalls(this, active) : null;
                requests.add(check.request());
                matched.add(calls == null ? matching(active, check.request()) : calls);
            }
        }
        Iterator<Decision> decided =
                checkAll(active, requests, matched, meanwhile).iterator();
        List<Decision> decisions = new ArrayList<>(checks.size());
        for (StartedCheck check : checks) {
            decisions.add(check.decision().orElseGet(decided::next));
        }
        return decisions;
    }

    @Override
    public List<String> issueTickets(List<Decision> decisions) {
        return tickets.issue(policies.current(), decisions);
    }

    @Override
    public CompletionStage<Void> refundTicket(RequestAttributes request) {
        return decider.operations().run(() -> {
            ActivePolicy active = policies.current();
            RequestTickets claimed = RequestTickets.of(active, request);
            return claimed == null ? CompletableFuture.completedFuture(null) : tickets.refundAsync(active, claimed);
        });
    }

    @Override
    public boolean isLimited(RequestAttributes request) {
        ActivePolicy active = policies.current();
        if (active.limits().isEmpty()) {
            return false;
        }
        if (!request.isPreflight() && prepared.countWhatever(active, request)) {
            return true;
        }
        RequestPath path = RequestPath.of(request);
        for (PreparedLimit limit : prepared.candidates(active, request, path)) {
            if (limit.matches(request, path)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public List<Decision> checkAll(List<RequestAttributes> requests, Runnable meanwhile) {
        ActivePolicy active = policies.current();
        List<List<LimitCall>> matched = new ArrayList<>(requests.size());
        for (RequestAttributes request : requests) {
            matched.add(matching(active, request));
        }
        return checkAll(active, requests, matched, meanwhile);
    }

    private List<Decision> checkAll(
            ActivePolicy active, List<RequestAttributes> requests, List<List<LimitCall>> matched, Runnable meanwhile) {
        Once errand = new Once(meanwhile);
        RequestTickets[] claimed = tickets.redeem(active, requests, matched);
        List<Decision> decisions = decider.checkAll(active, matched, errand);
        // Where there was nothing to ask, or no Redis to ask.
        errand.run();
        tickets.refundRejected(active, claimed, decisions);
        decisions.forEach(meters::count);
        return decisions;
    }

    Decision count(Decision decision) {
        return meters.count(decision);
    }

    @Override
    public Decision check(String limit, String subject, long cost) {
        ActivePolicy active = policies.current();
        return meters.count(decider.check(active, List.of(single(active, limit, subject, cost))));
    }

    @Override
    public Decision peek(RequestAttributes request) {
        ActivePolicy active = policies.current();
        return decider.decide(active, matching(active, request), Mode.PEEK);
    }

    @Override
    public Decision peek(String limit, String subject, long cost) {
        ActivePolicy active = policies.current();
        return decider.decideOne(active, single(active, limit, subject, cost), Mode.PEEK);
    }

    @Override
    public LimitExplanation explain(String limit, String subject) {
        ActivePolicy active = policies.current();
        LimitCall call = single(active, limit, subject, active.limit(limit).cost(), true);
        Decision decision = decider.decide(active, List.of(call), Mode.PEEK);
        String key = call.limit().key(call.subject());
        Integer slot = active.redis(call.policy().cluster()).slotOf(key);
        return new LimitExplanation(decision.limits().get(0), key, slot, decision.degraded());
    }

    @Override
    public boolean refund(Decision decision) {
        return decider.refund(policies.current(), decision.limits());
    }

    @Override
    public void release(Decision decision) {
        decider.permits().release(decision.limits());
    }

    @Override
    public boolean charge(Decision decision, long cost) {
        return decider.costs().charge(decision, cost);
    }

    @Override
    public Optional<AdmittedRequest> track(Decision decision) {
        for (Decision.Limit limit : decision.limits()) {
            if (limit.holdsPermit()
                    || ResponseCosts.applies(decision, limit)
                    || decider.refunds().awaitsStatus(limit)) {
                return Optional.of(new TrackedRequest(decision, this, time));
            }
        }
        return Optional.empty();
    }

    @Override
    public Set<String> costHeaders() {
        return prepared.costHeaders(policies.current());
    }

    /** Returns the calls for a request. May check the signature of its token, so it must not run on an event loop. */
    List<LimitCall> matching(ActivePolicy active, RequestAttributes request) {
        Identities.Lookup lookup = identities.of(active.document(), request);
        return matching(active, request, limit -> lookup.verify(limit.name()));
    }

    /** Returns the calls for a request, or null if its token has to be verified first. */
    List<LimitCall> matchingIfCached(ActivePolicy active, RequestAttributes request) {
        Identities.Lookup lookup = identities.of(active.document(), request);
        return matching(active, request, limit -> lookup.cached(limit.name()));
    }

    private List<LimitCall> matching(
            ActivePolicy active, RequestAttributes request, Function<PreparedLimit, Identity> identity) {
        RequestPath path = RequestPath.of(request);
        List<LimitCall> calls =
                RequestMatcher.calls(prepared.candidates(active, request, path), request, path, identity);
        if (calls == null) {
            return null;
        }
        for (int i = calls.size() - 1; i >= 0; i--) {
            if (calls.get(i).limit().isConcurrency() && takesPermits) {
                calls.set(i, withPermit(calls.get(i)));
            } else if (calls.get(i).limit().isConcurrency()) {
                calls.remove(i);
            } else if (!calls.get(i).policy().when().statuses().isEmpty()) {
                calls.set(i, decider.refunds().withRequestId(calls.get(i)));
            }
        }
        return calls;
    }

    LimitCall single(ActivePolicy active, String limit, String subject, long cost) {
        return single(active, limit, subject, cost, false);
    }

    /** @param acceptsHash whether the subject of a limit with a secret key part may be hashed already */
    private LimitCall single(ActivePolicy active, String limit, String subject, long cost, boolean acceptsHash) {
        if (subject == null || subject.isEmpty()) {
            throw new IllegalArgumentException(
                    "subject of limit \"" + limit + "\" is empty; pass the user or client to count");
        }
        if (cost < 1) {
            throw new IllegalArgumentException(
                    "cost " + cost + " of limit \"" + limit + "\" is out of range; use 1 or more");
        }
        // Unknown names are refused by the policy, which knows the others.
        LimitEntry entry = active.limit(limit);
        String counted = SecretValues.isSecret(entry) && !(acceptsHash && SecretValues.isHashed(subject))
                ? SecretValues.hash(subject)
                : LimitKey.bounded(subject);
        LimitCall call = new LimitCall(prepared.of(active).get(limit).select(counted, plan), counted, cost);
        if (!call.limit().isConcurrency()) {
            return call;
        }
        if (cost != 1) {
            throw new IllegalArgumentException(
                    "cost " + cost + " does not apply to the concurrency limit \"" + limit + "\"; use 1");
        }
        return withPermit(call);
    }

    /** Returns a call that takes a permit if this limiter takes permits. Otherwise the call only looks for a free one. */
    private LimitCall withPermit(LimitCall call) {
        return takesPermits ? decider.permits().acquisition(call) : call;
    }
}
