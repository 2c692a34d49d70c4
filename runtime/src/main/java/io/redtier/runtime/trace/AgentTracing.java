package io.redtier.runtime.trace;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects the OpenTelemetry Java agent. */
public final class AgentTracing {
    private static final Logger LOG = LoggerFactory.getLogger(AgentTracing.class);

    private AgentTracing() {}

    /** Returns the agent's tracing, or {@link Tracing#NONE} without loading a class of OpenTelemetry. */
    public static Tracing detect() {
        // The agent adds its jar to the bootstrap class path, also if it is disabled.
        String enabled = System.getProperty("otel.javaagent.enabled", System.getenv("OTEL_JAVAAGENT_ENABLED"));
        if ("false".equalsIgnoreCase(enabled) || !exists("io.opentelemetry.javaagent.OpenTelemetryAgent", null)) {
            return Tracing.NONE;
        }
        if (!exists("io.opentelemetry.api.GlobalOpenTelemetry", AgentTracing.class.getClassLoader())) {
            LOG.warn("the OpenTelemetry agent cannot trace Redtier, and asynchronous loaders may appear in the trace of"
                    + " another request; add io.opentelemetry:opentelemetry-api to the application's dependencies");
            return Tracing.NONE;
        }
        return OpenTelemetryTracing.global();
    }

    private static boolean exists(String name, ClassLoader loader) {
        try {
            Class.forName(name, false, loader);
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
