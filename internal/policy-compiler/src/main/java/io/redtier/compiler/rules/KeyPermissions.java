package io.redtier.compiler.rules;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Permissions for keys that a workload needs on each RedisCluster. Pure and thread-safe. */
public final class KeyPermissions {

    private KeyPermissions() {}

    /** The prefixes of the keys (and channels) of everything in a document, by cluster. Clusters of previous locations come last. */
    public static Map<ClusterId, SortedSet<String>> of(PolicyDocument document) {
        Map<ClusterId, SortedSet<String>> prefixes = new LinkedHashMap<>();
        ClusterId.allOf(document).forEach(cluster -> prefixes.put(cluster, new TreeSet<>()));
        document.previousLocations()
                .forEach(location -> prefixes.putIfAbsent(ClusterId.parse(location.cluster()), new TreeSet<>()));
        KeyClaim.of(document).forEach(claim -> add(prefixes, claim.cluster().text(), claim.prefix()));
        document.limits().values().forEach(limit -> add(prefixes, limit.cluster(), limits(limit.policy())));
        return prefixes;
    }

    private static void add(Map<ClusterId, SortedSet<String>> prefixes, String cluster, String prefix) {
        SortedSet<String> ofCluster = prefixes.get(ClusterId.parse(cluster));
        if (ofCluster != null) {
            ofCluster.add(prefix);
        }
    }

    /** One for all limits of a policy: adding one to it changes nobody's rights. */
    private static String limits(String policy) {
        int slash = policy.indexOf('/');
        return KeySchema.limitsPrefix(policy.substring(0, slash), policy.substring(slash + 1));
    }
}
