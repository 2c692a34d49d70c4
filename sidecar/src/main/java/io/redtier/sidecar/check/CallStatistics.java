package io.redtier.sidecar.check;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.contract.GatewayCalls;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the calls of gateways, for metrics and for the instance's report to the operator. Thread-safe. */
public final class CallStatistics {
    private static final Logger LOG = LoggerFactory.getLogger(CallStatistics.class);
    private static final long ERROR_MEMORY = Duration.ofMinutes(1).toNanos();

    /** The values of the label {@code result}. */
    enum Result {
        ALLOWED,
        REJECTED,
        UNMATCHED,
        INVALID,
        FAILED
    }

    private record InvalidCall(String message, long nanos) {}

    private final Map<Result, Counter> counters = new EnumMap<>(Result.class);
    private final Set<String> calledPolicies = ConcurrentHashMap.newKeySet();
    private final RecentCount unknownHosts = new RecentCount();
    private volatile InvalidCall lastInvalid;
    private volatile long loggedNanos = System.nanoTime() - ERROR_MEMORY;

    public CallStatistics(MeterRegistry meters) {
        for (Result result : Result.values()) {
            counters.put(
                    result,
                    meters.counter(
                            "redtier.ratelimit.checks", "result", result.name().toLowerCase(Locale.ROOT)));
        }
    }

    void count(Result result) {
        counters.get(result).increment();
    }

    /** Counts a call that matches no targeted route. */
    void unmatched(boolean knownHost) {
        count(Result.UNMATCHED);
        if (!knownHost) {
            unknownHosts.increment();
        }
    }

    void matched(Set<String> policies) {
        if (!calledPolicies.containsAll(policies)) {
            calledPolicies.addAll(policies);
        }
    }

    /** Forgets the calls for policies that no longer have routes, so that a recreated policy starts without calls. */
    public void retainPolicies(ActiveRoutes routes) {
        calledPolicies.retainAll(routes.gateway().routes().stream()
                .flatMap(route -> route.policies().stream())
                .collect(Collectors.toSet()));
    }

    /** Records a call of a misconfigured gateway, and logs one such call per minute. */
    public void invalid(InvalidCallException cause) {
        count(Result.INVALID);
        long now = System.nanoTime();
        lastInvalid = new InvalidCall(cause.getMessage(), now);
        if (now - loggedNanos >= ERROR_MEMORY) {
            loggedNanos = now;
            LOG.warn("invalid call of a gateway: {}", cause.getMessage());
        }
    }

    /** Returns the calls since this instance started. */
    public GatewayCalls report() {
        InvalidCall invalid = lastInvalid;
        return new GatewayCalls(
                (long) counters.values().stream().mapToDouble(Counter::count).sum(),
                (long) counters.get(Result.UNMATCHED).count(),
                calledPolicies,
                invalid != null && System.nanoTime() - invalid.nanos < ERROR_MEMORY ? invalid.message : null,
                unknownHosts.get(System.nanoTime()));
    }
}
