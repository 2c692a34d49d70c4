package io.redtier.compiler.rules;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Rules for key prefixes: on one RedisCluster no policy's key prefix may equal another's, or start with it. Pure and
 * thread-safe.
 */
final class KeyPrefixes {

    private static final Pattern ALLOWED = Pattern.compile("[^{}*?\\[\\]\\\\\\s]+");

    /** Rate limits and the operator's own keys live under these. */
    private static final List<String> RESERVED = List.of("rl:", "redtier:");

    private KeyPrefixes() {}

    /** What is wrong with a prefix for itself. */
    static Optional<String> check(String prefix) {
        if (!ALLOWED.matcher(prefix).matches()) {
            return Optional.of(
                    '"' + prefix + "\" is empty or contains whitespace or one of { } * ? [ ] \\; use a prefix such as"
                            + " \"catalog:\"");
        }
        return RESERVED.stream()
                .filter(reserved -> overlap(prefix, reserved))
                .findFirst()
                .map(reserved -> '"' + prefix + "\" overlaps \"" + reserved
                        + "\", which is reserved for Redtier; use another prefix such as \"catalog:\"");
    }

    /** Whether keys under one prefix may be keys under the other. */
    static boolean overlap(String one, String other) {
        return one.startsWith(other) || other.startsWith(one);
    }

    /** On which RedisCluster a policy claims what overlaps with some claims of another; the first of several. */
    static Optional<ClusterId> collision(Collection<KeyClaim> claims, Policy other) {
        return claims.stream()
                .filter(claim -> other.keyClaims().stream().anyMatch(claim::collidesWith))
                .map(KeyClaim::cluster)
                .findFirst();
    }

    /**
     * What another policy has in force of that which {@code policy} claims and has not got itself. Whoever has keys keeps
     * them, however old the other is: a prefix can be changed, and would be a way to the data of others.
     *
     * @param held what is in force on its clusters
     */
    static Optional<KeyClaim> holderAgainst(Policy policy, Collection<KeyClaim> held) {
        return policy.keyClaims().stream()
                .filter(claim -> held.stream().noneMatch(claim::isWithin))
                .flatMap(claim -> held.stream().filter(claim::collidesWith))
                .findFirst();
    }

    /** The claims of a policy about which age decides: all but those that it alone has in force. */
    static List<KeyClaim> open(Policy policy, Collection<KeyClaim> held) {
        return policy.keyClaims().stream()
                .filter(claim -> held.stream().noneMatch(claim::isWithin)
                        || held.stream().anyMatch(claim::collidesWith))
                .toList();
    }

    /**
     * The oldest policy that is older than {@code policy} and in the way of its open claims. An older claim counts even
     * while its policy is rejected for another reason: otherwise healing that one would break this one.
     *
     * @param neighbours those that may be in its way; may hold {@code policy} itself
     * @param counts whether a neighbour's claim counts at all
     */
    static Optional<Policy> winnerOver(
            Policy policy, List<KeyClaim> open, Collection<Policy> neighbours, Predicate<Policy> counts) {
        if (open.isEmpty()) {
            return Optional.empty();
        }
        return neighbours.stream()
                .filter(other -> !other.metadata().deleted() && other.isOlderThan(policy))
                .filter(other -> collision(open, other).isPresent())
                .filter(counts)
                .min(Policy.BY_AGE);
    }
}
