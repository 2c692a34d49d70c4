package io.redtier.benchmarks.network;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.Peers;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.locks.LockContests;
import io.redtier.runtime.Redtier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.redisson.api.RedissonClient;

/** Measures the calls of one thread: hits and locks on loopback. */
final class CallContests {
    private static final String REDISSON = "Redisson RLock";
    private static final Effort LOCKS = new Effort(Duration.ofMillis(600), 20, Duration.ofMillis(100));

    private CallContests() {}

    /**
     * Runs all contests.
     *
     * @param baseline the directory with another version's jar, or null
     * @param smoke replaces the usual effort, unless it is null
     */
    static void run(Report report, RedisProcess redis, Path baseline, Effort smoke) throws Exception {
        HitContests.run(report, redis, baseline, smoke, false);
        redis.empty();
        locks(report, redis, baseline, smoke == null ? LOCKS : smoke);
    }

    private static void locks(Report report, RedisProcess redis, Path baseline, Effort effort) throws Exception {
        BaselineLibrary.Calls former = baseline == null ? null : BaselineLibrary.load(baseline, redis.address(), 1);
        RedissonClient redisson = Peers.redisson(redis, 1);
        try (Redtier redtier = Policies.redtier(redis, 1, Map.of())) {
            Contest contest = new Contest("lock-uncontended", 1)
                    .with(REDISSON, LockContests.lock(redisson, true))
                    .with(LibraryContests.OURS, LockContests.lock(redtier, true));
            if (former != null) {
                contest.with(LibraryContests.BASELINE, former.lock());
            }
            report.addAll(
                    contest.run(effort), LibraryContests.OURS, Map.of(REDISSON, 2.5, LibraryContests.BASELINE, 0.9));
        } finally {
            redisson.shutdown();
            if (former != null) {
                former.instance().close();
            }
        }
    }
}
