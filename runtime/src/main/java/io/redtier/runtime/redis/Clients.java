package io.redtier.runtime.redis;

import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.redis.cluster.ClusterExecutor;
import io.redtier.runtime.redis.cluster.ClusterNodes;
import io.redtier.runtime.redis.dispatch.PooledExecutor;
import io.redtier.runtime.redis.dispatch.PublishingExecutor;
import io.redtier.runtime.redis.reconnect.OutageLog;
import io.redtier.runtime.redis.settings.Binding;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.tls.NodeSocketFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.executors.CommandExecutor;
import redis.clients.jedis.providers.ClusterConnectionProvider;
import redis.clients.jedis.providers.ConnectionProvider;

/** Builds Jedis clients for standalone, Sentinel and Cluster mode, and for replicas. */
public final class Clients {
    private static final int SILENT_TIMEOUTS = 60;

    private Clients() {}

    /**
     * In Sentinel mode it asks the sentinels at once, in Cluster mode a node, and throws a JedisException if none
     * answers.
     *
     * @param nodes   how the nodes fare in Cluster mode
     */
    static Client create(ClusterEntry cluster, ConnectionSettings settings, ClusterNodes nodes, OutageLog log) {
        Binding binding = new Binding(settings, cluster.bindingPath());
        if (cluster.tls() || binding.authorities() == null) {
            return create(cluster, settings, binding, nodes, log);
        }
        // It moves to TLS, and may have arrived before the document that says so. Whoever answers by TLS proves who it
        // is.
        Client plain = null;
        try {
            plain = create(cluster, settings, binding, nodes, log);
            plain.jedis().ping();
            return plain;
        } catch (JedisException e) {
            if (plain != null) {
                plain.jedis().close();
            }
            ClusterEntry encrypted = new ClusterEntry(
                    cluster.mode(),
                    cluster.endpoints(),
                    cluster.primaryName(),
                    true,
                    cluster.bindingPath(),
                    cluster.sharded(),
                    null);
            return create(encrypted, settings, binding, nodes, log);
        }
    }

    private static Client create(
            ClusterEntry cluster, ConnectionSettings settings, Binding binding, ClusterNodes nodes, OutageLog log) {
        JedisClientConfig config = config(cluster, settings, binding, binding::forRedis);
        Set<HostAndPort> addresses = addresses(cluster);
        ConnectionPoolConfig pool = pool(settings);
        ConnectionProvider connections =
                switch (cluster.mode()) {
                    case Standalone -> new NodePool(addresses.iterator().next(), config, pool);
                    case Sentinel ->
                        new SentinelConnections(
                                cluster.primaryName(),
                                config,
                                pool,
                                addresses,
                                config(cluster, settings, binding, binding::forSentinel),
                                log);
                    case Cluster -> new ClusterConnectionProvider(addresses, config, pool);
                };
        HostAndPort first = addresses.iterator().next();
        CommandExecutor executor = connections instanceof ClusterConnectionProvider nodesOf
                ? new ClusterExecutor(nodesOf, settings, nodes)
                : new PooledExecutor(connections, settings, cluster.sharded());
        return new Client(
                client(first, config, connections, new PublishingExecutor(executor)),
                primaries(connections, first, nodes),
                connections instanceof SentinelConnections sentinels ? sentinels : null,
                executor instanceof PooledExecutor single ? single : null,
                null);
    }

    private static Primaries primaries(ConnectionProvider connections, HostAndPort first, ClusterNodes nodes) {
        if (connections instanceof SentinelConnections sentinels) {
            return Primaries.one(sentinels::primary);
        }
        return connections instanceof ClusterConnectionProvider slots
                ? new Primaries(
                        () -> nodes.usablePrimary(first),
                        slots::getNode,
                        nodes::primaries,
                        nodes::isUsablePrimary,
                        nodes::mayBePaused)
                : Primaries.one(() -> first);
    }

    /**
     * Of one replica, for reads. It waits half as long as others do, since the primary may have to be asked after it.
     */
    static UnifiedJedis replica(ClusterEntry cluster, ConnectionSettings settings, HostAndPort address) {
        ConnectionSettings half = new ConnectionSettings(
                settings.bindingDirectory(),
                settings.commandTimeout().dividedBy(2),
                settings.maxConnections(),
                settings.sharing(),
                Duration.ZERO,
                settings.bindingEntries());
        JedisClientConfig config = config(cluster, half);
        if (cluster.mode() == ClusterEntry.Mode.Cluster) {
            config = DefaultJedisClientConfig.builder()
                    .from(config)
                    .readOnlyForRedisClusterReplicas()
                    .build();
        }
        ConnectionProvider connections = new NodePool(address, config, pool(half));
        return client(address, config, connections, new PooledExecutor(connections, half, cluster.sharded()));
    }

