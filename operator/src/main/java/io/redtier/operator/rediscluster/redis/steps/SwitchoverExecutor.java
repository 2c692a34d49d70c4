package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Switchover;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.Connections;
import io.redtier.operator.rediscluster.redis.NodeIdentity;
import io.redtier.runtime.protocol.InfoReply;
import io.redtier.runtime.protocol.SentinelEntry;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ClientKillParams;

/**
 * Executes a planned failover under Sentinel. A bare SENTINEL FAILOVER leaves two primaries for seconds and loses what
 * the old one acknowledges meanwhile. Therefore writes are paused first, the replicas catch up, and the old primary
 * takes none until it is a replica itself: nothing is acknowledged that the new one does not have. Thread-safe.
 */
@ApplicationScoped
public class SwitchoverExecutor {

    private static final Logger LOG = Logger.getLogger(SwitchoverExecutor.class);

    private static final Duration CATCH_UP = Duration.ofSeconds(5);
    private static final Duration MARGIN = Duration.ofSeconds(5);
    private static final long LOOK_MILLIS = 20;
    /** The time for workloads to get READONLY and to connect to the new primary. */
    private static final Duration REJECTION_TIME = Duration.ofMillis(300);

    private static final Pattern CLIENT_USER = Pattern.compile(" user=(\\S+)");

    /** How often the sentinel is asked whether it does anything. */
    private static final Duration CHECK = Duration.ofMillis(200);

    /**
     * For so long nothing has to happen before it counts as given up: an order that was not answered may be read late.
     */
    private static final Duration IDLE = Duration.ofSeconds(1);

    private final Connections connections;

    public SwitchoverExecutor(Connections connections) {
        this.connections = connections;
    }

    /**
     * Returns when the old primary is a replica of the new one.
     *
     * @param promoted told of the new primary as soon as it is one, while writes still wait; it is to lead clients there
     * @throws JedisException if it did not come to that; the old primary then takes writes as before, unless the
     *     sentinels have replaced it after all
     */
    public void execute(Switchover step, ClusterCredentials credentials, Consumer<NodeView> promoted) {
        try (Jedis primary = connections.redis(step.primary().ip(), credentials);
                SentinelSession sentinel = new SentinelSession(connections, step.sentinel(), credentials);
                ReplicaCatchUp replicas = new ReplicaCatchUp(connections, step.replicas(), credentials)) {
            NodeIdentity.require(primary, step.primary().pod(), step.primary().uid());
            requireCandidate(sentinel.open(), step, credentials);
            long began = System.nanoTime();
            WriteFence fence = new WriteFence();
            NodeView successor = replace(step, credentials, primary, sentinel, fence, replicas);
            // At once, so that as little as possible is left to do should the operator die.
            primary.replicaof(successor.ip(), RedisPorts.REDIS);
            boolean workloads;
            try {
                promoted.accept(successor);
            } finally {
                workloads = releaseClients(primary, fence);
            }
            LOG.infof(
                    "%s took over from %s; writes were paused for %d ms",
                    successor.pod(),
                    step.primary().pod(),
                    Duration.ofNanos(System.nanoTime() - began).toMillis());
            if (workloads) {
                LockSupport.parkNanos(REJECTION_TIME.toNanos());
                dropClients(primary);
            }
        }
    }

    /** Writes go on after a failure only if the sentinel says that nobody is taking the place of the primary. */
    private NodeView replace(
            Switchover step,
            ClusterCredentials credentials,
            Jedis primary,
            SentinelSession sentinel,
            WriteFence fence,
            ReplicaCatchUp replicas) {
        try {
            fence.pause(primary);
            catchUp(primary, fence, replicas);
            fence.demandReplicas(primary);
            begin(sentinel, step, credentials);
            return awaitSwitch(primary, sentinel, fence, step);
        } catch (JedisException failure) {
            if (sentinel.isCalmlyWatching(step.primary().ip())) {
                // The failure may have broken the previous connection.
                try (Jedis again = connections.redis(step.primary().ip(), credentials)) {
                    fence.open(again);
                } catch (JedisException e) {
                    failure.addSuppressed(e);
                }
            }
            throw failure;
        }
    }

    private static void begin(SentinelSession sentinel, Switchover step, ClusterCredentials credentials) {
        try {
            sentinel.open().sentinelFailover(credentials.primaryName());
        } catch (JedisConnectionException e) {
            // That says nothing: it may have begun.
            LOG.infof(
                    "%s did not confirm that the failover started: %s",
                    step.sentinel().pod(), e.getMessage());
            sentinel.close();
        } catch (JedisDataException e) {
            if (!String.valueOf(e.getMessage()).startsWith("INPROG")) {
                throw e;
            }
        }
    }

