package io.redtier.runtime.redis;

import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.contract.ZoneHint;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.UnusableNode;
import io.redtier.runtime.redis.cluster.ClusterNodes;
import io.redtier.runtime.redis.cluster.StoreAllowance;
import io.redtier.runtime.redis.dispatch.AwaitedCall;
import io.redtier.runtime.redis.dispatch.PipelineWrite;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Delivery;
import io.redtier.runtime.redis.health.NodeHealth;
import io.redtier.runtime.redis.script.HashSlots;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.script.ScriptValues;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.UnifiedJedis;

/**
 * Calls the primaries of one Redis cluster, each call in bounded time: a pool with a wait limit, connect and reply
 * timeouts, bounded retries, and a circuit breaker. Calls throw {@link RedisUnavailableException} and nothing else.
 * Thread-safe.
 */
public final class RedisConnection implements AutoCloseable {
    /** Whether a call whose outcome is unknown may be sent again. */
    public enum Repeat {
        /** Sending it twice has the effect of sending it once. */
        SAFE,
        /**
         * As above, and retried for as long as {@link ConnectionSettings#retryFor} says, since the application would
         * get the error.
         */
        PATIENT,
        /** Not idempotent: it is sent once. */
        UNSAFE,
        /** Not idempotent: it waits as long as a {@link #PATIENT} call, but is repeated only if it was unsent or rejected. */
        PATIENT_ONCE,
        /** As {@link #SAFE}, and answered while writes are paused. A script that does write takes a second round trip. */
        READ,
        /** As {@link #READ} and {@link #PATIENT}. */
        PATIENT_READ;

        boolean reads() {
            return this == READ || this == PATIENT_READ;
        }

        boolean waits() {
            return this == PATIENT || this == PATIENT_ONCE || this == PATIENT_READ;
        }

        boolean isIdempotent() {
            return this != UNSAFE && this != PATIENT_ONCE;
        }
    }

    private final String cluster;
    private final ClusterEntry entry;
    private final ConnectionSettings settings;
    private final MeterRegistry meters;
    private final boolean clustered;
    private final ClusterNodes nodes = new ClusterNodes();
    private final ConnectionHealth health;
    private final Channels channels;
    private final ClientSupervisor supervisor;
    private final GuardedCalls calls;
    private final Retries retries;
    private final LoopRoutes loopRoutes;
    private final Replicas replicas;
    private final Subscriptions subscriptions;
    private volatile boolean closed;
    private final ConnectionHandover handover = new ConnectionHandover(this);
    private final UnfinishedWork unfinishedWork = new UnfinishedWork();
    private final CallQueues queues;

    /** Starts to connect in the background; Redis need not be there. */
    public RedisConnection(String cluster, ClusterEntry entry, ConnectionSettings settings, MeterRegistry meters) {
        this.cluster = cluster;
        this.entry = entry;
        this.settings = settings;
        this.meters = meters;
        this.clustered = entry.mode() == ClusterEntry.Mode.Cluster;
        NodeHealth primary = new NodeHealth(cluster);
        this.subscriptions = new Subscriptions(settings.commandTimeout());
        this.supervisor = new ClientSupervisor(
                cluster, log -> Clients.create(entry, settings, nodes, log), primary, subscriptions, nodes::unusable);
        this.replicas = new Replicas(
                cluster,
                supervisor::primaries,
                Clients.config(entry, settings),
                address -> Clients.replica(entry, settings, address));
        this.calls = new GuardedCalls(cluster, settings, meters, primary, supervisor);
        this.health = new ConnectionHealth(cluster, entry, supervisor, primary, nodes, replicas);
        this.channels = new Channels(entry, settings, supervisor, calls, subscriptions);
        this.retries = new Retries(settings.retryFor(), supervisor, key -> clustered ? nodes.owner(slot(key)) : null);
        this.loopRoutes = new LoopRoutes(entry, settings, () -> closed ? null : supervisor.primaries(), nodes, calls);
        this.queues = new CallQueues(this, settings.commandTimeout());
    }

    /** Calls whose callers hold no thread. */
    CallQueues queues() {
        return queues;
    }

