package io.redtier.quarkus.cache;

import io.quarkus.cache.Cache;
import io.quarkus.cache.CacheManager;
import io.quarkus.cache.CacheManagerInfo;
import io.quarkus.cache.runtime.CacheManagerImpl;
import io.quarkus.runtime.annotations.Recorder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Gives quarkus-cache the caches of the policy document, where {@code quarkus.cache.type} asks for them. */
@Recorder
public class CacheRecorder {
    /** The value of {@code quarkus.cache.type}. */
    public static final String TYPE = "redtier";

    /** @param types of the values, by the names of their caches, as Jackson writes types */
    public CacheManagerInfo caches(Map<String, List<String>> types) {
        return new CacheManagerInfo() {
            @Override
            public boolean supports(Context context) {
                return context.cacheEnabled() && context.cacheType().equals(TYPE);
            }

            @Override
            public Supplier<CacheManager> get(Context context) {
                return () -> {
                    Map<String, Cache> caches = new HashMap<>();
                    for (String name : context.cacheNames()) {
                        caches.put(name, new PolicyCache(name, types.getOrDefault(name, List.of())));
                    }
                    return new CacheManagerImpl(caches);
                };
            }
        };
    }
}
