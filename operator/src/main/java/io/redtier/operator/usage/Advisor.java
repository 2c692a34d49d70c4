package io.redtier.operator.usage;

import io.redtier.crds.usage.UsageAdvice;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Recommends which caches to shorten or shrink when a Redis is nearly full. Pure. */
public final class Advisor {

    private static final double NEARLY_FULL = 0.90;

    /** Advice stays until memory is below this, so that it does not come and go. */
    private static final double RELIEVED = 0.85;

    private static final int MIN_CACHE_PERCENT = 5;
    private static final int MIN_UNOWNED_PERCENT = 20;
    private static final int MAX_CACHES = 3;
    private static final long WORTH_COMPRESSING = 4 << 10;

    private Advisor() {}

    /**
     * A cache on the Redis.
     *
     * @param hits in the last minute, as its instances report them
     */
    public record Cache(Owner owner, CacheEntry entry, long hits) {}

    /**
     * Returns the advice, starting with the cache that uses the most memory for each hit.
     *
     * @param advised whether the previous estimates led to advice
     */
    public static List<UsageAdvice> advise(ClusterUsage usage, List<Cache> caches, boolean advised) {
        if (!usage.isSized() || usage.memory().fullest() <= (advised ? RELIEVED : NEARLY_FULL)) {
            return List.of();
        }
        long bytes = usage.total().bytes();
        long hits = caches.stream().mapToLong(Cache::hits).sum();
        List<Cache> candidates = caches.stream()
                .filter(cache -> percent(usage.of(cache.owner()).bytes(), bytes) >= MIN_CACHE_PERCENT)
                .sorted(Comparator.comparingDouble((Cache cache) ->
                        (cache.hits() + 1.0) / usage.of(cache.owner()).bytes()))
                .limit(MAX_CACHES)
                .toList();
        List<UsageAdvice> advice = new ArrayList<>();
        long unowned = percent(usage.of(Owner.NOBODY).bytes(), bytes);
        for (Cache cache : candidates) {
            Amount amount = usage.of(cache.owner());
            long memoryPercent = percent(amount.bytes(), bytes);
            long hitPercent = percent(cache.hits(), hits);
            // A cache that earns its memory is named only if there is nothing better to recommend.
            if (hitPercent < memoryPercent || (advice.isEmpty() && unowned < MIN_UNOWNED_PERCENT)) {
                advice.add(forCache(cache, amount, memoryPercent, hitPercent));
            }
        }
        if (unowned >= MIN_UNOWNED_PERCENT) {
            advice.add(advice(
                    "Keys that belong to no policy hold " + unowned + "% of the data.",
                    "Find them with redis-cli --memkeys, and delete them or give them a TTL."));
        }
        if (advice.isEmpty()) {
            advice.add(advice(
                    "No cache holds " + MIN_CACHE_PERCENT + "% of the data or more.",
                    "Give Redis more memory, or check the queues and other owners with kubectl redtier top -A."));
        }
        return List.copyOf(advice);
    }

    private static UsageAdvice forCache(Cache cache, Amount amount, long memoryPercent, long hitPercent) {
        UsageAdvice advice = advice(
                "Cache " + cache.owner().name() + " holds " + memoryPercent + "% of the data and "
                        + (cache.hits() == 0 ? "reports no hits." : "serves " + hitPercent + "% of the cache hits."),
                action(cache, amount));
        advice.setPolicy(cache.owner().policy().source());
        advice.setCache(cache.owner().name());
        return advice;
    }

    private static String action(Cache cache, Amount amount) {
        if (2 * amount.bytesWithoutTtl() > amount.bytes()) {
            return "Most of its keys have no TTL, so a client without the library wrote them. Delete them or give them"
                    + " a TTL.";
        }
        String field = "spec.caches." + cache.owner().name();
        Duration ttl = cache.entry().ttl();
        Duration half = Duration.ofMillis(Math.max(1, ttl.toMillis() / 2));
        String shorten = "Shorten " + field + ".ttl from " + Durations.format(ttl) + " to " + Durations.format(half);
        CacheEntry.Storage storage = cache.entry().storage();
        boolean compressible = storage.format() == CacheEntry.Storage.Format.Json
                && storage.compressAbove() == null
                && amount.bytes() >= WORTH_COMPRESSING * amount.keys();
        return shorten + (compressible ? ", or set " + field + ".storage.compressAbove to 1Ki." : ".")
                + " To compare TTLs before Redis evicts, run kubectl redtier advise "
                + cache.owner().policy().name() + " -n "
                + cache.owner().policy().namespace() + ".";
    }

    private static UsageAdvice advice(String finding, String action) {
        UsageAdvice advice = new UsageAdvice();
        advice.setFinding(finding);
        advice.setAction(action);
        return advice;
    }

    private static long percent(long part, long whole) {
        return whole == 0 ? 0 : Math.round(100.0 * part / whole);
    }
}
