package io.redtier.runtime.limit;

import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.Decision;
import io.redtier.runtime.LimitExplanation;
import io.redtier.runtime.RateLimiter;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.identity.Identity;
import io.redtier.runtime.limit.LimitCall.Mode;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.policy.RejectedKeys;
import io.redtier.runtime.redis.PipelinedCalls;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScriptCall;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides about requests with one call of {@code limits.lua} per Redis cluster, on a Redis Cluster one per slot. */
public final class ScriptedRateLimiter implements RateLimiter {
    private static final Logger LOG = LoggerFactory.getLogger(ScriptedRateLimiter.class);

    private final PolicyStore policies;
    private final PreparedLimits prepared = new PreparedLimits();
    private final DecisionMeters meters;
    private final LocalFallbackLimiter fallback;

    /**
     * @param policies gives the current limits at each call
     * @param meters   counts decisions
     * @param rejectedKeys counts rejected subjects
     * @param nanoTime a clock that only goes forward, in ns, for decisions without Redis
     */
    public ScriptedRateLimiter(
            PolicyStore policies, MeterRegistry meters, RejectedKeys rejectedKeys, LongSupplier nanoTime) {
        this.policies = policies;
        this.meters = new DecisionMeters(meters, rejectedKeys);
        this.fallback = new LocalFallbackLimiter(nanoTime);
    }

    @Override
    public Decision check(RequestAttributes request) {
        ActivePolicy active = policies.current();
        return meters.count(decide(active, matching(active, request), Mode.COUNT));
    }

