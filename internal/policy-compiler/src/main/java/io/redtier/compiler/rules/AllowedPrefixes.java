package io.redtier.compiler.rules;

import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.rediscluster.AccessSpec;
import io.redtier.crds.rediscluster.AllowedKeyPrefix;
import java.util.List;
import java.util.Optional;

/**
 * The rule {@code spec.access.allowedKeyPrefixes}. Immutable as long as the entries are left alone.
 *
 * @param entries null if the Redis has no rule
 */
public record AllowedPrefixes(List<AllowedKeyPrefix> entries) {

    static final AllowedPrefixes ANY = new AllowedPrefixes(null);

    static AllowedPrefixes of(AccessSpec access) {
        return access == null ? ANY : new AllowedPrefixes(access.getAllowedKeyPrefixes());
    }

    /** Returns whether a namespace may use a key, or all keys with a prefix. The Redis's own namespace always may. */
    public boolean allow(ClusterId cluster, String namespace, String prefix) {
        return entries == null
                || cluster.namespace().equals(namespace)
                || forNamespace(namespace).stream().anyMatch(prefix::startsWith);
    }

    /** Returns the rejection of a policy that breaks the rule. It names no prefix of another namespace. */
    Optional<Acceptance> rejection(KeyClaim claim, String namespace) {
        if (allow(claim.cluster(), namespace, claim.prefix())) {
            return Optional.empty();
        }
        List<String> allowed = forNamespace(namespace);
        return Optional.of(Acceptance.rejected(
                Accepted.NOT_ALLOWED,
                "spec.keyPrefix: " + claim.cluster().described() + " does not allow \"" + claim.prefix()
                        + "\" for namespace " + namespace + "; "
                        + (allowed.isEmpty() ? "" : "start it with \"" + String.join("\" or \"", allowed) + "\", or ")
                        + "ask the owner to extend spec.access.allowedKeyPrefixes"));
    }

    private List<String> forNamespace(String namespace) {
        return entries.stream()
                .filter(entry ->
                        entry.getNamespaces() == null || entry.getNamespaces().contains(namespace))
                .map(entry -> entry.getPrefix().replace(AllowedKeyPrefix.NAMESPACE, namespace))
                .toList();
    }
}
