package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.sharding.ModelServer.Row;
import java.util.List;
import java.util.Map;

/** What Redis does by itself while time passes: gossip, epochs, replication and elections. */
final class ModelTime {

    private final ModelCluster model;

    ModelTime(ModelCluster model) {
        this.model = model;
    }

    void pass() {
        dropAddressesOfOthers();
        gossip();
        // A loser of its slots first turns into a replica; only then somebody is missed.
        resolveClaims();
        running().forEach(this::hearOfUnreachableOwners);
        replicate();
        elect();
        resolveCollisions();
        gossip();
        resolveClaims();
        replicate();
    }

    /** Of two primaries of one epoch the one with the smaller id takes a new one. */
    private void resolveCollisions() {
        for (ModelServer one : running()) {
            boolean collides = one.isPrimary()
                    && running().stream()
                            .anyMatch(other -> other.isPrimary()
                                    && other.epoch == one.epoch
                                    && one.id.compareTo(other.id) < 0
                                    && model.reaches(one, other.id));
            if (collides) {
                one.epoch = model.nextEpoch(one);
            }
        }
    }

    private List<ModelServer> running() {
        return model.all().filter(server -> server.running).toList();
    }

    /** Who finds another one at the address of a third has none of the third any more. */
    private void dropAddressesOfOthers() {
        for (ModelServer speaker : running()) {
            speaker.table.replaceAll((id, row) -> running().stream()
                            .anyMatch(other ->
                                    other.side == speaker.side && other.ip.equals(row.ip()) && !other.id.equals(id))
                    ? new Row("", row.epoch(), row.slots(), row.primaryId())
                    : row);
        }
    }

    /** Until all know all. */
    private void gossip() {
        for (int round = 0; round < 2 * model.servers.size(); round++) {
            if (!tellNews()) {
                break;
            }
        }
        running().forEach(this::dropOverruledClaims);
    }

    /**
     * Who hears of a later claim on a slot gives it to nobody else any more, not even to one that is gone. A replica follows the
     * one who has taken the last slot of its primary.
     */
    private void dropOverruledClaims(ModelServer listener) {
        for (ModelServer owner : running()) {
            if (owner == listener
                    || owner.slots.isEmpty()
                    || !owner.isPrimary()
                    || !model.reaches(owner, listener.id)
                    || !listener.table.containsKey(owner.id)) {
                continue;
            }
            boolean hadSlots = givesSlotsTo(listener, listener.primaryId);
            listener.table.replaceAll((id, row) -> owner.epoch <= row.epoch() || model.reaches(listener, id)
                    ? row
                    : new Row(row.ip(), row.epoch(), row.slots().without(owner.slots), row.primaryId()));
            if (hadSlots && !givesSlotsTo(listener, listener.primaryId)) {
                listener.follow(owner);
            }
        }
    }

    private static boolean givesSlotsTo(ModelServer speaker, String id) {
        Row row = speaker.table.get(id);
        return row != null && !row.slots().isEmpty();
    }

    private boolean tellNews() {
        boolean news = false;
        List<ModelServer> running = running();
        for (ModelServer speaker : running) {
            // What a speaker learns from its listeners does not change whom it reaches.
            List<String> reached = speaker.table.keySet().stream()
                    .filter(id -> model.reaches(speaker, id))
                    .sorted()
                    .toList();
            for (ModelServer listener : running) {
                if (speaker == listener
                        || !model.reaches(speaker, listener.id)
                        || !listener.table.containsKey(speaker.id)) {
                    continue;
                }
                news |= learns(listener, speaker.id, speaker.row());
                news |= learns(speaker, listener.id, listener.row());
                for (String id : reached) {
                    if (!id.equals(listener.id)) {
                        news |= learns(listener, id, asTold(listener.table.get(id), speaker.table.get(id)));
                    }
                }
            }
        }
        return news;
    }

    /** From others a node takes no address of one that it has none of. */
    private static Row asTold(Row known, Row row) {
        return known != null && known.ip().isEmpty() ? new Row("", row.epoch(), row.slots(), row.primaryId()) : row;
    }

    private static boolean learns(ModelServer listener, String id, Row row) {
        return !row.equals(listener.table.put(id, row));
    }

    private void resolveClaims() {
        for (ModelServer loser : running()) {
            for (ModelServer winner : running()) {
                boolean hears = loser != winner
                        && winner.slots.intersects(loser.slots)
                        && model.reaches(winner, loser.id)
                        && loser.table.containsKey(winner.id);
                boolean isLater =
                        winner.epoch > loser.epoch || winner.epoch == loser.epoch && winner.id.compareTo(loser.id) < 0;
                if (hears && isLater) {
                    Slots lost = loser.slots.without(loser.slots.without(winner.slots));
                    loser.slots = loser.slots.without(lost);
                    lost.stream().forEach(loser.migrating::remove);
                    // A primary that loses its last slot keeps its keys until its full sync has finished.
                    boolean awaitsSync = model.isLarge() && loser.slots.isEmpty();
                    loser.electable &= !awaitsSync;
                    for (int s = 0; s < ModelCluster.SAMPLES.length; s++) {
                        if (!awaitsSync && ModelCluster.contains(lost, ModelCluster.SAMPLES[s])) {
                            loser.data[s] = 0;
                        }
                    }
                    if (loser.slots.isEmpty()) {
                        loser.follow(winner);
                    }
                    model.servers.stream()
                            .filter(s -> s.running && s.primaryId.equals(loser.id) && loser.slots.isEmpty())
                            .filter(s -> model.reaches(s, winner.id))
                            .forEach(s -> s.follow(winner));
                }
            }
        }
    }

