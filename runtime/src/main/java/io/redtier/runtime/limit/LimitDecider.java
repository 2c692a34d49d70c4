package io.redtier.runtime.limit;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Time;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.entry.EntryScopes;
import io.redtier.runtime.limit.LimitCall.Mode;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.PipelinedCalls;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.redis.script.ScriptCall;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides the limit calls of requests with one call of {@code limits.lua} per Redis, or per slot in Cluster mode, and
 * locally while Redis is unavailable. Thread-safe.
 */
final class LimitDecider {
    private static final Logger LOG = LoggerFactory.getLogger(LimitDecider.class);

    private final PolicyStore policies;

    private final AsyncOperations operations;
    private final HeldPermits permits;
    private final LocalFallbackLimiter fallback;
    private final ResponseCosts costs;
    private final Refunds refunds;
    private final InMemoryDecisions memory;

    /** The limits that are decided together: those on one Redis whose keys share a slot. */
    record Place(String cluster, int slot) {}

    LimitDecider(
            PolicyStore policies,
            PreparedLimits prepared,
            AsyncOperations operations,
            EntryScopes meters,
            Time time,
            InMemoryDecisions memory) {
        this.policies = policies;
        this.operations = operations;
        this.memory = memory;
        ScheduledExecutorService background = time.scheduler("redtier-permit-renewal", ScheduledCalls.THREADS);
        this.permits = new HeldPermits(policies, operations, time, background);
        this.fallback = new LocalFallbackLimiter(time::nanoTime, permits::count);
        this.costs = new ResponseCosts(policies, prepared, fallback, operations, meters);
        this.refunds =
                new Refunds(prepared, fallback, operations, new OverdueRefunds(policies, permits.renewals(), time));
    }

    AsyncOperations operations() {
        return operations;
    }

    HeldPermits permits() {
        return permits;
    }

    Refunds refunds() {
        return refunds;
    }

    ResponseCosts costs() {
        return costs;
    }

    InMemoryDecisions memory() {
        return memory;
    }

    /** Decides and counts a request, in memory if possible. */
    Decision check(ActivePolicy active, List<LimitCall> calls) {
        long now = memory.now();
        Decision known = memory.decide(calls, true, now);
        return known != null ? known : memory.observe(calls, decide(active, calls, Mode.COUNT), now);
    }

    /** Does the same for many requests, which share their round trips. */
    List<Decision> checkAll(ActivePolicy active, List<List<LimitCall>> requests, Runnable meanwhile) {
        long now = memory.now();
        Decision[] decisions = new Decision[requests.size()];
        List<PendingDecision> open = new ArrayList<>(requests.size());
        for (int i = 0; i < decisions.length; i++) {
            decisions[i] = memory.decide(requests.get(i), true, now);
            if (decisions[i] == null) {
                open.add(pending(active, requests.get(i)));
            }
        }
        decideAll(active, open, meanwhile);
        Iterator<PendingDecision> decided = open.iterator();
        for (int i = 0; i < decisions.length; i++) {
            if (decisions[i] == null) {
                decisions[i] = memory.observe(requests.get(i), decided.next().decision(), now);
            }
        }
        return List.of(decisions);
    }

    /** Decides a request with one limit, which is the usual case. */
    Decision decideOne(ActivePolicy active, LimitCall call, Mode mode) {
        RedisConnection redis = active.redis(call.policy().cluster());
        try {
            byte[] reply = (byte[])
                    (mode == Mode.COUNT ? redis.eval(call.count(), Repeat.UNSAFE) : ask(redis, List.of(call), mode));
            Decision.Limit answer = call.answer(mode, ByteBuffer.wrap(reply));
            if (answer.holdsPermit()) {
                permits.hold(call);
            }
            refunds.answered(call, answer);
            return new Decision(answer.within() || answer.isShadow(), false, List.of(answer));
        } catch (RedisUnavailableException e) {
            List<Decision.Limit> answers = withoutRedis(call.policy().cluster(), List.of(call), mode, e);
            return new Decision(!rejects(answers), true, answers);
        }
    }

    Decision decide(ActivePolicy active, List<LimitCall> calls, Mode mode) {
        if (calls.size() == 1) {
            return decideOne(active, calls.get(0), mode);
        }
        PendingDecision request = pending(active, calls);
        try {
            while (!request.isDecided()) {
                answer(active, request, mode, askOrFailure(active.redis(request.cluster()), request.next(), mode));
            }
        } catch (RuntimeException e) {
            abandon(request);
            throw e;
        }
        return request.decision();
    }

