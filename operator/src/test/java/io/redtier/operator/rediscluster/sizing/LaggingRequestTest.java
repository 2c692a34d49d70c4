package io.redtier.operator.rediscluster.sizing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.Namespaces;
import io.redtier.operator.rediscluster.Specs;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaggingRequestTest {

    private final RedisCluster cluster = Specs.persistent();

    private static String podSpec(String container, String request) {
        return "spec: {containers: [{name: %s, resources: {requests: {%s}}}]}"
                .formatted(container, request == null ? "" : "memory: " + request);
    }

    private static StatefulSet set(String container, String request) {
        return Serialization.unmarshal("spec: {template: {" + podSpec(container, request) + "}}", StatefulSet.class);
    }

    private static Pod pod(String container, String request) {
        return Serialization.unmarshal(podSpec(container, request), Pod.class);
    }

    private Optional<StatusCondition> condition(String maxMemory, String ofTemplate, String ofPod) {
        cluster.getSpec().getMemory().setMaxMemory(new Quantity(maxMemory));
        return LaggingRequest.of(
                cluster,
                List.of(set("sentinel", "32Mi"), set("redis", ofTemplate)),
                List.of(pod("sentinel", "32Mi"), pod("redis", ofPod)));
    }

    @Test
    void reportsADefaultRequestBelowMaxMemoryWithTheRequestToSet() {
        StatusCondition condition = condition("256Mi", "80Mi", "80Mi").orElseThrow();

        assertThat(condition.type() + " " + condition.reason()).isEqualTo("MemoryAtRisk RequestTooLow");
        assertThat(condition.message())
                .contains("maxMemory is 256Mi", "still request 80Mi", "Set spec.resources.requests.memory to 320Mi");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            the default is current,             256Mi,  320Mi, 320Mi
            the request still covers maxMemory, 80Mi,   80Mi,  80Mi
            the default is rounded down,        1500Ki, 1Mi,   1Mi
            the pods have no request,           256Mi,       ,
            a LimitRange sets the request,      256Mi,       , 80Mi
            an autoscaler has lowered it,       256Mi,  320Mi, 80Mi
            an autoscaler has raised it,        256Mi,  80Mi,  300Mi
            """)
    void reportsNothingIf(String situation, String maxMemory, String ofTemplate, String ofPod) {
        assertThat(condition(maxMemory, ofTemplate, ofPod)).as(situation).isEmpty();
    }

    @Test
    void reportsNothingIfTheSpecSetsTheRequestOrTheLimit() {
        cluster.getSpec().setResources(Namespaces.resources("memory: 80Mi", ""));
        assertThat(condition("256Mi", "80Mi", "80Mi")).isEmpty();

        cluster.getSpec().setResources(Namespaces.resources("", "memory: 1Gi"));
        assertThat(condition("256Mi", "80Mi", "80Mi")).isEmpty();

        cluster.getSpec().setResources(Namespaces.resources("cpu: 1", "cpu: 2"));
        assertThat(condition("256Mi", "80Mi", "80Mi")).isPresent();
    }
}
