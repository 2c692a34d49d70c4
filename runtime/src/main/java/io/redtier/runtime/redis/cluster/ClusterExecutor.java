package io.redtier.runtime.redis.cluster;

import io.redtier.runtime.redis.dispatch.AwaitedCall;
import io.redtier.runtime.redis.dispatch.BorrowedConnection;
import io.redtier.runtime.redis.dispatch.BulkCall;
import io.redtier.runtime.redis.dispatch.NodeCalls;
import io.redtier.runtime.redis.dispatch.PlatformThreads;
import io.redtier.runtime.redis.dispatch.Traffic;
import io.redtier.runtime.redis.health.CallFailedException;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Cause;
import io.redtier.runtime.redis.health.Failure.Delivery;
import io.redtier.runtime.redis.health.NodeHealth;
import io.redtier.runtime.redis.script.HashSlots;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisAskDataException;
import redis.clients.jedis.exceptions.JedisClusterException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisMovedDataException;
import redis.clients.jedis.executors.CommandExecutor;
import redis.clients.jedis.providers.ClusterConnectionProvider;

/**
 * Runs commands on the nodes of a Redis Cluster and follows redirections (MOVED, ASK, TRYAGAIN). Unlike Jedis' own
 * executor it never repeats a command whose connection failed: a script that counts must run once. The slot map is
 * refreshed in the background when a node redirects or fails. Thread-safe.
 */
public final class ClusterExecutor implements CommandExecutor {
    /** A migrating slot redirects once, or once more if it migrated on meanwhile. */
    private static final int MAX_REDIRECTIONS = 4;

    private static final long TRY_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final CommandObject<String> PING =
            new CommandObject<>(new CommandArguments(Protocol.Command.PING), BuilderFactory.STRING);

    private final ClusterConnectionProvider cluster;
    private final ConnectionSettings settings;
    private final ClusterNodes nodes;
    private final Map<String, Node> dispatchers = new ConcurrentHashMap<>();
    private final ClusterMonitor monitor;

    /**
     * @param cluster connections to its nodes; closed with this
     * @param nodes   outlives this
     */
    public ClusterExecutor(ClusterConnectionProvider cluster, ConnectionSettings settings, ClusterNodes nodes) {
        this.cluster = cluster;
        this.settings = settings;
        this.nodes = nodes;
        this.monitor = new ClusterMonitor(
                cluster, nodes, address -> executeAlone(node(address), PING), dispatchers.keySet()::retainAll);
        monitor.start();
    }

    private record Node(HostAndPort address, NodeHealth health, NodeCalls calls, IdleCheck idle) {}

    @Override
    @SuppressWarnings("unchecked")
    public <T> T executeCommand(CommandObject<T> command) {
        if (command instanceof BulkCall bulk) {
            return (T) executeBulk(bulk.commands());
        }
        int slot = HashSlots.of(AwaitedCall.unwrap(command));
        if (slot < 0) {
            try (BorrowedConnection borrowed = BorrowedConnection.of(cluster::getConnection)) {
                return borrowed.execute(command);
            }
        }
        HostAndPort address = cluster.getNode(slot);
        if (address == null) {
            monitor.refreshSoon();
            throw CallFailedException.shardUnavailable("no Redis node serves slot " + slot);
        }
        try {
            checkBeforeWrite(node(address), command);
            return executeWithRedirections(command, slot, address);
        } catch (CallFailedException e) {
            HostAndPort successor = successor(command, slot, address, e);
            if (successor == null) {
                throw e;
            }
            return executeWithRedirections(command, slot, successor);
        }
    }

    /** Pings an idle node before a write, because a write cannot be repeated after its connection has failed. */
    private void checkBeforeWrite(Node node, CommandObject<?> command) {
        if (!node.idle.isIdle() || Traffic.of(command) == Traffic.READ || node.health.isDown()) {
            return;
        }
        try {
            executeAlone(node, PING);
        } catch (JedisDataException e) {
            // The node is there, and the write gets its own reply.
            node.idle.answered(System.nanoTime());
        } catch (JedisException e) {
            throw Failure.of(e).as(Delivery.NOT_SENT);
        }
    }

    /** Returns the new owner on which a failed read or an unsent write can be repeated, or null. */
    private @Nullable HostAndPort successor(
            CommandObject<?> command, int slot, HostAndPort failed, JedisException error) {
        Failure failure = Failure.of(error);
        if (!failure.ofShard() || (Traffic.of(command) != Traffic.READ && failure.delivery() != Delivery.NOT_SENT)) {
            return null;
        }
        node(failed)
                .idle
                .runIfIdle(() ->
                        monitor.awaitRefresh(failed, settings.commandTimeout().dividedBy(2)));
        HostAndPort owner = cluster.getNode(slot);
        return failed.equals(owner) ? null : owner;
    }

    private <T> T executeWithRedirections(CommandObject<T> command, int slot, HostAndPort first) {
        long end = System.nanoTime() + settings.commandTimeout().toNanos();
        HostAndPort address = first;
        boolean alone = false;
        for (int redirections = 0; ; redirections++) {
            try {
                return alone ? executeAlone(node(address), command) : execute(node(address), command);
            } catch (JedisMovedDataException e) {
                monitor.refreshSoon();
                if (redirections == MAX_REDIRECTIONS) {
                    throw e;
                }
                address = e.getTargetNode();
            } catch (JedisDataException e) {
                try {
                    if (e instanceof JedisAskDataException ask) {
                        return asking(node(ask.getTargetNode()), command);
                    }
                    throw e;
                } catch (JedisDataException halfMoved) {
                    // Only some of its keys have migrated: it can run once the whole slot has.
                    if (!isTryAgain(halfMoved) || System.nanoTime() - end >= 0) {
                        throw halfMoved;
                    }
                    LockSupport.parkNanos(TRY_AGAIN_NANOS);
                    HostAndPort owner = cluster.getNode(slot);
                    address = owner == null ? address : owner;
                    // Merged with others, it would be refused for their keys again.
                    alone = true;
                    redirections = -1;
                }
            }
        }
    }

