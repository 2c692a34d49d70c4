package io.redtier.benchmarks;

import glide.api.GlideClient;
import glide.api.models.configuration.GlideClientConfiguration;
import glide.api.models.configuration.NodeAddress;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;

/** The clients that others are measured through, with as many connections as ours. */
public final class Peers {
    private static final int PATIENCE_MILLIS = 5_000;

    private Peers() {}

    /** A pooled Jedis client, set up as the library sets up its own. */
    public static RedisClient jedis(RedisProcess redis, int connections) {
        return jedis(new HostAndPort(redis.host(), redis.port()), connections, DefaultJedisClientConfig.builder());
    }

    /** As {@link #jedis(RedisProcess, int)}, with settings for TLS. */
    public static RedisClient jedis(HostAndPort address, int connections, DefaultJedisClientConfig.Builder config) {
        ConnectionPoolConfig pool = new ConnectionPoolConfig();
        pool.setMaxTotal(connections);
        pool.setMaxIdle(connections);
        pool.setJmxEnabled(false);
        return RedisClient.builder()
                .hostAndPort(address)
                .clientConfig(
                        config.resp2().socketTimeoutMillis(PATIENCE_MILLIS).build())
                .poolConfig(pool)
                .build();
    }

    /** Valkey GLIDE, whose threads share one connection, with its defaults but for as much patience as Jedis has. */
    public static GlideClient glide(RedisProcess redis) {
        return GlideClient.createClient(GlideClientConfiguration.builder()
                        .address(NodeAddress.builder()
                                .host(redis.host())
                                .port(redis.port())
                                .build())
                        .requestTimeout(PATIENCE_MILLIS)
                        .build())
                .join();
    }

    /** Redisson with its defaults but for the size of its pool. */
    public static RedissonClient redisson(RedisProcess redis, int connections) {
        Config config = new Config();
        config.useSingleServer()
                .setAddress("redis://" + redis.address())
                .setConnectionPoolSize(connections)
                .setConnectionMinimumIdleSize(connections);
        return Redisson.create(config);
    }
}
