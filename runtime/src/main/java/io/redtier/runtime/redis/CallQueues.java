package io.redtier.runtime.redis;

import io.redtier.runtime.redis.dispatch.CallSizes;
import io.redtier.runtime.redis.flow.RoundTripTime;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Executor;

/** The {@link CallQueue}s of one Redis cluster, for the small and for the large calls of each kind. Thread-safe. */
final class CallQueues {
    private final CallSizes sizes = new CallSizes();
    private final Map<CallQueue.Kind, CallQueue> small = new EnumMap<>(CallQueue.Kind.class);
    private final Map<CallQueue.Kind, CallQueue> large = new EnumMap<>(CallQueue.Kind.class);

    CallQueues(RedisConnection redis, Duration timeout) {
        RoundTripTime roundTrip = new RoundTripTime();
        for (CallQueue.Kind kind : CallQueue.Kind.values()) {
            small.put(kind, new CallQueue(redis, kind, timeout, false, sizes, roundTrip));
            large.put(kind, new CallQueue(redis, kind, timeout, true, sizes, roundTrip));
        }
    }

    void add(CallQueue.Kind kind, CallQueue.Waiting call, Executor senders) {
        (sizes.expected(call.command()) < CallSizes.LARGE_CALL ? small : large)
                .get(kind)
                .add(call, senders);
    }
}
