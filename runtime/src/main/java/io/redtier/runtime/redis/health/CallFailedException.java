package io.redtier.runtime.redis.health;

import io.redtier.runtime.redis.health.Failure.Cause;
import io.redtier.runtime.redis.health.Failure.Delivery;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisException;

/** Carries a {@link Failure} from the code that has detected it through Jedis. */
public final class CallFailedException extends JedisException {
    private static final long serialVersionUID = 1L;

    private final Delivery delivery;
    private final Cause kind;
    private final boolean ofShard;

    public CallFailedException(Delivery delivery, Cause kind, String message) {
        this(delivery, kind, false, message, null);
    }

    CallFailedException(
            Delivery delivery, Cause kind, boolean ofShard, @Nullable String message, @Nullable Throwable source) {
        super(message, source);
        this.delivery = delivery;
        this.kind = kind;
        this.ofShard = ofShard;
    }

    /** Returns the failure of a command that was not sent to its shard. */
    public static CallFailedException shardUnavailable(String message) {
        return new CallFailedException(Delivery.NOT_SENT, Cause.SUSPENDED, true, message, null);
    }

    public static CallFailedException noFreeConnection() {
        return new CallFailedException(Delivery.NOT_SENT, Cause.NO_FREE_CONNECTION, "no connection became free");
    }

    public Failure failure() {
        return new Failure(delivery, kind, ofShard, this);
    }
}
