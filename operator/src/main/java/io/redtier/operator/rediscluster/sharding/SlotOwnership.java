package io.redtier.operator.rediscluster.sharding;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Owners of all slots, by what the nodes say. A node knows best what it claims itself; for one that does not answer,
 * the others' entries count. Of two claims on a slot the later epoch wins, as in Redis. The nodes are not asked at one
 * moment, so a slot is unassigned only where no node names an owner. Immutable.
 */
public final class SlotOwnership {

    private final List<ShardNode> up;
    private final Map<String, ShardNode> byId = new LinkedHashMap<>();
    private final Map<String, Slots> owned;
    private final List<Shard> shards;
    private final Map<String, Slots> ownedByAbsent = new LinkedHashMap<>();
    private final Slots unassigned;
    private final Slots disputed;

    private SlotOwnership(ShardsView view) {
        up = view.up();
        up.forEach(node -> byId.put(node.id(), node));
        owned = owned();
        List<String> owners = owned.keySet().stream()
                .sorted(Comparator.comparingInt(id -> owned.get(id).first()))
                .toList();
        shards = owners.stream()
                .filter(byId::containsKey)
                .map(id -> new Shard(owners.indexOf(id), byId.get(id), owned.get(id), replicasOf(id)))
                .toList();
        Slots all = Slots.NONE;
        for (Map.Entry<String, Slots> entry : owned.entrySet()) {
            all = all.and(entry.getValue());
            if (!byId.containsKey(entry.getKey())) {
                ownedByAbsent.put(entry.getKey(), entry.getValue());
            }
        }
        Slots mentioned = up.stream()
                .flatMap(speaker -> speaker.entries().stream())
                .map(ClusterNodesEntry::slots)
                .reduce(Slots.NONE, Slots::and);
        unassigned = Slots.ALL.without(mentioned);
        disputed = mentioned.without(all);
    }

    public static SlotOwnership of(ShardsView view) {
        return new SlotOwnership(view);
    }

    private Map<String, Slots> owned() {
        Map<String, Slots> owned = new LinkedHashMap<>();
        Slots[] taken = {Slots.NONE};
        up.stream()
                .flatMap(speaker -> speaker.entries().stream())
                .filter(entry -> entry.self() || !byId.containsKey(entry.id()))
                .filter(entry -> !entry.slots().isEmpty())
                // Of two claims of one epoch Redis gives the one with the smaller id a new epoch.
                .sorted(Comparator.comparingLong(ClusterNodesEntry::configEpoch)
                        .reversed()
                        .thenComparing(ClusterNodesEntry::id))
                .forEach(entry -> {
                    Slots free = entry.slots().without(taken[0]);
                    if (!free.isEmpty()) {
                        owned.merge(entry.id(), free, Slots::and);
                        taken[0] = taken[0].and(free);
                    }
                });
        for (ShardNode node : up) {
            Slots released = released(node).without(taken[0]);
            if (!released.isEmpty()) {
                owned.merge(node.id(), released, Slots::and);
                taken[0] = taken[0].and(released);
            }
        }
        return owned;
    }

    /**
     * Returns the slots that this node and another one import from each other, as an interrupted reversal of a migration
     * leaves them. Either node can be the owner, and claims the slots when the migration continues.
     */
    private Slots released(ShardNode node) {
        return Slots.of(node.migratingSlots().importing().entrySet().stream()
                .filter(mark -> byId.containsKey(mark.getValue())
                        && node.id()
                                .equals(byId.get(mark.getValue())
                                        .migratingSlots()
                                        .importing()
                                        .get(mark.getKey())))
                .map(Map.Entry::getKey)
                .toList());
    }

    /** The nodes that answer and replicate the one with this id, which may be absent. */
    List<ShardNode> replicasOf(String id) {
        return up.stream().filter(node -> node.primaryId().equals(id)).toList();
    }

    /** The shards that have a living primary, in order of their lowest slots. */
    public List<Shard> shards() {
        return shards;
    }

    /** The shard with the fewest slots; empty when there is none. */
    Optional<Shard> smallest() {
        return shards.stream()
                .min(Comparator.comparingInt(shard -> shard.slots().count()));
    }

    /**
     * Returns the shards that can get slots without their data, beginning with those whose primary cannot have been
     * replaced. The last resort is a new shard on an empty Redis node.
     */
    Stream<Shard> heirs() {
        Comparator<Shard> preference = Comparator.comparing(
                        (Shard shard) -> hasAbsentReplica(shard.primary().id()))
                .thenComparingInt(shard -> shard.slots().count());
        return Stream.concat(
                shards.stream().sorted(preference),
                free().stream()
                        .filter(ShardNode::isBlank)
                        .map(node -> new Shard(shards.size(), node, Slots.NONE, List.of())));
    }

