package io.redtier.quarkus.beans;

import io.redtier.runtime.Redtier;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The properties {@code redtier.*} of an application; the library's own defaults for those that are not set. Immutable. */
@Singleton
public class RedtierSettings {
    /** Besides one for each thread that may call at once: the library's own subscription, and one to spare. */
    private static final int OWN_CONNECTIONS = 2;

    /** The most that the library takes. */
    private static final int MOST_CONNECTIONS = 1000;

    /** What Quarkus has unless it is told otherwise: so many threads for each processor, but not less than the second. */
    private static final int THREADS_PER_PROCESSOR = 8;

    private static final int LEAST_THREADS = 200;

    private final Optional<Path> policyDirectory;
    private final Optional<Path> bindingDirectory;
    private final Optional<Duration> commandTimeout;
    private final Optional<Duration> retryFor;
    private final int maxConnections;
    private final Optional<String> instanceName;
    private final Optional<Boolean> sharedRoundTrips;
    private final Optional<Boolean> writeWithApplicationMapper;

    /**
     * Reads them.
     *
     * @param policyVariable  REDTIER_POLICY_DIR, as the library reads it, too
     * @param bindingVariable REDTIER_BINDING_DIR
     */
    @Inject
    RedtierSettings(
            @ConfigProperty(name = "redtier.policy-directory") Optional<Path> policyDirectory,
            @ConfigProperty(name = "redtier.policy.dir") Optional<Path> policyVariable,
            @ConfigProperty(name = "redtier.binding-directory") Optional<Path> bindingDirectory,
            @ConfigProperty(name = "redtier.binding.dir") Optional<Path> bindingVariable,
            @ConfigProperty(name = "redtier.command-timeout") Optional<Duration> commandTimeout,
            @ConfigProperty(name = "redtier.retry-for") Optional<Duration> retryFor,
            @ConfigProperty(name = "redtier.max-connections") Optional<Integer> maxConnections,
            @ConfigProperty(name = "quarkus.thread-pool.max-threads") Optional<Integer> threads,
            @ConfigProperty(name = "redtier.instance-name") Optional<String> instanceName,
            @ConfigProperty(name = "redtier.shared-round-trips") Optional<Boolean> sharedRoundTrips,
            @ConfigProperty(name = "redtier.payloads.write-with-application-mapper")
                    Optional<Boolean> writeWithApplicationMapper) {
        this.policyDirectory = policyDirectory.or(() -> policyVariable);
        this.bindingDirectory = bindingDirectory.or(() -> bindingVariable);
        this.commandTimeout = commandTimeout;
        this.retryFor = retryFor;
        this.maxConnections = maxConnections.orElseGet(
                () -> Math.min(threads.orElseGet(RedtierSettings::defaultThreads) + OWN_CONNECTIONS, MOST_CONNECTIONS));
        this.instanceName = instanceName;
        this.sharedRoundTrips = sharedRoundTrips;
        this.writeWithApplicationMapper = writeWithApplicationMapper;
    }

    private static int defaultThreads() {
        return Math.max(THREADS_PER_PROCESSOR * Runtime.getRuntime().availableProcessors(), LEAST_THREADS);
    }

    /** A builder with these settings. */
    Redtier.Builder builder() {
        Redtier.Builder builder = Redtier.builder().maxConnections(maxConnections);
        policyDirectory.ifPresent(builder::policyDirectory);
        bindingDirectory.ifPresent(builder::bindingDirectory);
        commandTimeout.ifPresent(builder::commandTimeout);
        retryFor.ifPresent(builder::retryFor);
        instanceName.ifPresent(builder::instanceName);
        sharedRoundTrips.ifPresent(builder::sharedRoundTrips);
        writeWithApplicationMapper.ifPresent(builder::writeWithApplicationMapper);
        return builder;
    }
}
