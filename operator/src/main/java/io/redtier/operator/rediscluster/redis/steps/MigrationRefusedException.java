package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.operator.rediscluster.sharding.Slots;
import java.util.Set;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * A slot migration was refused: some slots can't be moved now, or some nodes take none, and trying again at once would
 * not help. The slots are where they were, or their keys are moving back. The message names what stands in the way, and the
 * remedy.
 */
public final class MigrationRefusedException extends JedisDataException {

    private static final long serialVersionUID = 1L;

    private final transient Slots slots;
    private final transient Set<String> targets;
    private final boolean reversed;

    public MigrationRefusedException(Slots slots, Set<String> targets, String message) {
        this(slots, targets, message, false);
    }

    public MigrationRefusedException(Slots slots, Set<String> targets, String message, boolean reversed) {
        super(message);
        this.reversed = reversed;
        this.slots = slots;
        this.targets = Set.copyOf(targets);
    }

    /** Returns whether keys had already moved, and now move back. */
    public boolean isReversed() {
        return reversed;
    }

    /** Those that need not be tried again soon, wherever they are to go. */
    public Slots slots() {
        return slots;
    }

    /** The pods to which no slot need be moved soon, whichever it is. */
    public Set<String> targets() {
        return targets;
    }
}
