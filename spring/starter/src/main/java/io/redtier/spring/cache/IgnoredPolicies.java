package io.redtier.spring.cache;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/** Warns once of each cache that has a policy, but that the default cache manager keeps in another provider. Thread-safe. */
final class IgnoredPolicies implements ApplicationListener<ContextRefreshedEvent> {
    private static final Logger LOG = LoggerFactory.getLogger(IgnoredPolicies.class);

    private final ConfigurableApplicationContext application;
    private final Set<String> unchecked = ConcurrentHashMap.newKeySet();

    IgnoredPolicies(ConfigurableApplicationContext application) {
        this.application = application;
    }

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        if (!application.equals(event.getApplicationContext())) {
            return;
        }
        try {
            application.getBeanProvider(CacheAspectSupport.class).ifUnique(caching -> {
                if (caching.getCacheResolver() instanceof AbstractCacheResolver resolver
                        && !(resolver.getCacheManager() instanceof RedtierCacheManager)) {
                    watch(resolver.getCacheManager());
                }
            });
        } catch (RuntimeException e) {
            LOG.debug("could not compare the application's caches with its policies", e);
        }
    }

    private void watch(CacheManager manager) {
        unchecked.addAll(AnnotatedCaches.namesIn(application.getBeanFactory()));
        unchecked.addAll(manager.getCacheNames());
        Redtier redtier = application.getBean(Redtier.class);
        redtier.onPolicyChange(document -> check(document, manager));
        redtier.document().ifPresent(document -> check(document, manager));
    }

    private void check(PolicyDocument document, CacheManager manager) {
        for (String name : Set.copyOf(unchecked)) {
            if (document.caches().containsKey(KeySchema.cacheName(name)) && unchecked.remove(name)) {
                Cache cache = manager.getCache(name);
                if (cache != null && !OwnCaches.isOwn(cache)) {
                    LOG.warn(
                            "the policy of cache \"{}\" has no effect, because the application's {} serves the cache; {}",
                            name,
                            manager.getClass().getSimpleName(),
                            remedy());
                }
            }
        }
    }

    private String remedy() {
        return application
                        .getEnvironment()
                        .getProperty("spring.cache.type", "redtier")
                        .equalsIgnoreCase("redtier")
                ? "remove the application's CacheManager bean, or select a RedtierCacheManager bean with @Primary or"
                        + " with the annotation's attribute cacheManager"
                : "remove spring.cache.type. Caches without a policy then keep a provider that is configured, for"
                        + " example with spring.cache.caffeine.spec";
    }
}