    private static UnifiedJedis client(
            HostAndPort address, JedisClientConfig config, ConnectionProvider connections, CommandExecutor executor) {
        // The builder asks for an address in any case; the provider is what decides.
        return RedisClient.builder()
                .hostAndPort(address)
                .clientConfig(config)
                .connectionProvider(connections)
                .commandExecutor(executor)
                .build();
    }

    /** How a connection of its own to Redis is made. */
    static JedisClientConfig config(ClusterEntry cluster, ConnectionSettings settings) {
        Binding binding = new Binding(settings, cluster.bindingPath());
        return config(cluster, settings, binding, binding::forRedis);
    }

    private static Set<HostAndPort> addresses(ClusterEntry cluster) {
        Set<HostAndPort> addresses = new LinkedHashSet<>();
        cluster.endpoints().forEach(endpoint -> addresses.add(HostAndPort.from(endpoint)));
        return addresses;
    }

    private static JedisClientConfig config(
            ClusterEntry cluster,
            ConnectionSettings settings,
            Binding binding,
            Supplier<RedisCredentials> credentials) {
        DefaultJedisClientConfig.Builder config = DefaultJedisClientConfig.builder()
                // Pinned: replies have other shapes in RESP3.
                .resp2()
                .connectionTimeoutMillis(Math.max(1, settings.timeoutMillis() / 2))
                .socketTimeoutMillis(settings.timeoutMillis())
                // Of subscriptions. Without it, one whose node vanished would wait for hours.
                .blockingSocketTimeoutMillis(SILENT_TIMEOUTS * settings.timeoutMillis())
                .credentialsProvider(credentials)
                .clientName("redtier")
                .clientSetInfoConfig(ClientSetInfoConfig.DISABLED);
        return (cluster.tls() ? secured(config, cluster, binding) : config).build();
    }

    @SuppressWarnings("deprecation") // SslOptions compares certificates with the address alone
    private static DefaultJedisClientConfig.Builder secured(
            DefaultJedisClientConfig.Builder config, ClusterEntry cluster, Binding binding) {
        return config.ssl(true).sslSocketFactory(tls(cluster, binding)).sslParameters(NodeSocketFactory.verification());
    }

    private static NodeSocketFactory tls(ClusterEntry cluster, Binding binding) {
        String endpoint = addresses(cluster).iterator().next().getHost();
        return binding.authorities() == null
                ? NodeSocketFactory.withPublicCas(endpoint)
                : new NodeSocketFactory(binding::authorities, binding::identity, endpoint);
    }

    /**
     * What a {@code LoopConnection} needs to connect to a node.
     *
     * @param tls       null without TLS
     * @param handshake the first commands; the connection is usable unless one fails that does not start with CLIENT
     */
    public record Endpoint(InetSocketAddress address, SSLEngine tls, List<List<String>> handshake) {}

    /** Resolves the address of a node, and reads the current credentials and certificates. */
    static Endpoint endpoint(ClusterEntry cluster, ConnectionSettings settings, HostAndPort node) throws IOException {
        Binding binding = new Binding(settings, cluster.bindingPath());
        RedisCredentials credentials = binding.forRedis();
        List<List<String>> handshake = new ArrayList<>();
        if (credentials.getPassword() != null) {
            String password = new String(credentials.getPassword());
            String user = credentials.getUser();
            handshake.add(user == null ? List.of("AUTH", password) : List.of("AUTH", user, password));
        }
        handshake.add(List.of("CLIENT", "SETNAME", "redtier-event-loop"));
        handshake.add(List.of("PING"));
        // Redis may listen on only some addresses of a name, so the next attempt must be able to choose another.
        InetAddress[] addresses = InetAddress.getAllByName(node.getHost());
        InetAddress address = addresses[ThreadLocalRandom.current().nextInt(addresses.length)];
        return new Endpoint(
                new InetSocketAddress(address, node.getPort()),
                cluster.tls() ? tls(cluster, binding).createEngine(node.getHost(), node.getPort()) : null,
                handshake);
    }

    private static ConnectionPoolConfig pool(ConnectionSettings settings) {
        ConnectionPoolConfig pool = new ConnectionPoolConfig();
        pool.setMaxTotal(settings.maxConnections());
        pool.setMaxIdle(settings.maxConnections());
        pool.setMaxWait(settings.commandTimeout().dividedBy(2));
        new IdleEviction(IdleEviction.MAX_IDLE).applyTo(pool);
        pool.setJmxEnabled(false);
        return pool;
    }
}