    @Override
    public boolean isLimited(RequestAttributes request) {
        ActivePolicy active = policies.current();
        if (active.limits().isEmpty()) {
            return false;
        }
        if (!request.isPreflight() && prepared.countWhatever(active)) {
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
        Once errand = new Once(meanwhile);
        ActivePolicy active = policies.current();
        List<PendingDecision> all = new ArrayList<>(requests.size());
        for (RequestAttributes request : requests) {
            List<LimitCall> calls = matching(active, request);
            all.add(pending(active, calls));
        }
        // As many round trips as the one with most places needs.
        for (List<PendingDecision> open = PendingDecision.open(all);
                !open.isEmpty();
                open = PendingDecision.open(open)) {
            Map<String, List<PendingDecision>> byCluster = new LinkedHashMap<>();
            open.forEach(one -> byCluster
                    .computeIfAbsent(one.cluster(), cluster -> new ArrayList<>())
                    .add(one));
            byCluster.forEach((cluster, some) -> askTogether(active, cluster, some, errand));
        }
        // Where there was nothing to ask, or no Redis to ask.
        errand.run();
        return all.stream().map(one -> meters.count(one.decision())).toList();
    }

    /** What is run the first time alone. */
    private static final class Once implements Runnable {
        private final Runnable work;
        private boolean done;

        Once(Runnable work) {
            this.work = work;
        }

        @Override
        public void run() {
            if (!done) {
                done = true;
                work.run();
            }
        }
    }

    private void askTogether(ActivePolicy active, String cluster, List<PendingDecision> requests, Runnable meanwhile) {
        List<ScriptCall> calls = requests.stream()
                .map(request -> LimitCall.count(request.next()))
                .toList();
        List<Object> replies = PipelinedCalls.eval(active.redis(cluster), calls, meanwhile);
        for (int i = 0; i < replies.size(); i++) {
            answer(active, requests.get(i), replies.get(i));
        }
    }

    static PendingDecision pending(ActivePolicy active, List<LimitCall> calls) {
        return new PendingDecision(
                calls.size() < 2
                        ? List.of(calls)
                        : List.copyOf(byPlace(active, calls).values()));
    }

    /** @param reply to the call of {@link PendingDecision#next}, or a {@link RedisUnavailableException} */
    void answer(ActivePolicy active, PendingDecision request, Object reply) {
        List<LimitCall> asked = request.next();
        if (reply instanceof RedisUnavailableException e) {
            request.degraded();
            request.answered(admit(active, request.answers(), withoutRedis(request.cluster(), asked, Mode.COUNT, e)));
        } else {
            request.answered(admit(active, request.answers(), LimitCall.answers(Mode.COUNT, asked, (byte[]) reply)));
        }
    }

    Decision count(Decision decision) {
        return meters.count(decision);
    }

    /** Adds the answer of one more location; false: it rejects the request, which is refunded in the previous ones. */
    private boolean admit(ActivePolicy active, List<Decision.Limit> answers, List<Decision.Limit> more) {
        boolean rejected = rejects(more);
        if (rejected && refund(active, answers)) {
            answers.replaceAll(Decision.Limit::withoutCount);
        }
        answers.addAll(more);
        return !rejected;
    }

    @Override
    public Decision check(String limit, String subject, long cost) {
        ActivePolicy active = policies.current();
        return meters.count(decideOne(active, single(active, limit, subject, cost), Mode.COUNT));
    }

    @Override
    public Decision peek(RequestAttributes request) {
        ActivePolicy active = policies.current();
        return decide(active, matching(active, request), Mode.PEEK);
    }

    @Override
    public Decision peek(String limit, String subject, long cost) {
        ActivePolicy active = policies.current();
        return decideOne(active, single(active, limit, subject, cost), Mode.PEEK);
    }

    @Override
    public LimitExplanation explain(String limit, String subject) {
        ActivePolicy active = policies.current();
        LimitCall call = single(active, limit, subject, active.limit(limit).cost());
        Decision decision = decide(active, List.of(call), Mode.PEEK);
        String key = call.limit().key(call.subject());
        Integer slot = active.redis(call.policy().cluster()).slotOf(key);
        return new LimitExplanation(decision.limits().get(0), key, slot, decision.degraded());
    }

    @Override
    public boolean refund(Decision decision) {
        return refund(policies.current(), decision.limits());
    }

    List<LimitCall> matching(ActivePolicy active, RequestAttributes request) {
        RequestPath path = RequestPath.of(request);
        return RequestMatcher.calls(
                prepared.candidates(active, request, path), request, path, limit -> Identity.ANONYMOUS);
    }

    LimitCall single(ActivePolicy active, String limit, String subject, long cost) {
        if (subject == null || subject.isEmpty()) {
            throw new IllegalArgumentException(
                    "subject of limit \"" + limit + "\" is empty; pass the user or client to count");
        }
        if (cost < 1) {
            throw new IllegalArgumentException(
                    "cost " + cost + " of limit \"" + limit + "\" is out of range; use 1 or more");
        }
        // Unknown names are refused by the policy, which knows the others.
        active.limit(limit);
        return new LimitCall(prepared.of(active).get(limit), LimitKey.bounded(subject), cost);
    }

    /** The usual case, in which there is nothing to put together. */
    private Decision decideOne(ActivePolicy active, LimitCall call, Mode mode) {
        RedisConnection redis = active.redis(call.policy().cluster());
        try {
            byte[] reply = (byte[])
                    (mode == Mode.COUNT ? redis.eval(call.count(), Repeat.UNSAFE) : ask(redis, List.of(call), mode));
            List<Decision.Limit> answers = List.of(call.answer(mode, ByteBuffer.wrap(reply)));
            return new Decision(!rejects(answers), false, answers);
        } catch (RedisUnavailableException e) {
            List<Decision.Limit> answers = withoutRedis(call.policy().cluster(), List.of(call), mode, e);
            return new Decision(!rejects(answers), true, answers);
        }
    }

    private List<Decision.Limit> withoutRedis(
            String cluster, List<LimitCall> calls, Mode mode, RedisUnavailableException cause) {
        LOG.debug("Redis is unavailable, so rate limits are decided locally", cause);
        return fallback.decide(calls, policies.instances(cluster), mode == Mode.COUNT);
    }

    private Decision decide(ActivePolicy active, List<LimitCall> calls, Mode mode) {
        if (calls.size() == 1) {
            return decideOne(active, calls.get(0), mode);
        }
        List<Decision.Limit> answers = new ArrayList<>();
        boolean degraded = false;
        for (Map.Entry<Place, List<LimitCall>> group : byPlace(active, calls).entrySet()) {
            String cluster = group.getKey().cluster();
            List<Decision.Limit> ofCluster;
            try {
                ofCluster =
                        LimitCall.answers(mode, group.getValue(), ask(active.redis(cluster), group.getValue(), mode));
            } catch (RedisUnavailableException e) {
                degraded = true;
                ofCluster = withoutRedis(cluster, group.getValue(), mode, e);
            }
            // Lookups have counted nothing, so there is nothing to give back.
            if (!admit(active, answers, ofCluster)) {
                return new Decision(false, degraded, answers);
            }
        }
        return new Decision(true, degraded, answers);
    }

    private static boolean rejects(List<Decision.Limit> limits) {
        for (Decision.Limit limit : limits) {
            if (!limit.within() && !limit.isShadow()) {
                return true;
            }
        }
        return false;
    }

    /** Gives back to those limits that counted, and still count in the same place. */
    private boolean refund(ActivePolicy active, List<Decision.Limit> limits) {
        boolean all = true;
        for (Map.Entry<Place, List<LimitCall>> group : toRefund(active, limits).entrySet()) {
            try {
                ask(active.redis(group.getKey().cluster()), group.getValue(), Mode.REFUND);
            } catch (RedisUnavailableException e) {
                LOG.debug("could not refund a request, so it still counts against its rate limit", e);
                all = false;
            }
        }
        return all;
    }

    /** What is to be given back in Redis; what was counted in this process is given back at once. */
    Map<Place, List<LimitCall>> toRefund(ActivePolicy active, List<Decision.Limit> limits) {
        Map<String, PreparedLimit> known = prepared.of(active);
        List<LimitCall> counted = limits.stream()
                .filter(Decision.Limit::counted)
                .filter(limit -> known.containsKey(limit.name())
                        && known.get(limit.name()).countsLike(limit.policy()))
                .map(limit -> new LimitCall(known.get(limit.name()), limit.subject(), limit.cost(), limit.place()))
                .toList();
        counted.stream().filter(LocalFallbackLimiter::isCountedHere).forEach(fallback::giveBack);
        return byPlace(
                active,
                counted.stream()
                        .filter(call -> !LocalFallbackLimiter.isCountedHere(call))
                        .toList());
    }

    /** What is asked together: the limits on one Redis cluster whose keys share a slot. */
    record Place(String cluster, int slot) {}

    private static Map<Place, List<LimitCall>> byPlace(ActivePolicy active, List<LimitCall> calls) {
        Map<Place, List<LimitCall>> byPlace = new LinkedHashMap<>();
        for (LimitCall call : calls) {
            String cluster = call.policy().cluster();
            int slot = active.redis(cluster).slot(call.limit().key(call.subject()));
            byPlace.computeIfAbsent(new Place(cluster, slot), place -> new ArrayList<>())
                    .add(call);
        }
        return byPlace;
    }

    private static byte[] ask(RedisConnection redis, List<LimitCall> calls, Mode mode) {
        return (byte[]) redis.eval(LimitCall.of(mode, calls), mode == Mode.PEEK ? Repeat.SAFE : Repeat.UNSAFE);
    }
}
