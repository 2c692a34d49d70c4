package io.redtier.spring.cache;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.objects.PolicyPresence;
import io.redtier.runtime.thread.DaemonThreads;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Connects the auto-configured cache manager to the application's provider, which serves caches without a policy. Thread-safe. */
final class FallbackProvider implements SmartInitializingSingleton, DisposableBean {
    private static final Logger LOG = LoggerFactory.getLogger(FallbackProvider.class);

    private final ConfigurableApplicationContext application;
    private final BootCacheManager boot;
    private final ScheduledExecutorService cleaner = new ScheduledThreadPoolExecutor(
            1, task -> DaemonThreads.create(task, "redtier-cache-provider"), new ThreadPoolExecutor.DiscardPolicy());
    private final AtomicBoolean creating = new AtomicBoolean();

    /** Null unless the provider applies. */
    private volatile Redtier redtier;

    private volatile List<Class<?>> configured = List.of();
    private volatile Set<Cache> ownBeans = Set.of();
    private volatile CacheManager manager;
    private volatile boolean started;

    FallbackProvider(ConfigurableApplicationContext application) {
        this.application = application;
        this.boot = new BootCacheManager(application);
    }

    /** Creates Redtier's cache manager. It uses the provider unless a property explicitly selects Redtier's behavior. */
    RedtierCacheManager newManager(Redtier library, boolean transactionAware) {
        boolean explicit = Stream.of("redtier.cache.fallback", "spring.cache.type")
                .map(application.getEnvironment()::getProperty)
                .anyMatch(StringUtils::hasText);
        if (!explicit && application.getBeanNamesForType(CacheAspectSupport.class, true, false).length > 0) {
            redtier = library;
            configured = CacheProvider.configuredIn(application);
        }
        return new RedtierCacheManager(library, transactionAware, configured.isEmpty() ? null : this);
    }

    ProviderCache newCache(String name) {
        PolicyPresence presence = redtier.internals().objectCaches().presence(name);
        ProviderCache cache = new ProviderCache(name, () -> find(name), presence, cleaner);
        Runnable follow = () -> {
            if (!presence.isDeclared()) {
                redtier.internals().reportUndeclaredCache(KeySchema.cacheName(name));
            }
            cache.cleanLater();
        };
        presence.onChange(follow);
        follow.run();
        return cache;
    }

    Collection<String> cacheNames() {
        CacheManager provider = manager();
        return provider == null ? List.of() : provider.getCacheNames();
    }

    private Cache find(String name) {
        CacheManager provider = manager();
        Cache cache = provider == null ? null : provider.getCache(name);
        return cache == null || ownBeans.contains(cache) ? null : cache;
    }

    /** Returns null if the provider is unavailable. It is created late, because its beans may depend on the cache manager. */
    private CacheManager manager() {
        // No lock, because Spring holds its own lock while it creates beans.
        if (manager == null && !configured.isEmpty() && creating.compareAndSet(false, true)) {
            try {
                ignoreOwnBeans();
                if (!configured.isEmpty()) {
                    manager = boot.get(configured);
                    report(manager);
                }
            } catch (RuntimeException | LinkageError e) {
                LOG.debug("could not create the cache provider", e);
                if (started) {
                    LOG.warn(
                            "caches without a policy cannot use {}: {}. Correct the provider's settings, or set"
                                    + " redtier.cache.fallback",
                            configured.stream().map(Class::getSimpleName).toList(),
                            NestedExceptionUtils.getMostSpecificCause(e).toString());
                    configured = List.of();
                }
            } finally {
                creating.set(false);
            }
        }
        return manager;
    }

    private void report(CacheManager provider) {
        String name = provider.getClass().getSimpleName();
        if (name.equals("CaffeineCacheManager") && hasRedisConnection()) {
            // Without spring.cache.type, Spring Boot prefers Redis, so the application may rely on shared evictions.
            LOG.warn("caches without a policy use Caffeine and not Spring Data Redis, so their evictions do not reach"
                    + " other instances. To share these caches, declare them in a policy, or set"
                    + " spring.cache.redis.time-to-live");
        } else {
            LOG.info("caches without a policy use {}", name);
        }
    }

    private boolean hasRedisConnection() {
        String type = "org.springframework.data.redis.connection.RedisConnectionFactory";
        ClassLoader loader = application.getClassLoader();
        return ClassUtils.isPresent(type, loader)
                && application.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), true, false).length > 0;
    }

    private void ignoreOwnBeans() {
        ownBeans = OwnCaches.amongBeans(application.getBeanFactory());
        if (!ownBeans.isEmpty()
                && ownBeans.containsAll(
                        application.getBeansOfType(Cache.class, true, false).values())) {
            configured = configured.stream()
                    .filter(type -> type != SimpleCacheManager.class)
                    .toList();
        }
    }

    @Override
    public void afterSingletonsInstantiated() {
        started = true;
        if (redtier == null || manager() != null) {
            return;
        }
        Set<String> names = AnnotatedCaches.namesIn(application.getBeanFactory());
        redtier.document()
                .ifPresent(
                        document -> names.removeIf(name -> document.caches().containsKey(KeySchema.cacheName(name))));
        if (!names.isEmpty()) {
            LOG.warn(
                    "the caches {} have neither a policy nor a configured provider, so every call runs the method."
                            + " Declare them in a policy, or set spring.cache.caffeine.spec,"
                            + " spring.cache.redis.time-to-live or redtier.cache.fallback",
                    names);
        }
    }

    @Override
    public void destroy() {
        cleaner.shutdownNow();
        boot.close();
    }
}
