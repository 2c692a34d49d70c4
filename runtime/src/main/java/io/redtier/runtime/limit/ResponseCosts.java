package io.redtier.runtime.limit;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.entry.EntryScopes;
import io.redtier.runtime.limit.LimitCall.Mode;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Charges the cost that is known only after a request has run. The charge may exceed the limit. Thread-safe. */
final class ResponseCosts {
    /** A higher cost counts as this one. */
    static final long MAX_COST = 1_000_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(ResponseCosts.class);
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,100}(\\.[0-9]{1,100})?");

    private final PolicyStore policies;
    private final PreparedLimits prepared;
    private final LocalFallbackLimiter fallback;
    private final AsyncOperations operations;
    private final EntryScopes meters;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    ResponseCosts(
            PolicyStore policies,
            PreparedLimits prepared,
            LocalFallbackLimiter fallback,
            AsyncOperations operations,
            EntryScopes meters) {
        this.policies = policies;
        this.prepared = prepared;
        this.fallback = fallback;
        this.operations = operations;
        this.meters = meters;
    }

    /** Returns the cost in a header, rounded up; empty unless the text is a non-negative decimal number. */
    static OptionalLong parse(String text) {
        String number = text == null ? "" : text.strip();
        return NUMBER.matcher(number).matches()
                ? OptionalLong.of(new BigDecimal(number)
                        .min(BigDecimal.valueOf(MAX_COST))
                        .setScale(0, RoundingMode.CEILING)
                        .longValueExact())
                : OptionalLong.empty();
    }

    /** Returns whether a limit charges the request. A limit in Shadow mode does not charge what it would have rejected. */
    static boolean applies(Decision decision, Decision.Limit limit) {
        return decision.allowed() && limit.within() && limit.policy().responseCost() != null;
    }

    /** Raises the cost of a request to {@code total}, and returns false if Redis was unavailable. */
    boolean charge(Decision decision, long total) {
        ActivePolicy active = policies.current();
        boolean all = true;
        for (LimitCall call : calls(active, decision, total)) {
            try {
                active.redis(call.policy().cluster()).eval(LimitCall.of(Mode.CHARGE, List.of(call)), Repeat.UNSAFE);
                count(call.limit().name(), "charged");
            } catch (RedisUnavailableException e) {
                lost(call, e);
                all = false;
            }
        }
        return all;
    }

    /** Does the same as {@link #charge} without blocking. */
    CompletableFuture<Boolean> chargeAsync(Decision decision, long total) {
        ActivePolicy active = policies.current();
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (LimitCall call : calls(active, decision, total)) {
            all = all.thenCombine(send(active, call), Boolean::logicalAnd);
        }
        return all;
    }

    /** Adds {@code extra} to what a request has cost one limit. The result never fails. */
    CompletableFuture<Boolean> add(Decision.Limit limit, long extra) {
        ActivePolicy active = policies.current();
        PreparedLimit current = prepared.counting(active, limit);
        return current == null
                ? CompletableFuture.completedFuture(true)
                : send(active, new LimitCall(current, limit.subject(), extra));
    }

    private List<LimitCall> calls(ActivePolicy active, Decision decision, long total) {
        if (total < 0) {
            throw new IllegalArgumentException("cost " + total + " is out of range; use 0 or more");
        }
        List<LimitCall> calls = new ArrayList<>();
        for (Decision.Limit limit : decision.limits()) {
            long extra = Math.min(total, MAX_COST) - limit.cost();
            PreparedLimit current = extra > 0 && applies(decision, limit) ? prepared.counting(active, limit) : null;
            if (current != null) {
                calls.add(new LimitCall(current, limit.subject(), extra));
            }
        }
        return calls;
    }

    private CompletableFuture<Boolean> send(ActivePolicy active, LimitCall call) {
        return operations
                .run(() -> operations
                        .calls()
                        .eval(
                                active.redis(call.policy().cluster()),
                                LimitCall.of(Mode.CHARGE, List.of(call)),
                                Repeat.UNSAFE))
                .handle((reply, failure) -> {
                    if (failure == null) {
                        count(call.limit().name(), "charged");
                    } else {
                        lost(call, failure);
                    }
                    return failure == null;
                });
    }

    /** The call is not repeated, because Redis may have run it. */
    private void lost(LimitCall call, Throwable cause) {
        LOG.debug("could not charge the cost of a response", cause);
        count(call.limit().name(), "lost");
        fallback.charge(call, policies.instances(call.policy().cluster()));
    }

    /** Records that a response had a cost that {@link #parse} rejects. */
    void invalid(Decision.Limit limit) {
        count(limit.name(), "invalid");
        if (warned.add(limit.name())) {
            LOG.warn(
                    "limit \"{}\" ignored a cost, because the response field {} is not a non-negative number; send a"
                            + " value such as 42. Further cases appear only in redtier_limit_response_costs_total",
                    limit.name(),
                    limit.policy().responseCost().header());
        }
    }

    private void count(String limit, String result) {
        meters.limit(limit)
                .counter("redtier.limit.response.costs", "limit", limit, "result", result)
                .increment();
    }
}
