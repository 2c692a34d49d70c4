package io.redtier.operator.rediscluster.sentinel.accidents;

import java.util.Comparator;
import java.util.List;

/** The rules of fence.sh and stale-data.sh, which run alongside a Redis node, also while it hangs. Mutable. */
final class PodScripts {

    private static final int FENCE = 900_000_000;
    private static final int FENCE_AFTER = 4;
    private static final int STALE_AFTER = 5;
    private static final int LONG_AGO = 1_000_000;

    private final RedisPod node;
    private int isolated;
    private int confirmations;

    /** Ticks since the node had all writes as a replica, or had a replica as a primary. */
    private int away;

    private int unexcused;
    private boolean barring;
    private boolean wasPrimary;
    private int promotedAt;

    /** The epoch in which the node is the primary; negative until a sentinel has answered. */
    private long ownEpoch;

    PodScripts(RedisPod node) {
        this.node = node;
    }

    void start() {
        isolated = 0;
        away = LONG_AGO;
        unexcused = LONG_AGO;
        wasPrimary = false;
        barring = !node.isPrimary();
        node.barred = barring;
    }

    void run(Tier tier) {
        List<SentinelPod> answering = tier.sentinels.stream()
                .filter(sentinel -> sentinel.watches() && node.reaches(sentinel))
                .toList();
        if (tier.fencing && !node.frozen) {
            fence(tier, answering);
        }
        if (wasPrimary != node.isPrimary()) {
            wasPrimary = node.isPrimary();
            away = wasPrimary ? 0 : LONG_AGO;
            unexcused = LONG_AGO;
            ownEpoch = -1;
            promotedAt = tier.now;
        }
        if (wasPrimary) {
            checkPrimary(tier, answering);
        } else {
            checkReplica(tier, answering);
        }
    }

    private void fence(Tier tier, List<SentinelPod> answering) {
        List<SentinelPod> naming =
                answering.stream().filter(one -> one.primary.equals(node.ip)).toList();
        if (node.required >= FENCE) {
            boolean confirmed = naming.size() == answering.size()
                    && tier.isMajority(
                            naming.stream().filter(one -> one.downTicks() == 0).count());
            confirmations = confirmed ? confirmations + 1 : 0;
            node.required -= !node.isPrimary() || confirmations >= 2 ? FENCE : 0;
            boolean onlyMinority =
                    !naming.isEmpty() && naming.size() == answering.size() && !tier.isMajority(naming.size());
            if (node.isPrimary() && onlyMinority && !tier.reachesOperator(node) && findsLaterHistory(naming)) {
                tier.log(node.name + " finds a later history, and parks itself");
                barring = true;
                node.park();
            }
        } else {
            boolean alone = node.isPrimary() && tier.replicasOf(node).isEmpty();
            isolated = alone && !tier.isMajority(naming.size()) ? isolated + 1 : 0;
            node.required += isolated >= FENCE_AFTER && !tier.reachesOperator(node) ? FENCE : 0;
        }
    }

    private boolean findsLaterHistory(List<SentinelPod> sentinels) {
        return sentinels.stream().flatMap(SentinelPod::known).anyMatch(other -> other.previous.equals(node.history));
    }

    private void checkReplica(Tier tier, List<SentinelPod> answering) {
        away = node.linked && !node.frozen ? 0 : away + 1;
        if (node.barred && !barring && away > 0) {
            barring = true;
            away = LONG_AGO;
        }
        boolean lostPrimary = away < LONG_AGO
                && tier.isMajority(answering.size())
                && answering.stream().allMatch(one -> one.primary.equals(node.follows))
                && answering.stream()
                        .allMatch(one -> one.silent > 0 && away - one.silent < STALE_AFTER
                                || one.wrongRole > 0 && unexcused < STALE_AFTER);
        unexcused = lostPrimary ? 0 : unexcused + 1;
        if (away < STALE_AFTER || lostPrimary) {
            allowPromotion();
        } else if (unexcused >= STALE_AFTER) {
            barring = true;
            node.barred = true;
        }
    }

    private void checkPrimary(Tier tier, List<SentinelPod> answering) {
        away = node.frozen || tier.replicasOf(node).isEmpty() ? away + 1 : 0;
        allowPromotion();
        ownEpoch = ownEpoch < 0 && tier.now - promotedAt >= STALE_AFTER ? 0 : ownEpoch;
        answering.stream().max(Comparator.comparingLong(one -> one.epoch)).ifPresent(latest -> {
            if (ownEpoch < 0 || away >= STALE_AFTER && latest.primary.equals(node.ip)) {
                ownEpoch = latest.epoch;
            }
            if (away >= STALE_AFTER && latest.epoch > ownEpoch && latest.silent + latest.wrongRole > 0) {
                tier.log(node.name + " parks itself");
                barring = true;
                node.park();
            }
        });
    }

    private void allowPromotion() {
        node.barred &= !barring;
        barring = false;
    }
}
