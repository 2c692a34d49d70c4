package io.redtier.runtime.document;

import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.redtier.runtime.document.CacheEntry.Strategy;

/** Decodes a cache's {@code onlyCopy}, and reports the settings that contradict it. */
final class OnlyCopyDecoder {
    private static final String RELOADS = "reloads values from an origin";

    private OnlyCopyDecoder() {}

    static boolean onlyCopy(
            DocumentNode cache, Strategy strategy, StampedeProtection protection, OnRedisFailure failure, int jitter) {
        if (!cache.bool("onlyCopy", false)) {
            return false;
        }
        DocumentNode onFailure = cache.object("onRedisFailure");
        if (onFailure.has("mode") && failure.mode() != OnRedisFailure.Mode.Fail) {
            conflict(onFailure, "mode", failure.mode() + " hides failed calls");
        }
        if (onFailure.has("purgeOnOverflow") && failure.purgeOnOverflow()) {
            conflict(onFailure, "purgeOnOverflow", "deletes all values");
        }
        if (jitter != 0) {
            conflict(cache, "ttlJitterPercent", "expires values early");
        }
        if (strategy == Strategy.RefreshAhead) {
            conflict(cache, "strategy", "RefreshAhead " + RELOADS);
        }
        if (protection.mode() == StampedeProtection.Mode.Probabilistic) {
            conflict(cache.object("stampedeProtection"), "mode", "Probabilistic " + RELOADS);
        }
        if (cache.has("staleIfError")) {
            conflict(cache, "staleIfError", RELOADS);
        }
        if (cache.has("http")) {
            conflict(cache, "http", "caches copies of the app's responses");
        }
        return true;
    }

    private static void conflict(DocumentNode node, String field, String effect) {
        node.error(field, effect + ", which conflicts with onlyCopy; remove " + field + " or onlyCopy");
    }
}
