package io.redtier.operator.policy.publish;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.crds.policy.RecoveryPurgeStatus;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.runtime.document.CacheEntry;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides which caches of a policy an automatic recovery still requires to be purged. Pure.
 *
 * @param purged the caches that were purged since the recovery
 * @param kept the caches that have held the only copy of their values at some time since the recovery
 * @param due the caches to purge, each with the versions that workloads use
 */
record RecoveredCaches(
        ClusterId cluster,
        Instant recoveredAt,
        Set<String> purged,
        Set<String> kept,
        SortedMap<String, List<CacheEntry>> due) {

    /** Compares the caches on a cluster with its record in the policy's status, which may be null. */
    static RecoveredCaches of(
            ClusterId cluster,
            Instant recoveredAt,
            Map<String, List<CacheEntry>> caches,
            RecoveryPurgeStatus recorded,
            Instant now) {
        Set<String> purged = new TreeSet<>();
        Set<String> kept = new TreeSet<>();
        if (recorded != null && recoveredAt.toString().equals(recorded.getRecoveryTime())) {
            purged.addAll(Objects.requireNonNullElse(recorded.getCaches(), List.of()));
            kept.addAll(Objects.requireNonNullElse(recorded.getKeptCaches(), List.of()));
        }
        SortedMap<String, List<CacheEntry>> due = new TreeMap<>();
        caches.forEach((name, versions) -> {
            boolean expired = versions.stream()
                    .allMatch(cache -> recoveredAt.isBefore(now.minus(RedisDocuments.longestLife(cache.ttl()))));
            if (expired || purged.contains(name) || kept.contains(name)) {
                return;
            }
            if (versions.stream().anyMatch(CacheEntry::holdsOnlyCopy)) {
                kept.add(name);
            } else {
                due.put(name, versions);
            }
        });
        return new RecoveredCaches(cluster, recoveredAt, purged, kept, due);
    }

    /** Returns the record after these further caches were purged; null if there is nothing to record. */
    RecoveryPurgeStatus status(Collection<String> purgedNow) {
        List<String> all =
                Stream.concat(purged.stream(), purgedNow.stream()).sorted().toList();
        if (all.isEmpty() && kept.isEmpty()) {
            return null;
        }
        RecoveryPurgeStatus status = new RecoveryPurgeStatus();
        status.setCluster(cluster.text());
        status.setRecoveryTime(recoveredAt.toString());
        status.setCaches(all.isEmpty() ? null : all);
        status.setKeptCaches(kept.isEmpty() ? null : List.copyOf(kept));
        return status;
    }
}
