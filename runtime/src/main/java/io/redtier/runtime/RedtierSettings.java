package io.redtier.runtime;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.redtier.runtime.client.InternalSettings;
import io.redtier.runtime.declared.DeclaredPolicies;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.json.PayloadFormat;
import io.redtier.runtime.queue.StreamWorkers;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Holds what a {@link Redtier.Builder} sets; defaults are from the environment. Not thread-safe. */
final class RedtierSettings {
    Path policyDirectory = directory("REDTIER_POLICY_DIR", "/etc/redtier/policy");
    Path bindingDirectory = directory("REDTIER_BINDING_DIR", "/etc/redtier/binding");
    /** Null: there is a mounted one. */
    PolicyDocument document;
    /** Null: the application declares none. */
    DeclaredPolicies declared;
    /** Null selects the context class loader of the thread that builds the instance. */
    ClassLoader classLoader;
    /** Null propagates nothing. */
    ContextPropagation contextPropagation;

    final InternalSettings internal = new InternalSettings();

    MeterRegistry meters = new CompositeMeterRegistry();
    ObjectMapper json = JsonMapper.builder().findAndAddModules().build();
    boolean explicitMapper;
    Supplier<?> applicationMapper = () -> null;
    boolean writeWithApplicationMapper;
    Duration commandTimeout = Duration.ofMillis(500);
    int maxConnections = 16;
    /** Null selects the default, see {@link ConnectionSettings#retryFor}. */
    Duration retryFor;

    Time time = Time.system();
    Duration workerShutdownTimeout = StreamWorkers.DEFAULT_SHUTDOWN_TIMEOUT;
    String instanceName = hostName();
    boolean sharedRoundTrips = isOn("redtier.sharedRoundTrips", "REDTIER_SHARED_ROUND_TRIPS");
    boolean limitsInMemory = isOn("redtier.limitsInMemory", "REDTIER_LIMITS_IN_MEMORY");
    boolean allowLossyPayloads = Boolean.parseBoolean(
            System.getProperty("redtier.allowLossyPayloads", System.getenv("REDTIER_ALLOW_LOSSY_PAYLOADS")));
    final List<Consumer<PolicyDocument>> listeners = new ArrayList<>();
    Supplier<List<String>> untrustedProxies = List::of;

    ConnectionSettings connections() {
        Map<String, String> credentials = declared == null ? Map.of() : declared.credentials();
        return new ConnectionSettings(
                bindingDirectory, commandTimeout, maxConnections, sharedRoundTrips, retryFor, credentials::get);
    }

    PayloadFormat payloads() {
        return explicitMapper
                ? PayloadFormat.of(json, allowLossyPayloads)
                : PayloadFormat.of(json, allowLossyPayloads, applicationMapper, writeWithApplicationMapper);
    }

    /** @throws IllegalArgumentException if a setting is out of its range */
    static void check(boolean within, String setting, String range) {
        if (!within) {
            throw new IllegalArgumentException(setting + " is out of range; use " + range);
        }
    }

    /** The folder that a variable names. */
    private static Path directory(String variable, String otherwise) {
        String value = System.getenv(variable);
        return Path.of(value == null || value.isEmpty() ? otherwise : value);
    }

    /** The pod's name in a pod, else the host's. */
    private static String hostName() {
        String pod = System.getenv("HOSTNAME");
        try {
            return pod == null || pod.isEmpty() ? InetAddress.getLocalHost().getHostName() : pod;
        } catch (UnknownHostException e) {
            return "unknown";
        }
    }

    /** Whether neither the system property nor the variable says {@code false}. */
    private static boolean isOn(String property, String variable) {
        String value = System.getProperty(property, System.getenv(variable));
        return value == null || !value.strip().equalsIgnoreCase("false");
    }
}
