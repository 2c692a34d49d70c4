package io.redtier.runtime.redis;

import io.redtier.runtime.redis.script.HashSlots;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisAskDataException;
import redis.clients.jedis.exceptions.JedisClusterException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisMovedDataException;
import redis.clients.jedis.exceptions.JedisRedirectionException;
import redis.clients.jedis.executors.CommandExecutor;
import redis.clients.jedis.providers.ClusterConnectionProvider;

/**
 * Runs commands on the nodes of a Redis Cluster and follows redirections (MOVED, ASK, TRYAGAIN). Unlike Jedis' own
 * executor it never repeats a command whose connection failed: a script that counts must run once. The slot map is
 * refreshed in the background when a node redirects or fails. Thread-safe.
 */
final class ClusterExecutor implements CommandExecutor {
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
    ClusterExecutor(ClusterConnectionProvider cluster, ConnectionSettings settings, ClusterNodes nodes) {
        this.cluster = cluster;
        this.settings = settings;
        this.nodes = nodes;
        this.monitor = new ClusterMonitor(
                cluster, nodes, address -> executeAlone(node(address), PING), dispatchers.keySet()::retainAll);
        monitor.start();
    }

    private record Node(HostAndPort address, Breaker breaker, NodeCalls calls, IdleCheck idle) {}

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
            throw new NodeFailedException("no Redis node serves slot " + slot);
        }
        try {
            checkBeforeWrite(node(address), command);
            return executeWithRedirections(command, slot, address);
        } catch (NodeFailedException e) {
            HostAndPort successor = successor(command, slot, address, e);
            if (successor == null) {
                throw e;
            }
            return executeWithRedirections(command, slot, successor);
        }
    }

    /** Pings an idle node before a write, because a write cannot be repeated after its connection has failed. */
    private void checkBeforeWrite(Node node, CommandObject<?> command) {
        if (!node.idle.isIdle()
                || Traffic.of(command) == Traffic.READ
                || nodes.hasFailedProbe(node.address.toString())) {
            return;
        }
        try {
            executeAlone(node, PING);
        } catch (NodeFailedException e) {
            throw e.getCause() instanceof JedisConnectionException cause
                    ? new NodeFailedException(node.address.toString(), new NotSentException(cause.getMessage(), cause))
                    : e;
        } catch (JedisDataException e) {
            // The node is there, and the write gets its own reply.
            node.idle.answered(System.nanoTime());
        }
    }

    /** Returns the new owner on which a failed read or an unsent write can be repeated, or null. */
    private HostAndPort successor(CommandObject<?> command, int slot, HostAndPort failed, JedisException failure) {
        if (Traffic.of(command) != Traffic.READ && !(failure.getCause() instanceof NotSentException)) {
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
                    boolean moved = e instanceof NodeFailedException
                            && successor(command, HashSlots.of(command), address, e) != null;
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
        return reply instanceof JedisRedirectionException
                || reply instanceof JedisClusterException
                || reply instanceof JedisDataException error && (isTryAgain(error) || Failure.isNodeUnusable(error));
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
                                nodes.breaker(created),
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
        if (!node.breaker.permits(read)) {
            monitor.refreshSoon();
            throw new NodeFailedException("calls to node " + node.address + " are suspended after failures");
        }
        long started = System.nanoTime();
        try {
            T reply = call.get();
            node.idle.answered(started);
            node.breaker.succeeded(started);
            return reply;
        } catch (JedisClusterException e) {
            // CLUSTERDOWN: the slot has no owner until a replica is promoted. The node itself is healthy.
            node.breaker.succeeded(started);
            monitor.refreshSoon();
            throw new NodeFailedException(node.address.toString(), e);
        } catch (JedisDataException e) {
            if (Failure.isNodeUnusable(e)) {
                // Such as LOADING or WRONGPASS. A new client would only interrupt the calls to the other nodes.
                failed(node, started, e, read);
                throw new NodeFailedException(node.address.toString(), e);
            }
            node.breaker.succeeded(started);
            throw e;
        } catch (JedisException e) {
            if (e.getCause() instanceof NoSuchElementException || CallerFailures.isCausedByCaller(e)) {
                node.breaker.abstained();
                throw e;
            }
            failed(node, started, e, read);
            throw e instanceof JedisConnectionException ? new NodeFailedException(node.address.toString(), e) : e;
        } catch (RuntimeException | Error e) {
            // Otherwise it would keep the permission of a probe.
            node.breaker.abstained();
            throw e;
        }
    }

    private void failed(Node node, long started, JedisException cause, boolean read) {
        if (WritePause.hasCaused(cause) && !nodes.hasFailedProbe(node.address.toString())) {
            node.breaker.abstained();
        } else {
            node.breaker.failed(started, cause, read);
        }
        nodes.callFailed(node.address.toString(), cause);
        discardIdleConnections(node, started);
        monitor.refreshSoon();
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
