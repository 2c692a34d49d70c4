package io.redtier.operator.usage.eviction;

import io.redtier.operator.usage.KeyOwners;
import io.redtier.operator.usage.Owner;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Some evictable caches under the prefix {@code shop:}. */
final class FixedScope implements EvictionScope {

    static final Owner.PolicyName POLICY = new Owner.PolicyName("CachePolicy", "shop", "catalog");

    final AtomicInteger evicted = new AtomicInteger();
    volatile BooleanSupplier beforeDeletion = () -> true;
    private final ValueKeys keys;

    FixedScope(String... names) {
        List<EvictableCache> caches = Stream.of(names).map(FixedScope::cache).toList();
        keys = new ValueKeys(
                KeyOwners.of(caches.stream().collect(Collectors.toMap(EvictableCache::stem, EvictableCache::owner))),
                caches);
    }

    static EvictableCache cache(String name) {
        return new EvictableCache(new Owner(POLICY, Owner.Part.Cache, name), "shop:");
    }

    @Override
    public int reservePercent() {
        return 10;
    }

    @Override
    public ValueKeys keys() {
        return keys;
    }

    @Override
    public boolean allows(EvictableCache cache) {
        return beforeDeletion.getAsBoolean();
    }

    @Override
    public void evicted(EvictableCache cache) {
        evicted.incrementAndGet();
    }
}
