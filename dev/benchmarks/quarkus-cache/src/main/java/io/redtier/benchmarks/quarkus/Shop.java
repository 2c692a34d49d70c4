package io.redtier.benchmarks.quarkus;

import static io.redtier.benchmarks.features.MethodRows.ran;

import io.quarkus.cache.CacheKey;
import io.quarkus.cache.CacheResult;
import io.redtier.benchmarks.features.Inputs.Catalog;
import io.redtier.runtime.CacheTags;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import jakarta.inject.Singleton;

/** The measured methods. Each gets its result as an argument, which is not part of the key. */
@Singleton
public class Shop {
    @CacheResult(cacheName = "values")
    public Catalog catalog(@CacheKey int id, Catalog result) {
        return ran(result);
    }

    @CacheResult(cacheName = "tagged")
    @CacheTags("product:{#result.products.id}")
    public Catalog tagged(@CacheKey int id, Catalog result) {
        return ran(result);
    }

    @CacheResult(cacheName = "peer")
    public Catalog onRedisCache(@CacheKey int id, Catalog result) {
        return ran(result);
    }

    @Locked(value = "payment", key = "#id")
    public int locked(int id) {
        return ran(id);
    }

    @RateLimited(value = "calls", key = "#id")
    public int limited(int id) {
        return ran(id);
    }
}
