package io.redtier.runtime.client;

import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.contract.GatewayCalls;
import io.redtier.runtime.objects.ObjectCacheSettings;
import io.redtier.runtime.trace.Tracing;
import java.util.function.Supplier;

/** The settings of an instance that only the sidecar and the integrations with frameworks change. Not thread-safe. */
public final class InternalSettings {
    /** The properties {@code redtier.cache.*} of Spring Boot and Quarkus. */
    public ObjectCacheSettings objectCaches = ObjectCacheSettings.DEFAULT;
    /** Null selects the OpenTelemetry agent, if there is one. */
    public Tracing tracing;
    /** The memory that all near caches share. */
    public long nearCacheBytes = Long.MAX_VALUE;
    /** Limits decompression for reads that have reserved no memory. Null stands for no limit. */
    public UnpackLimit unpackLimit;
    /** The gateway calls that a rate limit service reports. Is called every few seconds, and must not block. */
    public Supplier<GatewayCalls> gatewayCalls = () -> null;
}
