package io.redtier.compiler.rules;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * A claim of a CachePolicy to all keys with a prefix on a RedisCluster.
 *
 * @param policy who, {@code namespace/name}
 * @param cluster where
 * @param prefix start of the keys
 */
public record KeyClaim(String policy, ClusterId cluster, String prefix) {

    /** Returns the claims of a document's entries and of their previous locations. */
    public static Set<KeyClaim> of(PolicyDocument document) {
        Set<KeyClaim> claims = new LinkedHashSet<>(ofEntries(document));
        document.previousLocations().forEach(location -> claims.add(ofLocation(location)));
        return claims;
    }

    /** Returns the claim that reserves a previous location. */
    public static KeyClaim ofLocation(PreviousLocation location) {
        return of(location.policy(), location.cluster(), location.keyPrefix());
    }

    /** Returns the claims of a document's current entries. */
    public static Set<KeyClaim> ofEntries(PolicyDocument document) {
        Set<KeyClaim> claims = new LinkedHashSet<>();
        document.caches().values().forEach(cache -> claims.add(of(cache.policy(), cache.cluster(), cache.keyPrefix())));
        document.locks().values().forEach(lock -> claims.add(of(lock.policy(), lock.cluster(), lock.keyPrefix())));
        document.queues().values().forEach(queue -> claims.add(of(queue.policy(), queue.cluster(), queue.keyPrefix())));
        document.prefixes().forEach((policy, entry) -> claims.add(of(policy, entry.cluster(), entry.keyPrefix())));
        return claims;
    }

    /** Returns the keys with a prefix, without a policy that claims them. */
    public static KeyClaim unowned(ClusterId cluster, String prefix) {
        return new KeyClaim("", cluster, prefix);
    }

    static KeyClaim of(String policy, String cluster, String prefix) {
        return new KeyClaim(policy, ClusterId.parse(cluster), prefix);
    }

    /** Returns the same claim on another Redis. */
    public KeyClaim on(ClusterId other) {
        return new KeyClaim(policy, other, prefix);
    }

    /** Whether both can't be: some key would be another policy's, too. */
    boolean collidesWith(KeyClaim other) {
        return !policy.equals(other.policy)
                && cluster.equals(other.cluster)
                && KeyPrefixes.overlap(prefix, other.prefix);
    }

    /** Whether another policy wants some of these keys. */
    public boolean isWantedBy(Policy other) {
        return other.keyClaims().stream().anyMatch(this::collidesWith);
    }

    /** Whether the same policy has all of it by {@code held}. */
    boolean isWithin(KeyClaim held) {
        return policy.equals(held.policy) && cluster.equals(held.cluster) && prefix.startsWith(held.prefix);
    }
}
