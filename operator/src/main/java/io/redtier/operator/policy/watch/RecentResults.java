package io.redtier.operator.policy.watch;

import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What came of publishing a workload a moment ago. All its policies are reconciled when one of them is concerned; if each had
 * the whole document made anew, the work would grow with the square of their number. Thread-safe.
 */
public final class RecentResults {

    /** Some of what a result is made from is not watched, such as Redis: this is how much later that may be noticed. */
    static final Duration LASTS = Duration.ofSeconds(2);

    /** Timers count whole milliseconds, and must not end before the next look is due. */
    private static final Duration ROUNDING = Duration.ofMillis(1);

    private final Map<Workload, Attempt> attempts = new ConcurrentHashMap<>();

    private record Shared(Map<PolicyId, Policy> policies, PublishResult result, Instant at) {}

    /** One publication. Whatever changes after it has begun keeps its result from being shared. To be closed. */
    public final class Attempt implements AutoCloseable {
        private final Workload workload;
        private volatile Shared shared;

        private Attempt(Workload workload) {
            this.workload = workload;
        }

        /** @param policies from which the result was made */
        public void share(List<Policy> policies, PublishResult result, Instant now) {
            // Nothing tells of a workload whose last policy has gone, so nothing is kept of one that has no other.
            if (policies.size() > 1) {
                shared = new Shared(
                        policies.stream().collect(Collectors.toMap(Policy::id, Function.identity())), result, now);
            }
        }

        @Override
        public void close() {
            if (shared == null) {
                attempts.remove(workload, this);
            }
        }
    }

    /** To be called before anything is read from which a workload is published. */
    public Attempt begin(Workload workload) {
        Attempt attempt = new Attempt(workload);
        attempts.put(workload, attempt);
        return attempt;
    }

    /** To be called when something has changed from which a workload is published. */
    public void forget(Workload workload) {
        attempts.remove(workload);
    }

    /**
     * The last result, if it was made from the policy as it is and can stand for a new one. It asks for the next look at the
     * same moment as it did first, so that the policies of a workload keep coming together.
     */
    public Optional<PublishResult> find(Workload workload, Policy policy, Instant now) {
        return Optional.ofNullable(attempts.get(workload))
                .map(attempt -> attempt.shared)
                .filter(shared -> policy.equals(shared.policies().get(policy.id())))
                .flatMap(shared -> after(shared.result(), Duration.between(shared.at(), now)));
    }

    private static Optional<PublishResult> after(PublishResult result, Duration age) {
        boolean isDue = result.recheck()
                .after()
                .filter(again -> age.compareTo(again) >= 0)
                .isPresent();
        return age.isNegative() || age.compareTo(LASTS) >= 0 || isDue
                ? Optional.empty()
                : Optional.of(result.sooner(age.minus(ROUNDING)));
    }
}
