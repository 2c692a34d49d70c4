package io.redtier.operator.policy.usage;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.KeyClaim;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.operator.usage.KeyOwners;
import io.redtier.operator.usage.Owner;
import io.redtier.operator.usage.Owner.Part;
import io.redtier.operator.usage.Owner.PolicyName;
import io.redtier.runtime.contract.KeySchema;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Derives the owners of keys from policies. Pure. */
final class PolicyOwners {

    private PolicyOwners() {}

    /**
     * Returns the owners on one Redis. A CachePolicy owns only the prefixes that it was granted: a rejected policy that
     * asks for another team's prefix must not learn that team's keys.
     *
     * @param policies those that the Redis allows
     * @param granted the key prefixes that are in effect, on any Redis
     */
    static KeyOwners on(ClusterId cluster, List<Policy> policies, Collection<KeyClaim> granted) {
        Map<String, List<KeyClaim>> claims = granted.stream()
                .filter(claim -> claim.cluster().equals(cluster))
                .collect(Collectors.groupingBy(KeyClaim::policy));
        Map<String, Owner> prefixes = new HashMap<>();
        for (Policy policy : policies) {
            PolicyName name = name(policy.id());
            if (policy.id().kind() == PolicyKind.CACHE) {
                claims.getOrDefault(name.source(), List.of())
                        .forEach(claim -> addParts(name, claim.prefix(), policy.part(), prefixes));
            } else {
                prefixes.put(KeySchema.limitsPrefix(name.namespace(), name.name()), new Owner(name, Part.Other, ""));
                policy.part()
                        .limits()
                        .forEach((limit, entry) -> prefixes.put(entry.keyPrefix(), new Owner(name, Part.Limit, limit)));
            }
        }
        return KeyOwners.of(prefixes);
    }

    private static void addParts(PolicyName policy, String prefix, PolicyPart part, Map<String, Owner> prefixes) {
        prefixes.put(prefix, new Owner(policy, Part.Other, ""));
        // See KeySchema.redisIdKey.
        prefixes.put(prefix + "{" + policy.namespace() + "/", Owner.REDTIER);
        part.caches().keySet().forEach(cache -> {
            prefixes.put(prefix + cache + ":", new Owner(policy, Part.Cache, cache));
            prefixes.put(prefix + "behind:{" + cache + "/", new Owner(policy, Part.WriteBehind, cache));
        });
        part.locks()
                .keySet()
                .forEach(lock -> prefixes.put(prefix + "lock:" + lock + ":", new Owner(policy, Part.Lock, lock)));
        part.queues()
                .keySet()
                .forEach(
                        queue -> prefixes.put(KeySchema.queueKey(prefix, queue), new Owner(policy, Part.Queue, queue)));
    }

    static PolicyName name(PolicyId id) {
        return new PolicyName(id.kind().text(), id.namespace(), id.name());
    }
}
