package io.redtier.runtime.objects;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.invalidation.PendingInvalidations;
import io.redtier.runtime.invalidation.Target;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges a cache in Redis when its policy arrives while the application already uses the cache. Until then, evictions did not
 * reach Redis, which can hold values of an earlier policy, or of instances that got the policy sooner. Thread-safe.
 */
public final class PolicyTransitions {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyTransitions.class);

    private final PendingInvalidations invalidations;
    private final Map<String, PolicyPresence> presences = new HashMap<>();
    private final Set<String> used = new HashSet<>();

    public PolicyTransitions(PendingInvalidations invalidations) {
        this.invalidations = invalidations;
    }

    /** Records that the application uses a cache, and returns the presence of its policy. */
    synchronized PolicyPresence use(String cache) {
        used.add(cache);
        return presences.computeIfAbsent(cache, name -> new PolicyPresence());
    }

    /** Runs the activation of a document, and invalidates what the document would bring back. Makes no call to Redis. */
    public synchronized void activate(PolicyDocument document, Runnable activation) {
        Map<String, CacheEntry> outdated = new HashMap<>();
        document.caches().forEach((name, policy) -> {
            PolicyPresence presence = presences.computeIfAbsent(name, absent -> new PolicyPresence());
            if (presence.isDeclared() || !used.contains(name)) {
                return;
            }
            if (policy.holdsOnlyCopy()) {
                LOG.warn(
                        "cache \"{}\" was used without a policy, so Redis may have missed evictions. The cache keeps"
                                + " its values, because they may be the only copy; purge it if they can be loaded again",
                        name);
            } else {
                outdated.put(name, policy);
            }
        });
        // A pending purge hides all values, so it precedes the first read.
        outdated.forEach(this::purge);
        presences.forEach((name, presence) -> presence.update(document.caches().get(name)));
        activation.run();
        // A purge that was sent before the activation found no policy, and was dropped.
        outdated.forEach(this::purge);
    }

    private void purge(String cache, CacheEntry policy) {
        invalidations.of(cache).add(policy, List.of(Target.ALL), null);
    }
}
