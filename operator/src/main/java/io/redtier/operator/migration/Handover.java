package io.redtier.operator.migration;

import io.redtier.crds.conditions.MigrationConditions.Promoted;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.externalredis.ExternalNodes;
import io.redtier.operator.externalredis.Obstacle;
import io.redtier.operator.migration.SourceNodes.Primary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * One attempt at the critical section of a cut-over: fence the source, wait for its last write, record the promotion,
 * and promote. All connections are open before writes are paused. Once the promotion may be recorded, the fence is never
 * lifted. Not thread-safe.
 */
final class Handover implements AutoCloseable {

    /** A copy that takes longer to catch up while clients write would make the pause too long. */
    private static final Duration REHEARSAL = Duration.ofMillis(500);

    /** Leaves time to record and perform the promotion within a pause of 2 s. */
    private static final Duration LAST_WRITES = Duration.ofSeconds(1);

    private final ExternalNodes external;
    private final SourceNodes source;
    private final CutOverTarget target;
    private final SourceFence fence;
    private final List<ShardCopy> shards = new ArrayList<>();

    private boolean foundFence;
    private boolean raisedFence;
    private boolean pausedWrites;
    private boolean pastReturn;
    private boolean knownUnfenced;

    Handover(ExternalNodes external, SourceNodes source, CutOverTarget target, SourceFence fence) {
        this.external = external;
        this.source = source;
        this.target = target;
        this.fence = fence;
    }

    /** Returns whether an earlier attempt has left its fence on a node. */
    boolean findsOwnFence() {
        foundFence = source.all().stream().anyMatch(fence::isOn);
        knownUnfenced = !foundFence;
        return foundFence;
    }

    boolean mayBeFenced() {
        return !knownUnfenced;
    }

    /** Returns whether this attempt has found or raised the fence. */
    boolean hasSeenFence() {
        return foundFence || raisedFence;
    }

    void requirePermission() throws Obstacle {
        for (Node node : source.all()) {
            SourceFence.requirePossible(node);
        }
    }

    /** Connects to the copy of each shard, and requires it to be close behind its source and safe to promote. */
    List<ShardCopy> connect() throws Obstacle {
        requireSameSlots(source.shards().stream().map(Primary::slots).toList());
        for (Node primary : source.primaries()) {
            shards.add(new ShardCopy(primary, target.open(shards.size())));
        }
        ShardCopy.awaitAll(shards, REHEARSAL);
        target.gate().observeSource(Concurrently.map(source.primaries(), Readings::ofSource));
        requireSafeCopy();
        return shards;
    }

    /** Stops writes and promotes. Returns the length of the pause, unless an earlier attempt began it. */
    Optional<Duration> withFence() throws Obstacle {
        raisedFence = true;
        knownUnfenced = false;
        // Replicas first, so that a failover of the source cannot produce a writable primary.
        for (Node replica : source.replicas()) {
            fence.raise(replica);
        }
        long start = System.nanoTime();
        pausedWrites = true;
        String counters = WriteCounts.format(Concurrently.map(source.primaries(), this::fenceAndCount).stream()
                .flatMap(Optional::stream)
                .toList());
        ShardCopy.awaitAll(shards, LAST_WRITES);
        requireSafeCopy();
        requireSameTopology();
        Concurrently.map(source.primaries(), Handover::requireFence);
        commitAndPromote(counters);
        return foundFence ? Optional.empty() : Optional.of(Duration.ofNanos(System.nanoTime() - start));
    }

    /** Promotes if the source has had no write since {@code before}. */
    Optional<Duration> withoutFence(List<WriteCounts> before) throws Obstacle {
        ShardCopy.awaitAll(shards, LAST_WRITES);
        requireSafeCopy();
        requireSameTopology();
        String counters =
                WriteCounts.format(Concurrently.map(source.primaries(), primary -> WriteCounts.read(primary, true)));
        if (!counters.equals(WriteCounts.format(before))) {
            throw new Obstacle(Promoted.SOURCE_STILL_WRITTEN, "the source still receives writes; stop all writers");
        }
        commitAndPromote(counters);
        return Optional.empty();
    }

    /** Returns whether the promotion is recorded, or may be. */
    boolean isPastReturn() {
        return pastReturn;
    }

    boolean hasPausedWrites() {
        return pausedWrites;
    }

    /**
     * Lifts the fence of this attempt or of an earlier one, unless the promotion is recorded.
     *
     * @throws Obstacle if a node may still be fenced
     */
    void rollBack() throws Obstacle {
        if (pastReturn || !hasSeenFence() || (foundFence && target.isCommitted())) {
            return;
        }
        FenceRollback.lift(external, source, fence);
        knownUnfenced = true;
    }

    private void commitAndPromote(String counters) throws Obstacle {
        pastReturn = true;
        try {
            target.commit(counters);
        } catch (Obstacle rejected) {
            pastReturn = false;
            foundFence = raisedFence; // The cause may be that another process has recorded the promotion.
            throw rejected;
        }
        target.promote();
    }

    /** The counts only refine the later watch, which also checks the fence. */
    private Optional<WriteCounts> fenceAndCount(Node primary) throws Obstacle {
        fence.raise(primary);
        try {
            return Optional.of(WriteCounts.read(primary, false));
        } catch (JedisDataException e) {
            return Optional.empty();
        }
    }

    private static Node requireFence(Node primary) throws Obstacle {
        if (!SourceFence.isFenced(primary).orElse(false)) {
            throw new Obstacle(
                    Promoted.FENCE_LIFTED,
                    "min-replicas-to-write was reset on " + primary.name() + "; pause the source's operator, or"
                            + " stop all writers and set spec.source.promote: WritesStopped");
        }
        return primary;
    }

    /** Equal offsets do not show whether the last commands were applied, or whether they fit. */
    private void requireSafeCopy() throws Obstacle {
        target.gate().observeCopy(Concurrently.map(shards, shard -> Readings.ofCopy(shard.copy())));
        List<StatusCondition> blockers = target.gate().blockers();
        if (!blockers.isEmpty()) {
            throw new Obstacle(
                    Promoted.TYPE.reason(blockers.get(0).reason()).orElseThrow(),
                    blockers.get(0).message());
        }
    }

    private void requireSameTopology() throws Obstacle {
        Concurrently.map(source.all(), node -> {
            if (node.replication().isPrimary() == source.replicas().contains(node)) {
                throw ShardCopy.failover(node);
            }
            return node;
        });
        requireSameSlots(Concurrently.map(source.primaries(), source::slots));
    }

    private void requireSameSlots(List<ShardSlots> slots) throws Obstacle {
        if (source.isCluster()
                && (slots.stream().anyMatch(ShardSlots::moving)
                        || !slots.stream().map(ShardSlots::ranges).toList().equals(target.slots()))) {
            throw new Obstacle(
                    Promoted.SLOTS_CHANGED,
                    "slots of the source are moving or have moved since the copy started; move them back, or recreate"
                            + " the RedisCluster");
        }
    }

    @Override
    public void close() {
        shards.forEach(shard -> shard.copy().close());
    }
}
