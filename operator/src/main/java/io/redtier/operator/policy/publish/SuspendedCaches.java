package io.redtier.operator.policy.publish;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.crds.conditions.PolicyConditions.Enforced;
import io.redtier.crds.conditions.PolicyConditions.Suspended;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocument;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Empties caches whose policy is suspended or resumed: before the document says so, so that nothing from before is
 * served, and once more when all instances run it, for what others have stored until then. Thread-safe.
 */
@ApplicationScoped
public class SuspendedCaches {

    private final CachePurge emptying;

    public SuspendedCaches(CachePurge emptying) {
        this.emptying = emptying;
    }

    /**
     * Empties what is suspended or resumed by a document that is about to be published.
     *
     * @param before the document published last; may be null
     * @param problems takes why a cache could not be emptied, by its RedisCluster
     * @return what to publish: a cache that could not be emptied stays suspended
     */
    PolicyDocument emptyOnChange(PolicyDocument before, PolicyDocument content, Map<ClusterId, String> problems) {
        if (before == null) {
            return content;
        }
        Map<String, CacheEntry> switched = new TreeMap<>(content.caches());
        switched.entrySet().removeIf(cache -> {
            CacheEntry earlier = before.caches().get(cache.getKey());
            return earlier == null || earlier.suspended() == cache.getValue().suspended();
        });
        Map<String, String> failed = switched.isEmpty()
                ? Map.of()
                : emptying.empty(content.workload().namespace(), switched);
        if (failed.isEmpty()) {
            return content;
        }
        Map<String, CacheEntry> caches = new TreeMap<>(content.caches());
        failed.forEach((name, problem) -> {
            if (!caches.get(name).suspended()
                    && hasSameClaim(caches.get(name), before.caches().get(name))) {
                problems.put(
                        ClusterId.parse(caches.get(name).cluster()), "cache " + name + " stays suspended: " + problem);
                caches.put(name, before.caches().get(name));
            }
        });
        return PolicyDocument.of(content.workload(), content.clusters(), caches, content.locks(), content.limits())
                .withQueues(content.queues())
                .withPrefixes(content.prefixes());
    }

    /** Keeping an earlier entry with another claim would grant keys that the policy may no longer own. */
    private static boolean hasSameClaim(CacheEntry one, CacheEntry other) {
        return one.policy().equals(other.policy())
                && one.cluster().equals(other.cluster())
                && one.keyPrefix().equals(other.keyPrefix());
    }

    /** {@return what the status says from {@code suspend: false} on until all instances run that} */
    public static Optional<StatusCondition> resuming(Policy policy, PolicyStatus before, PolicyStatus after) {
        return policy.id().kind() == PolicyKind.CACHE
                        && !policy.options().suspended()
                        && isSuspended(before)
                        && !isSettled(after)
                ? Optional.of(Suspended.RESUMING.with(
                        "the caches start empty and are purged again once all instances use them"))
                : Optional.empty();
    }

    /**
     * {@return whether nothing is left to do: instances that all run the policy as it is now find nothing from before}
     */
    public boolean settle(Policy policy, Collection<PublishResult> targets, PolicyStatus before, PolicyStatus after) {
        boolean concerned =
                policy.id().kind() == PolicyKind.CACHE && (policy.options().suspended() || isSuspended(before));
        boolean known = isSettled(before)
                && Objects.equals(
                        before.getObservedGeneration(), policy.metadata().generation());
        return !concerned
                || known
                || !isSettled(after)
                || emptying.empty(policy.id().namespace(), suspendable(policy, targets))
                        .isEmpty();
    }

    /** Returns the caches in effect, except those for which any workload has {@code onlyCopy}. */
    private static Map<String, CacheEntry> suspendable(Policy policy, Collection<PublishResult> targets) {
        Map<String, CacheEntry> caches = CachePurge.inForce(policy, targets);
        CachePurge.byWorkload(policy, targets)
                .flatMap(some -> some.entrySet().stream())
                .filter(cache -> cache.getValue().onlyCopy())
                .forEach(cache -> caches.remove(cache.getKey()));
        return caches;
    }

    private static boolean isSuspended(PolicyStatus status) {
        return status != null && Suspended.TYPE.findIn(status.getConditions()).isPresent();
    }

    /** Whether nobody is known who does something else: all instances run the policy as it is, or there are none. */
    private static boolean isSettled(PolicyStatus status) {
        return status != null
                && Enforced.TYPE
                        .findIn(status.getConditions())
                        .map(Condition::getStatus)
                        .filter(enforced -> !enforced.equals("False"))
                        .isPresent();
    }
}
