package io.redtier.runtime.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.entry.EntryScopes;
import io.redtier.runtime.invalidation.PendingInvalidations;
import io.redtier.runtime.invalidation.PendingSet;
import io.redtier.runtime.invalidation.Target;
import io.redtier.runtime.redis.dispatch.BorrowedConnection;
import io.redtier.runtime.redis.dispatch.NodeCalls;
import io.redtier.runtime.redis.dispatch.Traffic;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.OneRedis;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;

/** A reconnect closes the previous connection pool, which interrupts the threads that wait in it. */
@Timeout(300)
class ReconnectInterruptsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @ParameterizedTest
    @EnumSource(Traffic.class)
    void aCallerThatWaitsForAConnectionIsNotInterrupted(Traffic traffic) throws Exception {
        ConnectionPool pool = new ConnectionPool(
                HostAndPort.from(REDIS.server().address()),
                DefaultJedisClientConfig.builder().build());
        pool.setMaxTotal(1);
        NodeCalls calls = new NodeCalls(
                pool::getResource, new ConnectionSettings(Path.of("none"), Duration.ofSeconds(10), 1, true), false);
        FutureTask<Boolean> interrupted = new FutureTask<>(() -> {
            assertThatThrownBy(() -> calls.borrow(traffic)).isInstanceOf(JedisException.class);
            return Thread.interrupted();
        });
        Thread caller = new Thread(interrupted);
        BorrowedConnection only = calls.borrow(Traffic.READ);
        caller.start();
        eventually().until(() -> caller.getState().name().endsWith("WAITING"));

        pool.close();
        only.close();

        assertThat(interrupted.get()).isFalse();
    }

    @Test
    void anInterruptDropsNoPendingInvalidation() {
        AtomicInteger attempts = new AtomicInteger();
        try (PendingInvalidations pending = new PendingInvalidations(
                new EntryScopes(new SimpleMeterRegistry(), new SimpleMeterRegistry()),
                cache -> false,
                (cache, targets) -> {
                    if (attempts.incrementAndGet() == 1) {
                        Thread.currentThread().interrupt();
                        throw new RedisUnavailableException(Documents.CLUSTER, "the pool is closed", null);
                    }
                    return targets;
                })) {
            PendingSet set = pending.of("products");
            set.add(Documents.writeBehind(1), Target.keys(List.of("7")), null);
            eventually().until(() -> !set.isActive());

            assertThat(set.dropped()).isZero();
            assertThat(attempts).hasValue(2);
        }
    }
}
