package io.redtier.compiler.rules;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Index of claimed key prefixes by RedisCluster, which finds the few claims that collide without comparing all. Not
 * thread-safe.
 *
 * @param <T> what claims them
 */
final class PrefixIndex<T> {

    private final NavigableMap<String, Set<T>> claimants = new TreeMap<>();

    void add(KeyClaim claim, T claimant) {
        claimants
                .computeIfAbsent(key(claim, claim.prefix()), any -> new HashSet<>())
                .add(claimant);
    }

    void remove(KeyClaim claim, T claimant) {
        claimants.computeIfPresent(key(claim, claim.prefix()), (any, all) -> {
            all.remove(claimant);
            return all.isEmpty() ? null : all;
        });
    }

    /**
     * Those that claim this prefix, or one that begins with it, or with which it begins; the claimant of this one
     * included.
     */
    Set<T> overlapping(KeyClaim claim) {
        Set<T> found = new LinkedHashSet<>();
        String own = key(claim, claim.prefix());
        // No stream: it would count all that follows first.
        for (Map.Entry<String, Set<T>> entry : claimants.tailMap(own, true).entrySet()) {
            if (!entry.getKey().startsWith(own)) {
                break;
            }
            found.addAll(entry.getValue());
        }
        for (int length = 1; length < claim.prefix().length(); length++) {
            found.addAll(claimants.getOrDefault(key(claim, claim.prefix().substring(0, length)), Set.of()));
        }
        return found;
    }

    private static String key(KeyClaim claim, String prefix) {
        return claim.cluster().text() + " " + prefix;
    }
}