    /** Decides many requests in as many round trips as the request with the most places needs. */
    private void decideAll(ActivePolicy active, List<PendingDecision> all, Runnable meanwhile) {
        try {
            for (List<PendingDecision> open = PendingDecision.open(all);
                    !open.isEmpty();
                    open = PendingDecision.open(open)) {
                Map<String, List<PendingDecision>> byCluster = new LinkedHashMap<>();
                open.forEach(one -> byCluster
                        .computeIfAbsent(one.cluster(), cluster -> new ArrayList<>())
                        .add(one));
                byCluster.forEach((cluster, some) -> askTogether(active, cluster, some, meanwhile));
            }
        } catch (RuntimeException e) {
            all.forEach(this::abandon);
            throw e;
        }
    }

    /** Releases the permits of a request whose caller gets no decision, and so could never release them. */
    void abandon(PendingDecision request) {
        var unused = permits.releaseAsync(request.answers());
    }

    private void askTogether(ActivePolicy active, String cluster, List<PendingDecision> requests, Runnable meanwhile) {
        List<ScriptCall> calls = new ArrayList<>(requests.size());
        for (PendingDecision request : requests) {
            calls.add(LimitCall.count(request.next()));
        }
        List<Object> replies = PipelinedCalls.eval(active.redis(cluster), calls, meanwhile);
        for (int i = 0; i < replies.size(); i++) {
            answer(active, requests.get(i), Mode.COUNT, replies.get(i));
        }
    }

    static PendingDecision pending(ActivePolicy active, List<LimitCall> calls) {
        return new PendingDecision(
                calls.size() < 2
                        ? List.of(calls)
                        : List.copyOf(byPlace(active, calls).values()));
    }

    /**
     * Adds the answers of one place. If they reject the request, the previous places refund it.
     *
     * @param reply to the call of {@link PendingDecision#next}, or a {@link RedisUnavailableException}
     */
    void answer(ActivePolicy active, PendingDecision request, Mode mode, Object reply) {
        List<LimitCall> asked = request.next();
        List<Decision.Limit> more;
        if (reply instanceof RedisUnavailableException e) {
            request.degraded();
            more = withoutRedis(request.cluster(), asked, mode, e);
        } else {
            more = holding(asked, LimitCall.answers(mode, asked, (byte[]) reply));
            for (int i = 0; i < asked.size(); i++) {
                refunds.answered(asked.get(i), more.get(i));
            }
        }
        List<Decision.Limit> answers = request.answers();
        boolean rejected = rejects(more);
        if (rejected && refund(active, answers)) {
            answers.replaceAll(Decision.Limit::withoutCount);
        }
        answers.addAll(more);
        request.answered(!rejected);
    }

    private List<Decision.Limit> holding(List<LimitCall> calls, List<Decision.Limit> answers) {
        for (int i = 0; i < calls.size(); i++) {
            if (answers.get(i).holdsPermit()) {
                permits.hold(calls.get(i));
            }
        }
        return answers;
    }

    private List<Decision.Limit> withoutRedis(
            String cluster, List<LimitCall> calls, Mode mode, RedisUnavailableException cause) {
        LOG.debug("Redis is unavailable, so rate limits are decided locally", cause);
        int instances = policies.instances(cluster);
        List<Decision.Limit> answers;
        // The next local decision must see the permits of this one.
        synchronized (fallback) {
            answers = holding(calls, fallback.decide(calls, instances, mode == Mode.COUNT));
        }
        if (mode == Mode.COUNT && RedisConnection.mayHaveRun(cause)) {
            refunds.unanswered(calls, answers);
            if (rejects(answers)) {
                answers.forEach(refunds::refundUnconfirmed);
            }
        }
        return answers;
    }

    private static boolean rejects(List<Decision.Limit> limits) {
        for (Decision.Limit limit : limits) {
            if (!limit.within() && !limit.isShadow()) {
                return true;
            }
        }
        return false;
    }

    /** Refunds a request to the limits that counted it and still count in the same place, and releases its permits. */
    boolean refund(ActivePolicy active, List<Decision.Limit> limits) {
        boolean all = permits.release(limits);
        all &= refunds.refund(active, limits);
        memory.refunded(limits);
        return all;
    }

    static Map<Place, List<LimitCall>> byPlace(ActivePolicy active, List<LimitCall> calls) {
        Map<Place, List<LimitCall>> byPlace = new LinkedHashMap<>();
        for (LimitCall call : calls) {
            String cluster = call.policy().cluster();
            int slot = active.redis(cluster).slot(call.limit().key(call.subject()));
            byPlace.computeIfAbsent(new Place(cluster, slot), place -> new ArrayList<>())
                    .add(call);
        }
        return byPlace;
    }

    private static Object askOrFailure(RedisConnection redis, List<LimitCall> calls, Mode mode) {
        try {
            return ask(redis, calls, mode);
        } catch (RedisUnavailableException e) {
            return e;
        }
    }

    private static byte[] ask(RedisConnection redis, List<LimitCall> calls, Mode mode) {
        return (byte[]) redis.eval(
                mode == Mode.COUNT ? LimitCall.count(calls) : LimitCall.of(mode, calls),
                mode == Mode.PEEK ? Repeat.SAFE : Repeat.UNSAFE);
    }
}