    public LoopRoutes loopRoutes() {
        return loopRoutes;
    }

    Retries.Attempts attempts(String key, Repeat repeat) {
        return known().retries.begin(key, repeat);
    }

    /**
     * Where a key lives: only keys of one slot can be asked together. All keys are in slot 0 where there are no slots.
     */
    public int slot(String key) {
        return hasSlots() ? HashSlots.of(key) : 0;
    }

    /** A hash tag for other keys in the slot of a key; "0" without slots. */
    public String slotTag(String key) {
        return hasSlots() ? HashSlots.tag(HashSlots.of(key)) : "0";
    }

    /** The slot of a key; null where there are no slots. */
    public Integer slotOf(String key) {
        return hasSlots() ? HashSlots.of(key) : null;
    }

    /** Returns what the caches of this instance may store on the primary of a key. */
    public StoreAllowance allowance(String key) {
        return nodes.allowance(clustered ? slot(key) : 0);
    }

    /** The value of a String key, or null. */
    public byte[] get(String key) {
        byte[] name = ScriptValues.bytes(key);
        return call(client -> client.get(name), Repeat.READ);
    }

    /** Deletes keys of one slot in one command. */
    public void delete(String... keys) {
        byte[][] names = new byte[keys.length][];
        for (int i = 0; i < keys.length; i++) {
            names[i] = ScriptValues.bytes(keys[i]);
        }
        call(client -> client.del(names), Repeat.SAFE);
    }

    /**
     * Runs a script by its hash, or by its source where the server does not know it (yet, or after a failover).
     *
     * @return Long, byte[], null or a List of these
     */
    public Object eval(Script script, List<String> keys, List<byte[]> args, Repeat repeat) {
        return eval(new ScriptCall(script, keys, args, null), repeat);
    }

    /** As {@link #eval(Script, List, List, Repeat)}; calls that come at the same time may be merged. */
    public Object eval(ScriptCall script, Repeat repeat) {
        return execute(script.keys().get(0), repeat.reads() ? script.readOnly() : script, repeat);
    }

    /** Runs a {@link Repeat#PATIENT} script, and starts no retry after {@code time}. */
    public Object evalWithin(ScriptCall script, Duration time) {
        return attempts(script.keys().get(0), Repeat.PATIENT).atMost(time).run(() -> eval(script, Repeat.SAFE));
    }

    /**
     * Runs a {@link Repeat#PATIENT} script, then waits up to half a command timeout until replicas have its writes (WAIT).
     * Repeats both as in an outage, because a new primary has no replicas at first.
     *
     * @param replicas for how many; 1 or more
     * @param wrote    whether a reply of the script needs acknowledgements
     */
    public ReplicatedReply evalAcknowledged(
            Script script, List<String> keys, List<byte[]> args, int replicas, Predicate<Object> wrote) {
        if (clustered) {
            throw calls.unavailable("waiting for replicas is not supported in Cluster mode", null);
        }
        List<byte[]> names = keys.stream().map(ScriptValues::bytes).toList();
        Duration patience = settings.commandTimeout().dividedBy(2);
        Function<UnifiedJedis, ReplicatedReply> write =
                PipelineWrite.of(client -> ReplicatedReply.eval(client, script, names, args, replicas, patience));
        return known().retries.untilAcknowledged(replicas, () -> call(keys.get(0), write, Repeat.PATIENT), wrote);
    }

    public Channels channels() {
        return channels;
    }

    /** Reads the operator's {@link ZoneHint} for an instance, unless the application has never read from replicas. */
    public void refreshZone(String reportsKey, String instance) {
        if (replicas.isUsed()) {
            String hint = call(client -> client.hget(reportsKey, ZoneHint.field(instance)), Repeat.READ);
            replicas.prefer(ZoneHint.read(hint).map(ZoneHint::addresses).orElse(List.of()));
        }
    }

    /** Whether the last calls were answered. */
    public boolean isReachable() {
        return health.isReachable();
    }

    /** Returns the nodes that cannot be used, ordered by address. Makes no call to Redis. */
    public List<UnusableNode> unusableNodes() {
        return health.unusableNodes();
    }