    /**
     * Asked before anything is paused: a sentinel that has just found its replicas refuses, one in TILT agrees and does
     * nothing.
     */
    private static void requireCandidate(Jedis sentinel, Switchover step, ClusterCredentials credentials) {
        if (SentinelSession.isTilted(sentinel)) {
            throw new JedisDataException(step.sentinel().pod()
                    + " is in TILT mode after a clock jump or CPU starvation, and takes no action for 30 s");
        }
        Set<String> wanted = step.replicas().stream().map(NodeView::ip).collect(Collectors.toSet());
        List<SentinelEntry> known = sentinel.sentinelReplicas(credentials.primaryName()).stream()
                .map(SentinelEntry::new)
                .toList();
        // A former primary that has not copied its successor yet can have the highest offset, and would be chosen.
        for (SentinelEntry replica : known) {
            if (replica.isSelectable() && !wanted.contains(replica.address().host())) {
                throw new StalePlanException(
                        "the switchover waits, because " + step.sentinel().pod() + " could promote the replica at "
                                + replica.address().host() + ", which is not in sync");
            }
        }
        boolean found = known.stream()
                .anyMatch(replica -> wanted.contains(replica.address().host()) && replica.isCandidate());
        if (!found) {
            throw new JedisDataException(step.sentinel().pod() + " does not know a replica that it can promote yet");
        }
    }

    private static void catchUp(Jedis primary, WriteFence fence, ReplicaCatchUp replicas) {
        InfoReply paused = InfoReply.parse(primary.info("replication"));
        await(CATCH_UP, "the replicas did not catch up in " + CATCH_UP.toSeconds() + " s", () -> {
            fence.keepPaused(primary);
            return replicas.haveReached(
                    paused, InfoReply.parse(primary.info("replication")).replicas());
        });
    }

    private static NodeView awaitSwitch(Jedis primary, SentinelSession sentinel, WriteFence fence, Switchover step) {
        Duration patience = Duration.ofMillis(step.sentinel()
                        .watch()
                        .map(watch -> watch.settings().failoverTimeoutMillis())
                        .orElse(0L))
                .plus(MARGIN);
        String[] address = {step.primary().ip()};
        Watchdog watchdog = new Watchdog(sentinel, step);
        await(patience, "the sentinels did not fail over in " + patience.toSeconds() + " s", () -> {
            fence.keepPaused(primary);
            sentinel.primaryAddress().ifPresent(now -> address[0] = now);
            boolean done = !address[0].equals(step.primary().ip());
            if (!done) {
                watchdog.check();
            }
            return done;
        });
        return step.replicas().stream()
                .filter(replica -> replica.ip().equals(address[0]))
                .findFirst()
                .orElseThrow(() -> new JedisDataException("the sentinels chose an unknown node at " + address[0]));
    }

    /** Notices early that nothing is going to happen. Not thread-safe. */
    private static final class Watchdog {

        private final SentinelSession sentinel;
        private final Switchover step;
        private long next = System.nanoTime();
        private long idleSince;
        private boolean idle;

        Watchdog(SentinelSession sentinel, Switchover step) {
            this.sentinel = sentinel;
            this.step = step;
        }

        /** Throws when the sentinel does not carry out the failover, and will not later. */
        void check() {
            long now = System.nanoTime();
            if (now < next) {
                return;
            }
            next = now + CHECK.toNanos();
            SentinelSession.Progress progress = sentinel.progress(step.primary().ip());
            if (progress == SentinelSession.Progress.HALTED) {
                sentinel.forgetFailover();
                throw new JedisException(step.sentinel().pod() + " entered TILT mode before it promoted a replica");
            }
            if (progress == SentinelSession.Progress.NONE && !idle) {
                idleSince = now;
            }
            idle = progress == SentinelSession.Progress.NONE;
            if (idle && now - idleSince > IDLE.toNanos()) {
                throw new JedisException(step.sentinel().pod() + " aborted the failover");
            }
        }
    }

    /**
     * Ends the pause, and returns whether workloads are still connected. Their paused writes get READONLY, because the library
     * repeats an increment only if it was rejected. Other clients are disconnected, because most do not recover from READONLY.
     */
    private static boolean releaseClients(Jedis formerPrimary, WriteFence fence) {
        Set<String> users = CLIENT_USER
                .matcher(formerPrimary.clientList(ClientType.NORMAL))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(HashSet::new));
        boolean workloads = users.removeIf(WorkloadUser::isName);
        if (workloads) {
            users.forEach(user -> dropClientsOf(formerPrimary, user));
            formerPrimary.clientKill(new ClientKillParams().type(ClientType.PUBSUB));
        } else {
            dropClients(formerPrimary);
        }
        fence.open(formerPrimary);
        return workloads;
    }

    private static void dropClientsOf(Jedis formerPrimary, String user) {
        try {
            formerPrimary.clientKill(
                    new ClientKillParams().type(ClientType.NORMAL).user(user).skipMe(ClientKillParams.SkipMe.YES));
        } catch (JedisDataException e) {
            LOG.debugf("could not disconnect the user %s, which may have been deleted: %s", user, e.getMessage());
        }
    }

    /** As Sentinel does it: who still holds a connection to the old primary is to look up the new one. */
    private static void dropClients(Jedis formerPrimary) {
        formerPrimary.clientKill(new ClientKillParams().type(ClientType.NORMAL).skipMe(ClientKillParams.SkipMe.YES));
        formerPrimary.clientKill(new ClientKillParams().type(ClientType.PUBSUB).skipMe(ClientKillParams.SkipMe.YES));
    }

    private static void await(Duration patience, String failure, BooleanSupplier done) {
        long end = System.nanoTime() + patience.toNanos();
        while (!done.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new JedisException(failure);
            }
            try {
                Thread.sleep(LOOK_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new JedisException("interrupted", e);
            }
        }
    }
}
