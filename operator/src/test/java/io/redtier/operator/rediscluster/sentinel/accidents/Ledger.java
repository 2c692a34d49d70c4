package io.redtier.operator.rediscluster.sentinel.accidents;

import io.redtier.operator.rediscluster.discard.Discard;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Records every acknowledged write, and fails when one is lost or its loss is not reported. Mutable. */
final class Ledger {

    private final Tier tier;
    private final List<Write> writes = new ArrayList<>();
    /** Passed on to a later primary, whose history they belong to from then on. */
    private final BitSet inherited = new BitSet();
    /** Confirmed by all replicas, with a surviving copy, and not given up by an approval. */
    private final BitSet promised = new BitSet();
    /** Acknowledged after an approved election, which no earlier primary may undo. */
    private final BitSet afterApproval = new BitSet();

    private final Map<String, Integer> eraByAddress = new HashMap<>();
    /** The histories whose primary the running operator has observed. */
    private final Set<String> observed = new HashSet<>();

    private final Set<String> unreported = new HashSet<>();
    private int eras;

    private record Write(RedisPod node, String history, int era) {}

    Ledger(Tier tier) {
        this.tier = tier;
    }

    int acknowledge(RedisPod primary) {
        writes.add(new Write(primary, primary.history, primary.era));
        afterApproval.set(writes.size() - 1, primary.era > 0 && primary.era == eras);
        return writes.size() - 1;
    }

    void confirm(int write) {
        promised.set(write);
    }

    /** The operator cannot tell that a node was overwritten if the node is promoted before it is observed again. */
    void leads(RedisPod node) {
        unreported.remove(node.name);
        inherited.or(node.memory);
        eraByAddress.put(node.ip, node.era);
    }

    int eraOf(String address) {
        return eraByAddress.getOrDefault(address, 0);
    }

    /** Gives up the writes of the pods that an approval names as losing their data. */
    void approve(RedisPod winner, List<RedisPod> losers, boolean election) {
        BitSet lost = new BitSet();
        losers.forEach(node -> lost.or(copies(node)));
        lost.andNot(winner.memory);
        promised.andNot(lost);
        afterApproval.andNot(lost);
        if (election) {
            afterApproval.and(winner.memory);
            winner.era = ++eras;
            leads(winner);
        }
    }

    /**
     * Sentinels that missed an election can undo it, if no sentinel that knows of the election reaches the node before
     * they do. Only a running operator prevents that, and only while the elected node runs as a primary.
     */
    void redirectedWithoutOperator(RedisPod node) {
        boolean witnessed = tier.sentinels.stream()
                .anyMatch(sentinel ->
                        sentinel.watches() && node.reaches(sentinel) && eraOf(sentinel.primary) >= node.era);
        if (!witnessed && !(node.isPrimary() && node.answers(0) && observed.contains(node.history))) {
            afterApproval.andNot(node.memory);
        }
    }

    void forgetDestroyed() {
        BitSet surviving = surviving();
        promised.and(surviving);
        afterApproval.and(surviving);
    }

    /** Performs a full resynchronization. */
    void overwrite(RedisPod node, RedisPod source) {
        BitSet dropped = (BitSet) node.memory.clone();
        dropped.andNot(source.memory);
        node.copy(source);
        dropped.stream()
                .filter(write -> !inherited.get(write))
                .mapToObj(writes::get)
                .filter(write -> write.node() == node && observed.remove(write.history()))
                .forEach(write -> unreported.add(node.name));
        if (!dropped.isEmpty()) {
            tier.log(node.name + " copies " + source.name + " and drops " + dropped);
        }
        dropped.andNot(surviving());
        if (dropped.stream()
                .anyMatch(write -> afterApproval.get(write) && writes.get(write).era() > source.era)) {
            throw tier.failure("an earlier primary has overwritten the approved primary");
        }
        if (dropped.intersects(promised)) {
            throw tier.failure("the last copy of a confirmed write was overwritten");
        }
    }

    void observe(RedisPod primary) {
        observed.add(primary.history);
    }

    /** The operator keeps what it has observed in memory. */
    void operatorStopped() {
        observed.clear();
        unreported.clear();
    }

    void report(Discard discard) {
        tier.log("WritesDiscarded " + discard);
        unreported.remove(discard.pod());
        BitSet held = copies(tier.nodes.stream()
                .filter(node -> node.name.equals(discard.pod()))
                .findFirst()
                .orElseThrow());
        long lost = 0;
        for (int write = 0; write < writes.size(); write++) {
            lost += !held.get(write) && writes.get(write).history().equals(discard.replicationId()) ? 1 : 0;
        }
        if (discard.changes() > lost) {
            throw tier.failure("more writes were reported than the " + lost + " that were discarded");
        }
    }

    void verify(RedisPod primary) {
        BitSet missing = (BitSet) promised.clone();
        missing.andNot(primary.memory);
        if (!missing.isEmpty()) {
            throw tier.failure("the primary lacks the confirmed writes " + missing);
        }
        if (!unreported.isEmpty()) {
            throw tier.failure("discarded writes were not reported: " + unreported);
        }
    }

    private BitSet surviving() {
        BitSet all = new BitSet();
        tier.nodes.forEach(node -> all.or(copies(node)));
        return all;
    }

    private static BitSet copies(RedisPod node) {
        BitSet all = (BitSet) node.memory.clone();
        all.or(node.disk);
        return all;
    }
}