    /** Returns whether a replica of the node with this ID does not answer, so that it may have been promoted unseen. */
    boolean hasAbsentReplica(String id) {
        return up.stream()
                .flatMap(speaker -> speaker.entries().stream())
                .anyMatch(entry -> entry.primaryId().equals(id) && !byId.containsKey(entry.id()));
    }

    /** The shard that {@code node} is the primary or a replica of. */
    public Optional<Shard> shardOf(ShardNode node) {
        return shards.stream()
                .filter(shard -> shard.members().anyMatch(member -> member.pod().equals(node.pod())))
                .findFirst();
    }

    public boolean isPrimary(ShardNode node) {
        return shards.stream().anyMatch(shard -> shard.primary().pod().equals(node.pod()));
    }

    /**
     * Whether every primary can exchange messages with {@code replica}, to vote for it. A vote that is lost on the way
     * is not given again for two node timeouts, and the clients of the primary wait in vain for its successor.
     */
    boolean canBeElected(ShardNode replica) {
        return shards.stream()
                .map(Shard::primary)
                .allMatch(primary -> hasLinkTo(primary, replica)
                        && hasLinkTo(replica, primary)
                        && primary.entryOf(replica.id())
                                .filter(entry -> entry.primaryId().equals(replica.primaryId()))
                                .isPresent());
    }

    /**
     * The replica for a planned failover: of those that can take over at once the one that is the least behind, for
     * writes wait until it has the rest.
     *
     * @param allowed which replicas come into question
     */
    public Optional<ShardNode> failoverCandidate(Shard shard, Predicate<ShardNode> allowed) {
        return shard.replicas().stream()
                .filter(allowed)
                .filter(replica -> replica.node().isCloseBehind(shard.primary().node()))
                .filter(replica -> replica.node().hasCurrentFiles())
                .filter(this::canBeElected)
                .max(Comparator.comparingLong(replica -> replica.node().data().offset()));
    }

    private static boolean hasLinkTo(ShardNode listener, ShardNode speaker) {
        return listener.knowsAddressOf(speaker)
                && listener.entryOf(speaker.id())
                        .filter(entry -> entry.liveness().connected()
                                && !entry.liveness().failed())
                        .isPresent();
    }

    /** Slots for which no node names an owner. */
    public Slots unassigned() {
        return unassigned;
    }

    /** Slots that a node assigns to another one, which answers and does not claim them. */
    Slots disputed() {
        return disputed;
    }

    /** Owners of {@link #disputed()} slots by the entries of others. */
    List<ShardNode> disputedOwners() {
        return up.stream()
                .flatMap(speaker -> speaker.entries().stream())
                .filter(entry -> entry.slots().intersects(disputed))
                .map(entry -> byId.get(entry.id()))
                .distinct()
                .toList();
    }

    /** Slots whose owner does not answer, by its node id. */
    public Map<String, Slots> ownedByAbsent() {
        return Collections.unmodifiableMap(ownedByAbsent);
    }

    /** How many slots have a living owner, 0 to 16384. */
    public int served() {
        return shards.stream().mapToInt(shard -> shard.slots().count()).sum();
    }

    /** What the nodes say of ids that none of those who answer has, the most recent sign of life of each. */
    Map<String, ClusterNodesEntry> absent() {
        Map<String, ClusterNodesEntry> absent = new HashMap<>();
        BinaryOperator<ClusterNodesEntry> mostRecent = (one, other) ->
                one.liveness().silentMillis() <= other.liveness().silentMillis() ? one : other;
        up.stream()
                .flatMap(node -> node.entries().stream())
                .filter(entry -> !byId.containsKey(entry.id()))
                .forEach(entry -> absent.merge(entry.id(), entry, mostRecent));
        return absent;
    }

    /** Whether a majority of the primaries answers, so that they can fail over by themselves. */
    boolean hasMajority() {
        return shards.size() > ownedByAbsent.size();
    }

    /** Nodes without a shard: they answer, and have neither slots nor a primary that has any, live or not. */
    List<ShardNode> free() {
        return up.stream().filter(this::isFree).toList();
    }

    private boolean isFree(ShardNode node) {
        boolean claims = !node.slots().isEmpty();
        boolean waits = ownedByAbsent.containsKey(node.primaryId())
                || UnfinishedMigrations.absentTargets(this).contains(node.primaryId())
                || !supersededSlots(node).isEmpty();
        return !claims && !waits && shardOf(node).isEmpty();
    }

    /**
     * Slots that {@code replica} still assigns to its primary, though others own them by now. It learns this as soon as
     * it is connected, and then replicates the node that got the last slot of its primary.
     */
    Slots supersededSlots(ShardNode replica) {
        String primaryId = replica.primaryId();
        return replica.entryOf(primaryId)
                .map(ClusterNodesEntry::slots)
                .orElse(Slots.NONE)
                .without(owned.getOrDefault(primaryId, Slots.NONE));
    }

    public Stream<ShardNode> up() {
        return up.stream();
    }

    ShardNode byId(String id) {
        return byId.get(id);
    }
}
