package io.redtier.sample.page;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.QueueEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The policies that this instance runs, in the words of the page. Thread-safe. */
@ApplicationScoped
public class PoliciesInForce {
    private volatile PolicyDocument document;

    /**
     * One thing that a policy defines.
     *
     * @param kind   cache, lock, queue or limit
     * @param name   by which the code asks for it
     * @param policy the custom resource that says so, {@code <namespace>/<name>}
     * @param rule   what it says, in short
     */
    public record Entry(String kind, String name, String policy, String rule) {}

    void changed(@Observes PolicyDocument newest) {
        document = newest;
    }

    /** Everything that the document defines; empty without one. */
    List<Entry> entries() {
        PolicyDocument now = document;
        List<Entry> entries = new ArrayList<>();
        if (now != null) {
            now.caches().forEach((name, cache) -> entries.add(new Entry("cache", name, cache.policy(), rule(cache))));
            now.locks().forEach((name, lock) -> entries.add(new Entry("lock", name, lock.policy(), rule(lock))));
            now.queues().forEach((name, queue) -> entries.add(new Entry("queue", name, queue.policy(), rule(queue))));
            now.limits().forEach((name, limit) -> entries.add(new Entry("limit", name, limit.policy(), rule(limit))));
        }
        return entries;
    }

    /** The CachePolicy of a cache, {@code <namespace>/<name>}; empty while nothing defines it. */
    Optional<String> policyOf(String cache) {
        PolicyDocument now = document;
        return Optional.ofNullable(now == null ? null : now.caches().get(cache)).map(CacheEntry::policy);
    }

    private static String rule(CacheEntry cache) {
        return cache.strategy() + ", " + text(cache.ttl());
    }

    private static String rule(LockEntry lock) {
        return "lease " + text(lock.lease());
    }

    private static String rule(QueueEntry queue) {
        return queue.workers() + " at a time, " + queue.maxAttempts() + " attempts";
    }

    private static String rule(LimitEntry limit) {
        LimitEntry.When when = limit.when();
        return limit.rate().limit() + " " + limit.periodText() + ", " + limit.algorithm()
                + clause(", for ", when.methods())
                + clause(", on ", when.paths())
                + clause(", except on ", when.notPaths())
                + clause(", from ", when.clientCidrs())
                + clause(", except from ", when.notClientCidrs())
                + (limit.hasSeveralRates() ? ", with other rates for some subjects" : "")
                + (limit.mode() == LimitEntry.Mode.Shadow ? ", counts only" : "");
    }

    private static String clause(String words, List<?> values) {
        return values.isEmpty()
                ? ""
                : values.stream().map(Object::toString).collect(Collectors.joining(" or ", words, ""));
    }

    /** As a policy writes it: 1h30m. */
    private static String text(Duration time) {
        return time.toString().substring(2).toLowerCase(java.util.Locale.ROOT);
    }
}
