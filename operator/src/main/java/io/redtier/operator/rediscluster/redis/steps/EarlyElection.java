package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.operator.rediscluster.plan.DownAfterStep;
import io.redtier.operator.rediscluster.plan.DownAfterStep.Lower;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.Connections;
import io.redtier.runtime.protocol.SentinelEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
    private final List<Voter> lowered = new ArrayList<>();

    private record Voter(SentinelView view, SentinelSession session) {}

    EarlyElection(Connections connections, Lower step, ClusterCredentials credentials) {
        this.step = step;
        this.clusterName = credentials.clusterName();
        this.voters = step.sentinels().stream()
                .map(view -> new Voter(view, new SentinelSession(connections, view, credentials)))
                .toList();
    }

    /** Returns when a leader is elected, or after the timeout. {@link #close} restores the setting. */
    void run() {
        for (Voter voter : voters) {
            if (isDecided(voter.session().primary())) {
                throw new StalePlanException(step);
            }
        }
        for (Voter voter : voters) {
            lowered.add(voter);
            voter.session().setDownAfter(DownAfterStep.LOWERED_MILLIS);
        }
        LOG.infof("Waiting for the sentinels of %s to elect a leader", clusterName);
        long start = System.nanoTime();
        while (!hasLeader()
                && System.nanoTime() - start < TIMEOUT.toNanos()
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private boolean hasLeader() {
        for (Voter voter : List.copyOf(lowered)) {
            try {
                if (isDecided(voter.session().primary())) {
                    return true;
                }
            } catch (JedisException e) {
                // Another wait for this sentinel would delay the others.
                lowered.remove(voter);
                logUnrestored(voter, e);
            }
        }
        return false;
    }

    /** A sentinel in the state wait_start is only a candidate. */
    private boolean isDecided(SentinelEntry primary) {
        return !step.primaryIp().equals(primary.address().host())
                || (primary.isFailingOver() && !"wait_start".equals(primary.text("failover-state")));
    }

    @Override
    public void close() {
        for (Voter voter : lowered) {
            try {
                voter.session()
                        .setDownAfter(
                                voter.view().watch().orElseThrow().settings().downAfterMillis());
            } catch (JedisException e) {
                logUnrestored(voter, e);
            }
        }
        voters.forEach(voter -> voter.session().close());
    }

    private static void logUnrestored(Voter voter, JedisException cause) {
        LOG.infof("The downAfter of %s will be restored later: %s", voter.view().pod(), cause.getMessage());
    }
}
