package io.redtier.compiler.rules;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PrefixEntry;
import io.redtier.runtime.document.QueueEntry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Checks and restricts the keys that a policy document names. Pure. */
public final class DocumentClaims {

    private static final Pattern POLICY_NAME = Pattern.compile("[a-z0-9.-]+");

    private DocumentClaims() {}

    /** Returns whether the policies of the document's own namespace could have produced its names and key prefixes. */
    public static boolean areWellFormed(PolicyDocument document) {
        String namespace = document.workload().namespace();
        return document.clusters().keySet().stream().allMatch(name -> name.contains("/"))
                && document.previousLocations().stream()
                        .allMatch(location -> location.cluster().contains("/"))
                && KeyClaim.of(document).stream()
                        .allMatch(claim -> policyName(claim.policy(), namespace).isPresent()
                                && KeyPrefixes.check(claim.prefix()).isEmpty())
                && document.limits().values().stream().allMatch(limit -> policyName(limit.policy(), namespace)
                        .filter(name -> limit.keyPrefix().startsWith(KeySchema.limitsPrefix(namespace, name)))
                        .isPresent());
    }

    private static Optional<String> policyName(String source, String namespace) {
        return Optional.of(source)
                .filter(text -> text.startsWith(namespace + "/"))
                .map(text -> text.substring(namespace.length() + 1))
                .filter(POLICY_NAME.asMatchPredicate());
    }

    /** Returns the document without the entries and previous locations of all other claims. */
    public static PolicyDocument retain(PolicyDocument document, Predicate<KeyClaim> kept) {
        if (KeyClaim.of(document).stream().allMatch(kept)) {
            return document;
        }
        Map<String, CacheEntry> caches = new HashMap<>(document.caches());
        caches.values().removeIf(cache -> !kept.test(KeyClaim.of(cache.policy(), cache.cluster(), cache.keyPrefix())));
        Map<String, LockEntry> locks = new HashMap<>(document.locks());
        locks.values().removeIf(lock -> !kept.test(KeyClaim.of(lock.policy(), lock.cluster(), lock.keyPrefix())));
        Map<String, QueueEntry> queues = new HashMap<>(document.queues());
        queues.values().removeIf(queue -> !kept.test(KeyClaim.of(queue.policy(), queue.cluster(), queue.keyPrefix())));
        Map<String, PrefixEntry> prefixes = new HashMap<>(document.prefixes());
        prefixes.entrySet()
                .removeIf(entry -> !kept.test(KeyClaim.of(
                        entry.getKey(),
                        entry.getValue().cluster(),
                        entry.getValue().keyPrefix())));
        return PolicyDocument.of(document.workload(), document.clusters(), caches, locks, document.limits())
                .withQueues(queues)
                .withPrefixes(prefixes)
                .withGateway(document.gateway())
                .withPreviousLocations(document.previousLocations().stream()
                        .filter(location -> kept.test(KeyClaim.ofLocation(location)))
                        .toList())
                .withGeneration(document.generation());
    }
}