    /** Whether keys lie on several primaries, so that calls can't share a pipeline. */
    public boolean isClustered() {
        return clustered;
    }

    /** Whether the keys of a script must be in one hash slot: on a Redis Cluster, and behind a proxy for shards. */
    public boolean hasSlots() {
        return clustered || entry.sharded();
    }

    /**
     * Retires this connection, since the policy document no longer names it. Its subscriptions end, but what was begun
     * goes on until it ends: see {@link #handOverTo}.
     */
    public void retire() {
        handover.retire();
        closed = true;
        subscriptions.close();
    }

    /**
     * Hands the calls of this retired connection over to its successor.
     *
     * @param same a connection to the same Redis; null: there is none, and calls go on as before
     */
    public void handOverTo(RedisConnection same) {
        boolean goOn = same != null && same.clustered == clustered;
        if (goOn) {
            same.unfinishedWork.addAll(unfinishedWork);
        }
        handover.handOverTo(goOn ? same : null);
    }

    /**
     * Notes that something was begun that can end only in this Redis: until then, the operator keeps our ACL user
     * there.
     *
     * @param keyPrefix of its policy
     * @param atLeast   how long it may still take; to be noted again before that time is over
     */
    public void noteUnfinished(String keyPrefix, Duration atLeast) {
        known().unfinishedWork.note(keyPrefix, atLeast);
    }

    /** The key prefixes of unfinished work; none if a successor has taken over. */
    public Set<String> unfinished() {
        return known() == this ? unfinishedWork.keyPrefixes() : Set.of();
    }

    RedisConnection known() {
        return handover.known();
    }

    /**
     * The connection to use for this Redis: this one or its successor. Waits up to a command timeout while the
     * successor is being determined after a change of the document.
     */
    public RedisConnection current() {
        return handover.current(settings.commandTimeout());
    }

    /** Whether a retired connection can be closed: its calls go to the successor, or there were none for long. */
    public boolean isUnused() {
        return handover.isOver();
    }

    @Override
    public void close() {
        closed = true;
        subscriptions.close();
        replicas.close();
        supervisor.close();
    }

    /**
     * Reads from a replica if {@code from} prefers it and one answers, else from the primary.
     *
     * @param key     where; of several on a cluster without slots, any
     * @param command never returns null
     */
    <T> T read(ReadFrom from, String key, Function<UnifiedJedis, T> command) {
        RedisConnection now = current();
        if (now != this) {
            return now.read(from, key, command);
        }
        if (from == ReadFrom.PreferReplica && !closed) {
            T reply = replicas.read(slot(key), command);
            String node = reply == null ? "primary" : "replica";
            meters.counter("redtier.redis.reads", "cluster", cluster, "node", node)
                    .increment();
            if (reply != null) {
                return reply;
            }
        }
        return call(command, Repeat.READ);
    }

    public <T> T execute(String key, CommandObject<T> command, Repeat repeat) {
        if (repeat != Repeat.PATIENT_ONCE) {
            return call(key, client -> client.executeCommand(command), repeat);
        }
        Retries.Attempts attempts = attempts(key, repeat);
        return attempts.run(
                () -> call(client -> client.executeCommand(AwaitedCall.of(command, attempts.left())), repeat));
    }

    /** Makes a call, which waits through an outage of the key's node if {@code repeat} says so. */
    public <T> T call(String key, Function<UnifiedJedis, T> command, Repeat repeat) {
        return repeat.waits() ? attempts(key, repeat).run(() -> call(command, repeat)) : call(command, repeat);
    }

    /** Makes a call, without waiting through an outage. */
    public <T> T call(Function<UnifiedJedis, T> command, Repeat repeat) {
        return current().calls.call(command, repeat);
    }

    RedisUnavailableException unavailable(RuntimeException cause) {
        return calls.unavailable(Failure.of(cause));
    }

    /** Returns whether Redis may have run, or may still run, a call that has failed. */
    public static boolean mayHaveRun(RedisUnavailableException failure) {
        return Failure.of(failure).delivery() == Delivery.UNKNOWN;
    }
}
