package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.operator.rediscluster.plan.DownAfterStep;
import io.redtier.operator.rediscluster.plan.DownAfterStep.Lower;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.Connections;
import io.redtier.runtime.protocol.SentinelEntry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.jboss.logging.Logger;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Lowers the sentinels' downAfter until they have elected a leader, which completes the failover with any value.
 *
 * <p>The lowered value is unsafe after the promotion. For 5 s, a sentinel counts its peers' reports about the old primary
 * against the new one, so one slow sentinel could start another failover. The connections stay open, because a busy
 * operator can need seconds for new ones. Not thread-safe.
 */
final class EarlyElection implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(EarlyElection.class);

    /** The default downAfter. An election normally ends in less than half of this time. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Lower step;
    private final String clusterName;
    private final List<Voter> voters;
    private volatile boolean decided;

    private record Voter(SentinelView view, SentinelSession session) {}

    EarlyElection(Connections connections, Lower step, ClusterCredentials credentials) {
        this.step = step;
        this.clusterName = credentials.clusterName();
        this.voters = step.sentinels().stream()
                .map(view -> new Voter(view, new SentinelSession(connections, view, credentials)))
                .toList();
    }

    /** Returns when the setting is restored: after the election of a leader, or after the timeout. */
    void run() {
        for (Voter voter : voters) {
            if (isDecided(voter.session().primary())) {
                throw new StalePlanException(step);
            }
        }
        // Each sentinel has its own thread, so that one that hangs does not delay the others.
        Executor threads = task -> new Thread(task, "sentinel-election-" + clusterName).start();
        CompletableFuture.allOf(voters.stream()
                        .map(voter -> CompletableFuture.runAsync(() -> lowerUntilDecided(voter), threads))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private void lowerUntilDecided(Voter voter) {
        long start = System.nanoTime();
        try {
            voter.session().setDownAfter(DownAfterStep.LOWERED_MILLIS);
            LOG.infof("Waiting for an election on %s", voter.view().pod());
            while (!decided && System.nanoTime() - start < TIMEOUT.toNanos()) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                if (isDecided(voter.session().primary())) {
                    decided = true;
                }
            }
        } catch (JedisException e) {
            LOG.infof("%s failed during an election: %s", voter.view().pod(), e.getMessage());
            voter.session().close();
        } finally {
            restore(voter);
        }
    }

    /** A sentinel in the state wait_start is only a candidate. */
    private boolean isDecided(SentinelEntry primary) {
        return !step.primaryIp().equals(primary.address().host())
                || (primary.isFailingOver() && !"wait_start".equals(primary.text("failover-state")));
    }

    private static void restore(Voter voter) {
        try {
            voter.session()
                    .setDownAfter(voter.view().watch().orElseThrow().settings().downAfterMillis());
        } catch (JedisException e) {
            LOG.infof(
                    "The downAfter of %s will be restored later: %s",
                    voter.view().pod(), e.getMessage());
        }
    }

    @Override
    public void close() {
        voters.forEach(voter -> voter.session().close());
    }
}