    private List<Object> executeBulk(List<CommandObject<?>> commands) {
        Object[] replies = new Object[commands.size()];
        Map<HostAndPort, List<Integer>> byNode = new LinkedHashMap<>();
        for (int i = 0; i < replies.length; i++) {
            HostAndPort owner = cluster.getNode(HashSlots.of(commands.get(i)));
            if (owner == null) {
                replies[i] = executeOrFail(commands.get(i));
            } else {
                byNode.computeIfAbsent(owner, node -> new ArrayList<>()).add(i);
            }
        }
        byNode.forEach((address, indexes) -> {
            Node node = node(address);
            BulkCall bulk = new BulkCall(indexes.stream().map(commands::get).toList());
            try {
                checkBeforeWrite(node, bulk);
                List<Object> some = execute(node, bulk);
                for (int i = 0; i < indexes.size(); i++) {
                    replies[indexes.get(i)] =
                            needsOwnCall(some.get(i)) ? executeOrFail(commands.get(indexes.get(i))) : some.get(i);
                }
            } catch (JedisException e) {
                for (int index : indexes) {
                    CommandObject<?> command = commands.get(index);
                    boolean moved = successor(command, HashSlots.of(command), address, e) != null;
                    replies[index] = moved ? executeOrFail(command) : e;
                }
            }
        });
        return Arrays.asList(replies);
    }

    private Object executeOrFail(CommandObject<?> command) {
        try {
            return executeCommand(command);
        } catch (JedisException e) {
            return e;
        }
    }

    /** Returns whether a command of a pipeline had no effect, and failed in a way that a single call handles. */
    private static boolean needsOwnCall(Object reply) {
        return reply instanceof JedisDataException error && Failure.of(error).cause() == Cause.REDIRECTED;
    }

    private static boolean isTryAgain(JedisDataException e) {
        return String.valueOf(e.getMessage()).startsWith("TRYAGAIN");
    }

    private Node node(HostAndPort address) {
        String name = address.toString();
        Node known = dispatchers.get(name);
        return known != null
                ? known
                : dispatchers.computeIfAbsent(
                        name,
                        created -> new Node(
                                address,
                                nodes.health(created),
                                new NodeCalls(() -> cluster.getConnection(address), settings, true),
                                new IdleCheck()));
    }

    private <T> T execute(Node node, CommandObject<T> command) {
        return guarded(node, command, () -> node.calls.execute(command));
    }

    private <T> T executeAlone(Node node, CommandObject<T> command) {
        return guarded(node, command, () -> node.calls.execute(command, false));
    }

    /** While a slot migrates, its new node accepts only commands after ASKING. */
    private <T> T asking(Node node, CommandObject<T> command) {
        CommandObject<T> sent = ScriptCall.writable(AwaitedCall.unwrap(command));
        return guarded(node, command, () -> {
            try (BorrowedConnection borrowed = node.calls.borrow(Traffic.of(command))) {
                Connection connection = borrowed.connection();
                connection.executeCommand(Protocol.Command.ASKING);
                return borrowed.withTimeoutOf(
                        command,
                        () -> sent instanceof ScriptCall script
                                ? sent.getBuilder().build(connection.executeCommand(script.bySource()))
                                : connection.executeCommand(sent));
            }
        });
    }

    private <T> T guarded(Node node, CommandObject<?> command, Supplier<T> call) {
        boolean read = Traffic.of(command) == Traffic.READ;
        if (!node.health.permits(read)) {
            monitor.refreshSoon();
            throw CallFailedException.shardUnavailable(
                    "calls to node " + node.address + " are suspended after failures");
        }
        long started = System.nanoTime();
        try {
            T reply = call.get();
            node.idle.answered(started);
            node.health.succeeded(started);
            return reply;
        } catch (JedisException | IllegalStateException e) {
            Failure failure = Failure.of(e);
            if (node.health.failed(failure, started, read)) {
                discardIdleConnections(node, started);
            } else if (!(e instanceof JedisClusterException)) {
                // After CLUSTERDOWN the node is healthy too, but its slot may get a new owner.
                throw e;
            }
            monitor.refreshSoon();
            throw failure.onShard(node.address.toString());
        } catch (RuntimeException | Error e) {
            // Otherwise it would keep the permission of a probe.
            node.health.abstained();
            throw e;
        }
    }

    /**
     * A node that closed one connection has usually closed all, so a retry needs a new one. After a timeout there is no
     * retry, and closing a TLS connection could wait for the node again.
     */
    private void discardIdleConnections(Node node, long started) {
        ConnectionPool pool = cluster.getNodes().get(node.address.toString());
        if (pool != null
                && System.nanoTime() - started < settings.commandTimeout().toNanos() / 2) {
            PlatformThreads.run(pool::clear);
        }
    }

    @Override
    public void close() {
        monitor.close();
        cluster.close();
    }
}
