package io.redtier.runtime.limit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.redtier.runtime.Decision;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.limit.LimitCall.Mode;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.ScriptCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refunds requests to the limits that have counted them. A limit with {@code when.statuses} counts each request under an ID,
 * so that its refund can be repeated. Other refunds are sent once. Thread-safe.
 */
final class Refunds {

    private static final Logger LOG = LoggerFactory.getLogger(Refunds.class);

    private final PreparedLimits prepared;
    private final LocalFallbackLimiter fallback;
    private final AsyncOperations operations;
    private final OverdueRefunds overdue;

    /** By the identity of the answer, because the public record has no component for an ID. */
    private final Cache<Decision.Limit, Request> requests =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

    /** @param confirmed false if the check has failed, although Redis may have counted it */
    private record Request(LimitCall check, boolean confirmed, AtomicBoolean refunded) {}

    private record Refund(RedisConnection redis, ScriptCall call, Runnable onFailure) {}

    Refunds(
            PreparedLimits prepared,
            LocalFallbackLimiter fallback,
            AsyncOperations operations,
            OverdueRefunds overdue) {
        this.prepared = prepared;
        this.fallback = fallback;
        this.operations = operations;
        this.overdue = overdue;
    }

    /** Returns the check of a limit with statuses, with a new request ID. */
    LimitCall withRequestId(LimitCall check) {
        long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        return new LimitCall(check.limit(), check.subject(), check.cost(), id, overdue.carriedBy(check));
    }

    /** Records an answer of Redis. */
    void answered(LimitCall check, Decision.Limit answer) {
        if (check.hasRequestId() && answer.counted()) {
            requests.put(answer, new Request(check, true, new AtomicBoolean()));
        }
    }

    /** Records the local answers to checks that Redis may have counted too. */
    void unanswered(List<LimitCall> checks, List<Decision.Limit> answers) {
        for (int i = 0; i < checks.size(); i++) {
            if (checks.get(i).hasRequestId()) {
                requests.put(answers.get(i), new Request(checks.get(i), false, new AtomicBoolean()));
            }
        }
    }

    /** Returns whether the status of the response decides if a request stays counted. */
    boolean awaitsStatus(Decision.Limit answer) {
        return !answer.policy().when().statuses().isEmpty() && (answer.counted() || request(answer) != null);
    }

    /** Refunds a request in the background if its check has failed, although Redis may have counted it. */
    void refundUnconfirmed(Decision.Limit answer) {
        Request request = request(answer);
        if (request != null && !request.confirmed && !request.refunded.getAndSet(true)) {
            overdue.add(request.check);
        }
    }

    /** Frees the memory in Redis that the refund of a request would have needed. The result never fails. */
    CompletableFuture<Boolean> keep(ActivePolicy active, Decision.Limit answer) {
        Request request = request(answer);
        RedisConnection redis = active.redis(answer.policy().cluster());
        return request == null || !request.confirmed || request.refunded.get() || redis == null
                ? CompletableFuture.completedFuture(true)
                : send(new Refund(redis, RefundableCalls.keep(request.check), () -> {}));
    }

    /** Refunds a request, apart from its permits. Returns false if Redis was unavailable. */
    boolean refund(ActivePolicy active, List<Decision.Limit> answers) {
        boolean all = true;
        for (Refund refund : begin(active, answers)) {
            try {
                refund.redis.eval(refund.call, Repeat.UNSAFE);
            } catch (RedisUnavailableException e) {
                LOG.debug("could not refund a request to its rate limit", e);
                refund.onFailure.run();
                all = false;
            }
        }
        return all;
    }

    /** Does the same as {@link #refund} without blocking. The result never fails. */
    CompletableFuture<Boolean> refundAsync(ActivePolicy active, List<Decision.Limit> answers) {
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (Refund refund : begin(active, answers)) {
            all = all.thenCombine(send(refund), Boolean::logicalAnd);
        }
        return all;
    }

    private CompletableFuture<Boolean> send(Refund refund) {
        return operations
                .run(() -> operations.calls().eval(refund.redis, refund.call, Repeat.UNSAFE))
                .handle((reply, failure) -> {
                    if (failure != null) {
                        refund.onFailure.run();
                    }
                    return failure == null;
                });
    }

    /** Refunds what was counted in this process. Returns the calls for the limits that still count in the same place. */
    private List<Refund> begin(ActivePolicy active, List<Decision.Limit> answers) {
        List<Refund> refunds = new ArrayList<>();
        List<LimitCall> withoutId = new ArrayList<>();
        for (Decision.Limit answer : answers) {
            refundUnconfirmed(answer);
            PreparedLimit current =
                    answer.counted() && !answer.holdsPermit() ? prepared.counting(active, answer) : null;
            if (current == null) {
                continue;
            }
            LimitCall call = new LimitCall(current, answer.subject(), answer.cost(), answer.place());
            Request request = request(answer);
            if (LocalFallbackLimiter.isCountedHere(call)) {
                fallback.giveBack(call);
            } else if (request == null) {
                withoutId.add(call);
            } else if (!request.refunded.getAndSet(true)) {
                refunds.add(new Refund(
                        active.redis(call.policy().cluster()),
                        RefundableCalls.firstRefund(call, request.check.place()),
                        () -> overdue.add(request.check)));
            }
        }
        LimitDecider.byPlace(active, withoutId)
                .forEach((place, calls) -> refunds.add(
                        new Refund(active.redis(place.cluster()), LimitCall.of(Mode.REFUND, calls), () -> {})));
        return refunds;
    }

    private Request request(Decision.Limit answer) {
        return answer.policy().when().statuses().isEmpty() ? null : requests.getIfPresent(answer);
    }
}
