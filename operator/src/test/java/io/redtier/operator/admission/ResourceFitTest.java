package io.redtier.operator.admission;

import static io.redtier.operator.admission.Namespaces.resources;
import static io.redtier.operator.admission.Namespaces.withRange;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import org.junit.jupiter.api.Test;

class ResourceFitTest {

    private static final ResourceRequirements FALLBACK = ResourceFit.fallback("50m", "1", "128Mi", "512Mi");
    private static final ResourceRequirements DEFAULTS = resources("cpu: 50m, memory: 128Mi", "memory: 512Mi");

    private static ResourceRequirements fit(NamespaceLimits namespace) {
        return new ResourceFit(namespace, null, FALLBACK).apply(DEFAULTS);
    }

    private static ResourceRequirements fit(NamespaceLimits namespace, ResourceRequirements given) {
        return new ResourceFit(namespace, given, FALLBACK).apply(given);
    }

    @Test
    void keepsDefaultsThatFit() {
        assertThat(fit(NamespaceLimits.NONE)).isEqualTo(DEFAULTS);
        assertThat(fit(withRange("default: {cpu: 200m, memory: 256Mi}, max: {cpu: 500m, memory: 1Gi}")))
                .isEqualTo(DEFAULTS);
    }

    @Test
    void addsWhatAQuotaRequires() {
        assertThat(fit(Namespaces.STRICT)).isEqualTo(FALLBACK);
        assertThat(fit(Namespaces.STRICT, resources("", "memory: 1Gi")))
                .isEqualTo(resources("cpu: 50m", "cpu: '1', memory: 1Gi"));
    }

    @Test
    void ignoresAQuotaForOtherPods() {
        NamespaceLimits jobsOnly = Namespaces.withQuotas(
                Namespaces.quota("jobs", "spec: {hard: {limits.cpu: '8'}, scopes: [Terminating]}"));

        assertThat(fit(jobsOnly.forPod(new PodSpec()))).isEqualTo(DEFAULTS);
    }

    @Test
    void staysBetweenMinimumAndMaximum() {
        assertThat(fit(withRange("min: {cpu: 100m}, max: {cpu: 500m, memory: 100Mi}")))
                .isEqualTo(resources("cpu: 100m, memory: 100Mi", "cpu: 500m, memory: 100Mi"));
    }

    @Test
    void meetsTheRatioByChangingOnlyDefaults() {
        NamespaceLimits ratio = withRange("maxLimitRequestRatio: {cpu: '3', memory: '2'}");

        assertThat(fit(ratio)).isEqualTo(resources("cpu: 334m, memory: 256Mi", "cpu: '1', memory: 512Mi"));
        assertThat(fit(ratio, resources("cpu: 100m, memory: 100Mi", "")))
                .isEqualTo(resources("cpu: 100m, memory: 100Mi", "cpu: 300m, memory: 200Mi"));
    }

    @Test
    void overridesADefaultLimitBelowTheRequest() {
        assertThat(fit(withRange("default: {cpu: 200m}"), resources("cpu: '2'", "")))
                .isEqualTo(resources("cpu: '2'", "cpu: '2'"));
    }

    @Test
    void neverChangesValuesOfTheUser() {
        ResourceRequirements given = resources("cpu: 10m, memory: 2Gi", "cpu: '4', memory: 2Gi");

        assertThat(fit(withRange("min: {cpu: 100m}, max: {cpu: 500m, memory: 1Gi}"), given))
                .isEqualTo(given);
    }
}
