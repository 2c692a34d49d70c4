package io.redtier.runtime.redis.dispatch;

import java.util.function.Function;
import java.util.function.Supplier;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.UnifiedJedis;

/** Writes through a pipeline of Jedis, whose connection counts toward the {@link WriteConnections}. Immutable. */
public final class PipelineWrite<T> extends CommandObject<T> {
    private final Supplier<T> work;

    private PipelineWrite(Supplier<T> work) {
        super(null, null);
        this.work = work;
    }

    /** Wraps work that opens one pipeline. Not for Cluster mode. */
    public static <T> Function<UnifiedJedis, T> of(Function<UnifiedJedis, T> work) {
        return client -> client.executeCommand(new PipelineWrite<>(() -> work.apply(client)));
    }

    T run() {
        return work.get();
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
