package io.redtier.spring;

import io.redtier.runtime.Redtier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the library in an application.
 *
 * @param enabled           Whether to auto-configure Redtier and the beans that depend on it.
 * @param policyDirectory   Directory in which the policy document is mounted; by default REDTIER_POLICY_DIR or /etc/redtier/policy.
 * @param bindingDirectory  Directory in which credentials are mounted; by default REDTIER_BINDING_DIR or /etc/redtier/binding.
 * @param commandTimeout    Timeout for a reply from Redis, 10 ms to 10 s; by default 500 ms.
 * @param retryFor          How long calls for locks, queues and other data are retried while Redis is unavailable, up to 1 min; by default, calls wait through the first 5 s of an outage.
 * @param maxConnections    Maximum number of connections per Redis node, 1 to 1000; by default 16.
 * @param sharedRoundTrips  Whether calls of several threads are sent together while connections are busy; by default true.
 * @param instanceName      Name of this process in the status of policies; by default the name of its pod or host.
 * @param filter            Rate limits of requests.
 */
@ConfigurationProperties("redtier")
public record RedtierProperties(
        @DefaultValue("true") boolean enabled,
        Path policyDirectory,
        Path bindingDirectory,
        Duration commandTimeout,
        Duration retryFor,
        Integer maxConnections,
        Boolean sharedRoundTrips,
        String instanceName,
        @DefaultValue Filter filter) {

    /**
     * Settings of the filter.
     *
     * @param enabled        Whether requests are checked against the rate limits of the policies.
     * @param order          Order of the servlet filter. By default it runs after Spring Security, so that the user is known; requests that Spring Security rejects are not counted.
     * @param trustedProxies Networks, such as 10.0.0.0/8, whose X-Forwarded-For header is trusted.
     */
    public record Filter(
            @DefaultValue("true") boolean enabled,
            @DefaultValue("-99") int order,
            @DefaultValue List<String> trustedProxies) {}

    void applyTo(Redtier.Builder builder) {
        set(policyDirectory, builder::policyDirectory);
        set(bindingDirectory, builder::bindingDirectory);
        set(commandTimeout, builder::commandTimeout);
        set(retryFor, builder::retryFor);
        set(maxConnections, builder::maxConnections);
        set(sharedRoundTrips, builder::sharedRoundTrips);
        set(instanceName, builder::instanceName);
    }

    /** The library knows its defaults itself. */
    private static <T> void set(T value, Consumer<T> setting) {
        if (value != null) {
            setting.accept(value);
        }
    }
}
