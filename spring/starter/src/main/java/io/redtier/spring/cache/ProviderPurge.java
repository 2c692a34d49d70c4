package io.redtier.spring.cache;

import java.lang.reflect.Method;
import java.util.Arrays;
import org.springframework.cache.Cache;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Clears a provider's cache without a request of the application, if that deletes nothing but the cache's values. */
final class ProviderPurge {
    private ProviderPurge() {}

    /** Returns false, and deletes nothing, if other data could be lost. */
    static boolean tryPurge(Cache cache) {
        switch (cache.getClass().getName()) {
            case "org.springframework.cache.caffeine.CaffeineCache",
                    "org.springframework.cache.concurrent.ConcurrentMapCache" -> cache.invalidate();
            // Spring would call removeAll, which also deletes in the database behind a write-through cache.
            case "org.springframework.cache.jcache.JCacheCache" -> call(cache.getNativeCache(), "clear");
            case "org.springframework.data.redis.cache.RedisCache" -> {
                if (!hasDedicatedPrefix(cache)) {
                    return false;
                }
                cache.invalidate();
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Spring Data Redis deletes all keys that start with the prefix, or without a prefix the whole database. */
    private static boolean hasDedicatedPrefix(Cache cache) {
        Object configuration = call(cache, "getCacheConfiguration");
        return (Boolean) call(configuration, "usePrefix")
                && ((String) call(configuration, "getKeyPrefixFor", cache.getName())).endsWith(cache.getName() + "::");
    }

    /** Uses reflection, because the starter does not depend on the providers. */
    private static Object call(Object target, String name, Object... arguments) {
        Class<?>[] types = Arrays.stream(arguments).map(Object::getClass).toArray(Class<?>[]::new);
        Method method = ClassUtils.getMethod(target.getClass(), name, types);
        return ReflectionUtils.invokeMethod(
                ClassUtils.getInterfaceMethodIfPossible(method, target.getClass()), target, arguments);
    }
}