    /** A peer answers an outdated claim with an UPDATE message, even if the later owner is unreachable. */
    private void hearOfUnreachableOwners(ModelServer loser) {
        for (ModelServer peer : running()) {
            if (loser.slots.isEmpty() || !model.reaches(loser, peer.id)) {
                continue;
            }
            peer.table.forEach((id, row) -> {
                if (row.epoch() > loser.epoch
                        && !loser.slots.isEmpty()
                        && loser.slots.without(row.slots()).isEmpty()
                        && loser.table.containsKey(id)
                        && !model.reaches(loser, id)) {
                    loser.slots = Slots.NONE;
                    loser.table.put(id, row);
                    loser.primaryId = id;
                    loser.masterHost = row.ip();
                    loser.key = model.byId(id) == null ? loser.key : model.byId(id).key;
                    loser.electable = false;
                    loser.migrating.clear();
                    loser.importing.clear();
                } else if (row.epoch() > loser.epoch
                        && loser.migrating.containsValue(id)
                        && !model.reaches(loser, id)) {
                    // The target of a migration has claimed the slots, and stopped before the source heard of it.
                    loser.slots = loser.slots.without(row.slots());
                    loser.migrating.keySet().removeIf(row.slots()::contains);
                    loser.table.put(id, row);
                }
            });
        }
    }

    private void replicate() {
        for (ModelServer replica : running()) {
            ModelServer primary = model.byId(replica.primaryId);
            if (canReplicate(replica, primary) && !new ModelSyncs(model).takesLong(replica, primary)) {
                if (!replica.electable) {
                    replica.files.erase();
                }
                catchUp(replica, primary);
            }
        }
    }

    static boolean canReplicate(ModelServer replica, ModelServer primary) {
        return primary != null
                && replica.running
                && primary.running
                && primary.side == replica.side
                && !replica.diskFull
                && replica.masterHost.equals(primary.ip)
                && primary.isPrimary();
    }

    static void catchUp(ModelServer replica, ModelServer primary) {
        replica.behind = false;
        System.arraycopy(primary.data, 0, replica.data, 0, ModelCluster.SAMPLES.length);
        replica.electable = true;
        replica.epoch = primary.epoch;
    }

    /** The replicas of a primary that does not answer are elected if more than half of the owners can vote. */
    private void elect() {
        running().stream().filter(replica -> replica.electable).forEach(this::elect);
    }

    /** A primary denies its vote if it knows a later claim on one of the slots. */
    void elect(ModelServer replica) {
        Row row = replica.table.get(replica.primaryId);
        if (replica.isPrimary()
                || row == null
                || model.reaches(replica, replica.primaryId)
                || slotsOfPrimary(replica).isEmpty()) {
            return;
        }
        boolean outdated = running().stream()
                .anyMatch(owner -> model.reaches(replica, owner.id)
                        && owner.epoch > row.epoch()
                        && owner.slots.intersects(slotsOfPrimary(replica)));
        if (!outdated && reachesMajority(replica)) {
            takeOver(replica);
        }
    }

    /** Returns whether {@code server} reaches more than half of the owners of slots that it knows. */
    boolean reachesMajority(ModelServer server) {
        List<String> owners = server.table.entrySet().stream()
                .filter(entry -> entry.getValue().primaryId().isEmpty()
                        && !entry.getValue().slots().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
        int self = server.slots.isEmpty() ? 0 : 1;
        return (self + owners.stream().filter(id -> model.reaches(server, id)).count()) * 2 > self + owners.size();
    }

    /** Redis binds each slot to one node, so a later claim that a replica knows removes the slot from its primary. */
    private static Slots slotsOfPrimary(ModelServer replica) {
        Row primary = replica.table.get(replica.primaryId);
        return replica.table.values().stream()
                .filter(row -> row.epoch() > primary.epoch())
                .map(Row::slots)
                .reduce(primary.slots(), Slots::without);
    }

    void takeOver(ModelServer replica) {
        replica.slots = slotsOfPrimary(replica);
        String former = replica.primaryId;
        replica.epoch = model.nextEpoch(replica);
        replica.primaryId = "";
        replica.masterHost = "";
        Row row = replica.table.get(former);
        replica.table.put(former, new Row(row.ip(), row.epoch(), Slots.NONE, replica.id));
        for (ModelServer other : running()) {
            if (other != replica && model.reaches(replica, other.id) && other.table.containsKey(former)) {
                other.table.put(former, new Row(other.table.get(former).ip(), row.epoch(), Slots.NONE, replica.id));
                other.table.put(replica.id, replica.row()); // what tells it so
                if (other.primaryId.equals(former)) {
                    other.follow(replica);
                }
            }
        }
    }
}
