package io.redtier.benchmarks.limits;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.Load.Operation;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.runtime.RateLimiter;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.LimitEntry;
import java.time.Duration;
import java.util.Map;

/** Compares a limit with {@code reservation} with the same limit without it, on one hot key at one thread. */
final class ReservationContest {
    private static final String EXACT = "exact mode";
    private static final String RESERVED = "reservation";
    /** Decisions in memory would reach {@link Policies#NEVER_REACHED}. */
    private static final long PER_SECOND = 1_000_000_000;

    private ReservationContest() {}

    static void run(RedisProcess redis, Effort effort, Report report) {
        redis.empty();
        Map<String, LimitEntry> limits = Map.of(
                "exact", limit("exact"), "reserved", limit("reserved").withReservation(new LimitEntry.Reservation(5)));
        try (Redtier redtier = Policies.redtier(redis, 2, limits)) {
            RateLimiter limiter = redtier.limiter();
            Operation exact = i -> Decisions.must(limiter.check("exact", "hot", 1));
            Operation reserved = i -> Decisions.must(limiter.check("reserved", "hot", 1));
            Contest contest = new Contest("One hot key, with and without reservation", 1)
                    .with(EXACT, exact)
                    .with(RESERVED, reserved)
                    .run(effort);
            report.raw(contest);
            double exactCalls =
                    redis.scriptCallsPerOperation(exact, 1, effort.slice().multipliedBy(4));
            double reservedCalls =
                    redis.scriptCallsPerOperation(reserved, 1, effort.slice().multipliedBy(4));
            report.say(
                    "  Redis calls per million decisions: %.0f in exact mode, %.0f with reservation",
                    1e6 * exactCalls, 1e6 * reservedCalls);
            report.add("reservation-hot-key", contest, RESERVED, EXACT, 20.0);
            report.add("reservation-redis-calls", exactCalls / reservedCalls, 50.0, EXACT, contest, RESERVED);
        }
    }

    private static LimitEntry limit(String name) {
        return Policies.limit(name, LimitEntry.Algorithm.TokenBucket, PER_SECOND, Duration.ofSeconds(1));
    }
}
