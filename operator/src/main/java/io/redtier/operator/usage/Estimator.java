package io.redtier.operator.usage;

import io.redtier.operator.usage.Owner.PolicyName;
import io.redtier.operator.usage.Sample.Group;
import io.redtier.operator.usage.Sample.Tally;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Estimates the memory of each owner on one Redis node from the rounds of an endless scan.
 *
 * <p>No random sample finds a few big keys among millions, so the basis is the last complete pass over all keys. A pass
 * can take long. SCAN returns keys in the order of their hashes, so every round is also a random sample. Where the
 * latest rounds contradict the pass beyond chance, the estimate is extrapolated from them instead. Not thread-safe.
 */
final class Estimator {

    /** Numbers of latest rounds that are tested, from the most precise to the most recent. */
    private static final List<Integer> WINDOWS = List.of(8, 4, 2, 1);

    /** In standard deviations. Thousands of groups are tested, and chance should decide for none of them. */
    private static final double SIGNIFICANT = 4.5;

    /** In standard deviations, for {@link Amount#minBytes}. */
    private static final double MARGIN = 3;

    /** A window that covers more of the keys is no more recent than a pass. */
    private static final double MAX_WINDOW_SHARE = 0.9;

    private static final long REPRESENTATIVE_KEYS = 100_000;

    private final List<Round> latest = new ArrayList<>();
    private Sample lastPass;
    private Sample currentPass = new Sample();
    private int roundsOfCurrentPass;
    private double shareOfCurrentPass;

    /** @param share the fraction of the node's keys that the round covers */
    private record Round(Sample sample, double share) {}

    /**
     * Adds the next round of the scan.
     *
     * @param keysOnNode the result of DBSIZE
     */
    void add(Sample round, long keysOnNode, boolean endsPass) {
        currentPass.addAll(round);
        roundsOfCurrentPass++;
        long colocated = Math.max(currentPass.keys(true), lastPass == null ? 0 : lastPass.keys(true));
        double scattered = Math.max(1, keysOnNode - colocated);
        double share = Math.min(1, round.keys(false) / scattered);
        shareOfCurrentPass = Math.min(1, currentPass.keys(false) / scattered);
        latest.add(0, new Round(round, share));
        // Rounds from before a complete pass are older than that pass.
        int kept = Math.min(WINDOWS.get(0), endsPass ? roundsOfCurrentPass : latest.size());
        latest.subList(kept, latest.size()).clear();
        if (endsPass) {
            lastPass = currentPass;
            currentPass = new Sample();
            roundsOfCurrentPass = 0;
        }
    }

    /** Returns whether enough keys were measured to conclude that an owner uses little memory. */
    boolean isRepresentative() {
        return lastPass != null || currentPass.keys(false) >= REPRESENTATIVE_KEYS;
    }

    Map<Owner, Amount> owners() {
        Set<Group> groups = new HashSet<>(currentPass.groups());
        if (lastPass != null) {
            groups.addAll(lastPass.groups());
        }
        Map<Owner, Amount> owners = new HashMap<>();
        groups.forEach(group -> owners.merge(group.owner(), estimate(group), Amount::plus));
        owners.values().removeIf(amount -> amount.keys() == 0);
        return owners;
    }

    /** Returns how many keys have a name that is too long to measure them. */
    long longNames() {
        return Math.max(currentPass.longNames(), lastPass == null ? 0 : lastPass.longNames());
    }

    List<SizedKey> biggest(PolicyName policy) {
        return Sample.biggestOf(currentPass.biggest(policy), lastPass == null ? List.of() : lastPass.biggest(policy));
    }

    private Amount estimate(Group group) {
        Amount estimate = ofPass(group);
        if (group.colocated()) {
            return estimate;
        }
        for (int window : WINDOWS) {
            Tally seen = Tally.NONE;
            double share = 0;
            for (Round round : latest.subList(0, Math.min(window, latest.size()))) {
                seen = seen.plus(round.sample().tally(group));
                share += round.share();
            }
            if (share > 0 && share < MAX_WINDOW_SHARE && differs(seen.keys(), estimate.keys() * share)) {
                estimate = extrapolate(seen, share);
            }
        }
        return estimate;
    }

    private Amount ofPass(Group group) {
        Tally current = currentPass.tally(group);
        if (lastPass == null) {
            return extrapolate(current, group.colocated() || shareOfCurrentPass == 0 ? 1 : shareOfCurrentPass);
        }
        Tally last = lastPass.tally(group);
        return extrapolate(current.keys() > last.keys() ? current : last, 1);
    }

    /** The number of keys of a group in a random sample has a Poisson distribution. */
    private static boolean differs(double seen, double expected) {
        return Math.abs(seen - expected) > SIGNIFICANT * Math.sqrt(Math.max(seen, expected));
    }

    private static Amount extrapolate(Tally seen, double share) {
        if (seen.keys() == 0) {
            return Amount.ZERO;
        }
        double keys = seen.keys() / share;
        double bytes = seen.bytes() / share;
        double confidence = Math.max(0, 1 - MARGIN / Math.sqrt((double) seen.keys()));
        double withoutTtl = seen.checked() == 0 ? 0 : (double) seen.withoutTtl() / seen.checked();
        return new Amount(
                Math.round(keys),
                Math.round(bytes),
                Math.round(seen.bytes() + (bytes - seen.bytes()) * confidence),
                Math.round(keys * withoutTtl),
                Math.round(bytes * withoutTtl));
    }
}
