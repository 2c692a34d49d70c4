package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.operator.rediscluster.redis.steps.MigrationMemory.ReversalScans;
import io.redtier.operator.rediscluster.redis.steps.MigrationMemory.Route;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.runtime.protocol.ClusterNode;
import io.redtier.runtime.protocol.InfoReply;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Turns a slot migration that cannot finish into an ordinary migration in the opposite direction, which later plans finish.
 * A source accepts no keys while it marks a slot as migrating, and without that mark it hides the moved keys from clients.
 * The Redis nodes therefore swap roles: first the source releases the slot and imports it, then the target claims it. In
 * that order Redis deletes no key, because a node ignores claims on a slot that it imports. Between the two steps, both
 * nodes redirect clients. Not thread-safe.
 */
final class SlotReversal {

    // Scripts make each change atomic. A Redis node above its maxmemory rejects MULTI.
    private static final String RELEASE = """
            for i = 2, #ARGV do
              redis.call('CLUSTER', 'SETSLOT', ARGV[i], 'MIGRATING', ARGV[1]) -- fails unless this node is the owner
              redis.call('CLUSTER', 'DELSLOTS', ARGV[i])
              redis.call('CLUSTER', 'SETSLOT', ARGV[i], 'STABLE')
              redis.call('CLUSTER', 'SETSLOT', ARGV[i], 'IMPORTING', ARGV[1])
              redis.call('CLUSTER', 'SETSLOT', ARGV[i], 'NODE', ARGV[1])
            end""";

    private static final String CLAIM = """
            for i = 2, #ARGV do
              redis.call('CLUSTER', 'SETSLOT', ARGV[i], 'IMPORTING', ARGV[1]) -- fails if the other node has failed over
              redis.call('CLUSTER', 'SETSLOT', ARGV[i], 'NODE', redis.call('CLUSTER', 'MYID'))
              redis.call('CLUSTER', 'SETSLOT', ARGV[i], 'MIGRATING', ARGV[1])
            end""";

    private static final String IMPORT = """
            redis.call('CLUSTER', 'SETSLOT', ARGV[2], 'IMPORTING', ARGV[1])
            """;

    private static final String IMPORT_AND_DELETE = IMPORT + "redis.call('UNLINK', ARGV[3])";

    private final Jedis from;
    private final Jedis to;
    private final MoveSlots step;

    SlotReversal(Jedis from, Jedis to, MoveSlots step) {
        this.from = from;
        this.to = to;
        this.step = step;
    }

    /** Gives an owner to the slots of a reversal that was interrupted between its steps; returns whether there are any. */
    boolean resume() {
        Slots released = importing(from, step.to().id()).without(step.from().slots());
        if (!released.intersects(step.slots()) || isValkey(from)) {
            return false;
        }
        if (canOverride(from, to)) {
            Slots mutual =
                    released.without(Slots.ALL.without(importing(to, step.from().id())));
            run(from, CLAIM, step.to().id(), mutual);
        }
        return true;
    }

    /**
     * Reverses the migration of slots that both Redis nodes have marked.
     *
     * @return false if the preparation needs another call
     * @throws JedisDataException if the keys cannot move back; the message says why
     */
    boolean reverse(
            Slots slots, MigrationMemory memory, Route route, KeyConflicts conflicts, BooleanSupplier timeIsUp) {
        if (isValkey(from) || isValkey(to)) {
            // An importing Valkey node takes over a slot that its source stops claiming, and the other node deletes its
            // keys.
            throw new JedisDataException("Valkey cannot reverse a migration");
        }
        if (memory.isReturning(route, slots)) {
            throw new JedisDataException("the migration has already failed in the other direction");
        }
        if (self(to).slots().isEmpty() && Slots.parseAll(self(from).slots()).equals(slots)) {
            throw new JedisDataException("the replicas of " + step.from().pod() + " would take that for a failover");
        }
        ReversalScans scans = memory.scans(route, slots);
        // Also proves that the target runs such scripts, before the source releases anything.
        run(to, IMPORT, step.from().id(), slots.lowest(1));
        if (!scans.remaining().advance(from, timeIsUp, names -> removeCopies(names, conflicts))
                || !scans.moved().advance(to, timeIsUp)
                || !canOverride(to, from)) {
            return false;
        }
        memory.forgetScans(route, slots);
        requireMovable(scans.moved(), slots);
        run(from, RELEASE, step.to().id(), slots);
        run(to, CLAIM, step.from().id(), slots);
        memory.reversed(route, slots);
        return true;
    }

    private void requireMovable(SlotSizes moved, Slots slots) {
        moved.largest(slots)
                .filter(key -> key.memory() > step.largestKeyBytes())
                .ifPresent(key -> {
                    throw new JedisDataException(key.describe() + " is too large");
                });
        InfoReply source = InfoReply.parse(from.info("memory"));
        if (TargetMemory.canFillUp(source) && source.usedBytes() + moved.bytes(slots) > source.number("maxmemory")) {
            throw new JedisDataException(step.from().pod() + " has no memory for them");
        }
    }

    /** Clients use the owner's value of a key that both nodes have. The target's value must not take its place. */
    private void removeCopies(List<byte[]> onSource, KeyConflicts conflicts) {
        for (SlotKey copy : SlotKey.measure(to, onSource, true)) {
            if (copy.memory() == 0) {
                continue;
            }
            conflicts.keepIfDifferent(copy);
            // Without the mark, no client can recreate the key on the target after deleting it on the source.
            to.clusterSetSlotStable(copy.slot());
            String script = copy.measuredOn(from).memory() > 0 ? IMPORT_AND_DELETE : IMPORT;
            to.asking();
            to.eval(
                    SafeEncoder.encode(script),
                    0,
                    SafeEncoder.encode(step.from().id()),
                    SafeEncoder.encode(String.valueOf(copy.slot())),
                    copy.name());
        }
    }

    /** Returns whether a claim gets a higher epoch than the other node has. Redis deletes the keys of a claim that loses. */
    private static boolean canOverride(Jedis claimant, Jedis other) {
        long epoch = self(other).epoch();
        InfoReply own = InfoReply.parse(claimant.clusterInfo());
        return own.number("cluster_current_epoch") >= epoch && own.number("cluster_my_epoch") != epoch;
    }

    private static boolean isValkey(Jedis node) {
        return InfoReply.parse(node.info("server")).isValkey();
    }

    private static Slots importing(Jedis node, String sourceId) {
        return Slots.of(self(node).importing().entrySet().stream()
                .filter(mark -> mark.getValue().equals(sourceId))
                .map(Map.Entry::getKey)
                .toList());
    }

    private static ClusterNode self(Jedis node) {
        return ClusterNode.self(ClusterNode.parseAll(node.clusterNodes())).orElseThrow();
    }

    private static void run(Jedis node, String script, String otherId, Slots slots) {
        node.eval(
                script,
                List.of(),
                Stream.concat(Stream.of(otherId), slots.stream().mapToObj(String::valueOf))
                        .toList());
    }
}
