package io.redtier.quarkus.beans;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.arc.DefaultBean;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.redtier.quarkus.config.CacheSettings;
import io.redtier.quarkus.config.PolicyProperties;
import io.redtier.quarkus.context.SmallRyePropagation;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.client.Internals;
import io.redtier.runtime.client.WorkerRegistry;
import io.redtier.runtime.objects.ObjectCacheSettings;
import io.redtier.runtime.trace.Tracing;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** Makes the one {@link Redtier} of an application, unless it has one of its own. */
@Singleton
public class RedtierProducer {
    private static final Logger LOG = Logger.getLogger("io.redtier.quarkus");

    /** Before the application's own beans, which may call it at once. */
    private static final int EARLY = 10;

    /** Starts Redtier; a document and Redis may come later. */
    @Produces
    @Singleton
    @DefaultBean
    Redtier redtier(
            RedtierSettings settings,
            CacheSettings caches,
            PolicyChanges changes,
            Instance<MeterRegistry> meters,
            Instance<Tracing> tracing,
            SmallRyePropagation propagation,
            Instance<ObjectMapper> mapper,
            @ConfigProperty(name = "redtier.workers.shutdown-timeout") Optional<Duration> shutdownTimeout) {
        Redtier.Builder builder = settings.builder()
                .onPolicyChange(changes::changed)
                .contextPropagation(propagation)
                .applicationMapper(() -> mapper.isResolvable() ? mapper.get() : null)
                .internal(internal -> internal.objectCaches = settingsOf(caches))
                .declaredPolicies(PolicyProperties.of(ConfigProvider.getConfig()));
        shutdownTimeout.ifPresent(builder::workerShutdownTimeout);
        if (meters.isResolvable()) {
            builder.meterRegistry(meters.get());
        }
        if (tracing.isResolvable()) {
            builder.internal(internal -> internal.tracing = tracing.get());
        }
        return builder.build();
    }

    private static ObjectCacheSettings settingsOf(CacheSettings caches) {
        return new ObjectCacheSettings(
                caches.signingKey().orElse(null),
                caches.fallback() == CacheSettings.Fallback.LOCAL ? caches.fallbackTtl() : null,
                caches.fallbackMaxEntries());
    }

    /** Waits for running jobs after the application's observers, and before the beans that the jobs use are destroyed. */
    void stopWorkers(@Observes @Priority(Interceptor.Priority.LIBRARY_AFTER) ShutdownEvent event, Redtier redtier) {
        // A mock has no internals.
        Optional.ofNullable(redtier.internals()).map(Internals::workerRegistry).ifPresent(WorkerRegistry::close);
    }

    void close(@Disposes Redtier redtier) {
        redtier.close();
    }

    void start(@Observes @Priority(EARLY) StartupEvent event, Redtier redtier, PolicyChanges changes) {
        changes.start();
        if (!redtier.health().policyLoaded()) {
            LOG.info("no policy document yet, so nothing is cached or rate limited and no lock can be"
                    + " acquired; target this workload with a CachePolicy and a RateLimitPolicy, set"
                    + " redtier.policy-directory to a directory with policies.json, or declare"
                    + " policies in application.properties, such as redtier.caches.products.ttl");
        }
    }
}
