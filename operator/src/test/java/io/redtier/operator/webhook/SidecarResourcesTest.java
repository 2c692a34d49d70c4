package io.redtier.operator.webhook;

import static io.redtier.operator.admission.Namespaces.resources;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.injection.InjectedPod;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.admission.Namespaces;
import io.smallrye.config.SmallRyeConfigBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SidecarResourcesTest {

    private static final InjectionSettings SETTINGS = new SmallRyeConfigBuilder()
            .withMapping(InjectionSettings.class)
            .build()
            .getConfigMapping(InjectionSettings.class);

    private static Injection inject(NamespaceLimits limits, String annotations) {
        Pod pod = Serialization.unmarshal("""
                metadata:
                  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-5d4f, uid: u, controller: true}]
                  labels: {redtier.io/inject: 'true', pod-template-hash: 5d4f}
                  annotations: {%s}
                spec:
                  containers: [{name: web, ports: [{name: http, containerPort: 8080}], resources: {limits: {cpu: 200m}}}]
                """.formatted(annotations), Pod.class);
        return Injection.of(pod, "shop", limits, SETTINGS, "token");
    }

    private static ResourceRequirements sidecar(Injection injection) {
        return InjectedPod.sidecar(injection.pod().getSpec()).orElseThrow().getResources();
    }

    @Test
    void fitsTheDefaultCpuLimitToALimitRange() {
        assertThat(sidecar(inject(Namespaces.withRange("max: {cpu: 500m}"), ""))
                        .getLimits()
                        .get("cpu"))
                .hasToString("500m");
    }

    @Test
    void annotationsWinAndDefaultsFollowThem() {
        Injection injection = inject(
                NamespaceLimits.NONE, "redtier.io/sidecar-cpu-limit: 30m, redtier.io/sidecar-memory-request: 1Gi");

        assertThat(injection.warnings()).isEmpty();
        assertThat(sidecar(injection)).isEqualTo(resources("cpu: 30m, memory: 1Gi", "cpu: 30m, memory: 1Gi"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "memory-limit: 256m",
                "memory-limit: '256'",
                "cpu-limit: '0'",
                "cpu-request: lots",
                "cpu-limit: '500'"
            })
    void ignoresAnInvalidValueWithAWarning(String annotation) {
        Injection injection = inject(NamespaceLimits.NONE, "redtier.io/sidecar-" + annotation);

        assertThat(injection.warnings()).singleElement().asString().contains("is ignored", "use a quantity such as");
        assertThat(sidecar(injection)).isEqualTo(sidecar(inject(NamespaceLimits.NONE, "")));
    }

    @Test
    void ignoresARequestAboveTheLimit() {
        Injection injection =
                inject(NamespaceLimits.NONE, "redtier.io/sidecar-cpu-request: '2', redtier.io/sidecar-cpu-limit: '1'");

        assertThat(injection.warnings()).singleElement().asString().contains("exceeds the limit");
        assertThat(sidecar(injection).getRequests().get("cpu")).hasToString("50m");
    }
}
