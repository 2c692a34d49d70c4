package io.redtier.quarkus.cache;

import io.quarkus.cache.runtime.CacheBuildConfig;

/** Determines which backend serves a cache. Pure functions. */
public final class CacheBackends {
    private CacheBackends() {}

    /** Returns the cache's own type, or else the type of all caches. */
    public static String typeOf(String cache, CacheBuildConfig config) {
        CacheBuildConfig.CacheTypeBuildConfig own = config.cacheTypeByName().get(cache);
        return own == null || own.type() == null || own.type().isEmpty() ? config.type() : own.type();
    }

    public static boolean isRedtier(String cache, CacheBuildConfig config) {
        return CacheRecorder.TYPE.equals(typeOf(cache, config));
    }

    /** Returns the warning that something has no effect on a cache of another backend. */
    public static String noEffect(String subject, String cache, CacheBuildConfig config) {
        return subject + " has no effect, because cache \"" + cache + "\" has the type " + typeOf(cache, config)
                + "; set quarkus.cache.\"" + cache + "\".type=redtier in application.properties"
                + (config.cacheTypeByName().containsKey(cache) ? "" : ", or quarkus.cache.type=redtier for all caches")
                + ", and rebuild the application";
    }
}
