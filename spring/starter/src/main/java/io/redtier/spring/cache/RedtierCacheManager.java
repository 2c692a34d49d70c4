package io.redtier.spring.cache;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.objects.ObjectCache;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.util.ClassUtils;

/**
 * The caches of the policy document by their names. A cache that the document does not name uses the fallback of {@code
 * redtier.cache.fallback}, and uses Redis as soon as a CachePolicy names it. If that property is not set, the auto-configured
 * manager leaves such a cache to the provider that the application has configured. Thread-safe.
 */
public final class RedtierCacheManager implements CacheManager {
    private final Redtier redtier;
    private final boolean transactionAware;
    /** Null if the application has configured no other provider. */
    private final FallbackProvider provider;

    private final ClassLoader loader = ClassUtils.getDefaultClassLoader();
    private final Map<String, Cache> caches = new ConcurrentHashMap<>();
    private final Map<String, Object> library = new ConcurrentHashMap<>();

    public RedtierCacheManager(Redtier redtier) {
        this(redtier, false);
    }

    /** @param transactionAware whether puts and evictions in a transaction wait for its commit */
    public RedtierCacheManager(Redtier redtier, boolean transactionAware) {
        this(redtier, transactionAware, null);
    }

    RedtierCacheManager(Redtier redtier, boolean transactionAware, FallbackProvider provider) {
        this.provider = provider;
        this.redtier = redtier;
        this.transactionAware = transactionAware;
    }

    @Override
    public Cache getCache(String name) {
        return caches.computeIfAbsent(name, this::create);
    }

    private Cache create(String name) {
        PolicyCache redis = new PolicyCache(name, this, objects(name, Object.class), transactionAware);
        return provider == null ? redis : new RoutedCache(redis, provider.newCache(name), transactionAware, true);
    }

    Redtier redtier() {
        return redtier;
    }

    ObjectCache objects(String name, Type type) {
        return redtier.internals().objectCaches().get(name, type, loader);
    }

    /** Returns the plain library's cache of the same name. */
    Object library(String name) {
        return library.computeIfAbsent(name, key -> redtier.cache(name, Object.class));
    }

    /** Returns the caches of the current policies and of the application's provider, and all others that this process has asked for. */
    @Override
    public Collection<String> getCacheNames() {
        Set<String> names = new TreeSet<>();
        redtier.document().ifPresent(document -> names.addAll(document.caches().keySet()));
        caches.keySet().forEach(name -> names.remove(KeySchema.cacheName(name)));
        names.addAll(caches.keySet());
        if (provider != null) {
            names.addAll(provider.cacheNames());
        }
        return Collections.unmodifiableSet(names);
    }
}
