package io.redtier.operator.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redtier.operator.admission.NamespaceLimits;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TracingInjectionTest {
    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata:
              labels: {redtier.io/inject: "true"}
              ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: hello, uid: "1", controller: true}]
            spec:
              containers: [{name: app, image: hello, ports: [{name: http, containerPort: 8080}]}]
            """;

    private static Pod inject(Map<String, String> variablesOfTheChart) {
        InjectionSettings settings = new SmallRyeConfigBuilder()
                .withMapping(InjectionSettings.class)
                .withSources(new EnvConfigSource(variablesOfTheChart, 300))
                .build()
                .getConfigMapping(InjectionSettings.class);
        return Injection.of(
                        new KubernetesSerialization().unmarshal(POD, Pod.class),
                        "shop",
                        NamespaceLimits.NONE,
                        settings,
                        "token")
                .pod();
    }

    @Test
    void onlyTheSidecarGetsTheTracingSettings() {
        Pod pod = inject(Map.of(
                "REDTIER_INJECTION_TRACING_ENDPOINT", "http://collector:4318",
                "REDTIER_INJECTION_TRACING_SAMPLE_RATIO", "0.01",
                "REDTIER_INJECTION_TRACING_HEADERS_SECRET", "otlp"));

        assertThat(pod.getSpec().getInitContainers().get(0).getEnv())
                .contains(
                        new EnvVar("OTEL_EXPORTER_OTLP_ENDPOINT", "http://collector:4318", null),
                        new EnvVar("OTEL_TRACES_SAMPLER_ARG", "0.01", null),
                        new EnvVar("OTEL_SERVICE_NAME", "hello-sidecar", null))
                .filteredOn(variable -> variable.getName().equals("OTEL_EXPORTER_OTLP_HEADERS"))
                .extracting(variable -> variable.getValueFrom().getSecretKeyRef())
                .containsExactly(new SecretKeySelector("headers", "otlp", true));
        assertThat(pod.getSpec().getContainers().get(0).getEnv()).isEmpty();
    }

    @Test
    void withoutAnEndpointTheSidecarGetsNoVariable() {
        Pod pod = inject(Map.of("REDTIER_INJECTION_TRACING_SAMPLE_RATIO", "0.01"));

        assertThat(pod.getSpec().getInitContainers().get(0).getEnv())
                .noneMatch(variable -> variable.getName().startsWith("OTEL_"));
    }
}
