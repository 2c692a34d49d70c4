package io.redtier.quarkus.cache;

import io.quarkus.cache.CacheManager;
import io.quarkus.cache.runtime.CacheBuildConfig;
import io.quarkus.runtime.StartupEvent;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/** Warns once of each cache that has a policy, but is served by another backend. Thread-safe. */
@Singleton
public class IgnoredPolicies {
    private static final Logger LOG = Logger.getLogger(IgnoredPolicies.class);

    private final CacheBuildConfig config;
    private final List<String> otherCaches;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    @Inject
    IgnoredPolicies(CacheManager caches, CacheBuildConfig config) {
        this.config = config;
        this.otherCaches = caches.getCacheNames().stream()
                .filter(cache -> !CacheBackends.isRedtier(cache, config))
                .toList();
    }

    /** Listens directly, because an application's custom {@link Redtier} bean fires no events. */
    void start(@Observes StartupEvent event, Redtier redtier) {
        if (!otherCaches.isEmpty()) {
            redtier.onPolicyChange(this::check);
            redtier.document().ifPresent(this::check);
        }
    }

    private void check(PolicyDocument document) {
        for (String cache : otherCaches) {
            if (document.caches().containsKey(KeySchema.cacheName(cache)) && reported.add(cache)) {
                LOG.warn(CacheBackends.noEffect("a cache policy", cache, config));
            }
        }
    }
}
