package io.redtier.testkit;

import static io.redtier.testkit.SharedLimits.ANN;
import static io.redtier.testkit.SharedLimits.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Decision;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.runtime.proxy.StartedCheck;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that start on an event loop and finish on another thread. */
@Timeout(180)
class StartedChecksTest {
    private static String hourly(int limit) {
        return "'algorithm': 'FixedWindow', 'rate': {'limit': " + limit + ", 'window': '1h'}";
    }

    @Test
    void eachRequestIsCountedOnceAndKeepsItsPlace() {
        try (SharedLimits limits = new SharedLimits(hourly(2))) {
            ProxyRateLimiter limiter = limits.instance().internals().limiter();
            limiter.checkAll(Collections.nCopies(22, ANN));
            StartedCheck known = limiter.startCheck(ANN);
            StartedCheck open = limiter.startCheck(request("bob", ""));
            assertThat(known.decision()).isPresent();
            assertThat(open.decision()).isEmpty();

            List<Decision> decisions = limiter.finishChecks(List.of(known, open), () -> {});

            assertThat(decisions).extracting(Decision::allowed).containsExactly(false, true);
            assertThat(decisions.get(1).limits().get(0).remaining()).isEqualTo(1);
            assertThat(limits.inMemory("rejected")).isEqualTo(1);
        }
    }

    @Test
    void aPolicyChangeAppliesToAStartedCheck() {
        try (SharedLimits limits = new SharedLimits(hourly(2))) {
            ProxyRateLimiter limiter = limits.instance().internals().limiter();
            StartedCheck check = limiter.startCheck(ANN);
            limits.apply(hourly(9));

            Decision decision = limiter.finishChecks(List.of(check), () -> {}).get(0);

            assertThat(decision.limits().get(0).remaining()).isEqualTo(8);
        }
    }

    @Test
    void aRequestThatNoLimitMatchesIsDecidedAtTheStart() {
        try (SharedLimits limits = new SharedLimits(hourly(2) + ", 'when': {'paths': ['/api/**']}")) {
            assertThat(limits.exact.startCheck(ANN).decision()).contains(new Decision(true, false, List.of()));
        }
    }
}
