package io.redtier.operator.image;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.redtier.operator.PodParts;
import java.util.ArrayList;
import java.util.List;

/** Builds the OpenTelemetry variables of sidecars and rate limit services. Pure. */
public final class TracingEnvironment {
    private TracingEnvironment() {}

    /** Returns the variables, or none if tracing is off. */
    public static List<EnvVar> of(TracingSettings settings, String serviceName) {
        if (settings.endpoint().isEmpty()) {
            return List.of();
        }
        List<EnvVar> environment = new ArrayList<>(List.of(
                PodParts.fromField("REDTIER_POD_NAMESPACE", "metadata.namespace"),
                PodParts.fromField("REDTIER_POD_NAME", "metadata.name"),
                new EnvVar("OTEL_EXPORTER_OTLP_ENDPOINT", settings.endpoint().get(), null),
                new EnvVar("OTEL_EXPORTER_OTLP_PROTOCOL", settings.protocol(), null),
                new EnvVar("OTEL_TRACES_SAMPLER", "parentbased_traceidratio", null),
                new EnvVar("OTEL_TRACES_SAMPLER_ARG", settings.sampleRatio(), null),
                new EnvVar("OTEL_SERVICE_NAME", serviceName, null),
                new EnvVar(
                        "OTEL_RESOURCE_ATTRIBUTES",
                        "k8s.namespace.name=$(REDTIER_POD_NAMESPACE),k8s.pod.name=$(REDTIER_POD_NAME)",
                        null)));
        settings.headersSecret().map(TracingEnvironment::headers).ifPresent(environment::add);
        return environment;
    }

    /** Optional, so that pods also start in a namespace without the Secret. */
    private static EnvVar headers(String secret) {
        return PodParts.fromSecret("OTEL_EXPORTER_OTLP_HEADERS", secret, "headers", true);
    }
}
