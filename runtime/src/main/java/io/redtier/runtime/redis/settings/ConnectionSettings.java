package io.redtier.runtime.redis.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Settings that all connections share.
 *
 * @param bindingDirectory where credentials are mounted
 * @param commandTimeout   longest wait for the next bytes of a reply
 * @param maxConnections   connections per Redis node, 1 or more
 * @param sharing          whether calls that come at the same time are sent together
 * @param retryFor         how long {@code RedisConnection.Repeat.PATIENT} calls are retried; null: during the first 5 s of an outage
 * @param bindingEntries gives an entry of the binding by its file name, or null to have the file read
 */
public record ConnectionSettings(
        Path bindingDirectory,
        Duration commandTimeout,
        int maxConnections,
        boolean sharing,
        @Nullable Duration retryFor,
        Function<String, @Nullable String> bindingEntries) {
    /** The start of an outage that calls wait through by default. A switchover is shorter. */
    public static final Duration SWITCHOVER = Duration.ofSeconds(5);

    /** Creates settings whose credentials are all in files. */
    public ConnectionSettings(
            Path bindingDirectory,
            Duration commandTimeout,
            int maxConnections,
            boolean sharing,
            @Nullable Duration retryFor) {
        this(bindingDirectory, commandTimeout, maxConnections, sharing, retryFor, entry -> null);
    }

    /** Without patience. */
    public ConnectionSettings(Path bindingDirectory, Duration commandTimeout, int maxConnections, boolean sharing) {
        this(bindingDirectory, commandTimeout, maxConnections, sharing, Duration.ZERO);
    }

    public int timeoutMillis() {
        return Math.toIntExact(commandTimeout.toMillis());
    }
}
