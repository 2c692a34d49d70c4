package io.redtier.operator.rediscluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.ExporterSpec;
import io.redtier.crds.rediscluster.PodTemplate;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.ServiceMesh;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.metadata.MeshMembership;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.TestConditions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceMeshTest {

    private final RedisCluster cluster = Specs.sharded();

    @Test
    void newRedisClusterStaysOutOfTheMeshOnceItHasAStatus() {
        PodTemplateSpec first = template();
        writeStatus();

        assertThat(template()).isEqualTo(first);
        assertThat(first.getMetadata().getLabels())
                .containsEntry("sidecar.istio.io/inject", "false")
                .containsEntry("istio.io/dataplane-mode", "none");
        assertThat(first.getMetadata().getAnnotations()).containsEntry("linkerd.io/inject", "disabled");
        assertThat(ports(rules().get(0))).containsExactly(6379);
    }

    @Test
    void redisClusterOfAnEarlierOperatorKeepsItsTemplate() {
        cluster.setStatus(status(List.of(TestConditions.isTrue("Ready", "Serving", ""))));
        PodTemplateSpec first = template();
        writeStatus();

        assertThat(Serialization.asJson(first)).doesNotContain("istio", "linkerd");
        assertThat(template()).isEqualTo(first);
        assertThat(ports(rules().get(0))).containsExactly(6379);

        cluster.getSpec().setServiceMesh(ServiceMesh.Excluded);
        assertThat(template().getMetadata().getLabels()).containsEntry("sidecar.istio.io/inject", "false");
    }

    @ParameterizedTest
    @CsvSource({
        "Istio, true, none, disabled, 15008",
        "IstioAmbient, false, ambient, disabled, 15008",
        "Linkerd, false, none, enabled, 4143"
    })
    void joiningAMeshOpensItsTunnelToClientsOnly(
            ServiceMesh mesh, String sidecar, String ambient, String linkerd, int tunnel) {
        cluster.getSpec().setExporter(new ExporterSpec());
        NetworkPolicyIngressRule before = rules().get(0);
        cluster.getSpec().setServiceMesh(mesh);

        ObjectMeta pod = template().getMetadata();
        assertThat(pod.getLabels())
                .containsEntry("sidecar.istio.io/inject", sidecar)
                .containsEntry("istio.io/dataplane-mode", ambient);
        assertThat(pod.getAnnotations()).containsEntry("linkerd.io/inject", linkerd);
        assertThat(rules().get(0).getFrom()).isEqualTo(before.getFrom());
        assertThat(rules())
                .extracting(ServiceMeshTest::ports)
                .containsExactly(List.of(6379, tunnel), List.of(16379), List.of(9121));
        assertThat(MeshMembership.condition(cluster).orElseThrow().message()).contains("restrict port 16379");
    }

    @Test
    void podTemplateOverridesTheDefault() {
        cluster.getSpec()
                .setPodTemplate(Serialization.unmarshal(
                        "metadata: {labels: {sidecar.istio.io/inject: 'true'}, annotations: {linkerd.io/inject: enabled}}",
                        PodTemplate.class));

        assertThat(template().getMetadata().getLabels()).containsEntry("sidecar.istio.io/inject", "true");
        assertThat(template().getMetadata().getAnnotations()).containsEntry("linkerd.io/inject", "enabled");
    }

    @Test
    void operatorOnTheHostNetworkReachesRedisButNotTheClusterBus() {
        List<NetworkPolicyIngressRule> rules = ClientNetworkPolicy.desired(
                        cluster, Optional.empty(), List.of("10.0.3.7/16"))
                .getSpec()
                .getIngress();

        assertThat(rules)
                .filteredOn(rule -> rule.getFrom().stream().anyMatch(peer -> peer.getIpBlock() != null))
                .singleElement()
                .satisfies(rule -> {
                    assertThat(rule.getFrom().get(0).getIpBlock().getCidr()).isEqualTo("10.0.0.0/16");
                    assertThat(ports(rule)).containsExactly(6379);
                });
    }

    private void writeStatus() {
        List<StatusCondition> conditions = new ArrayList<>(List.of(TestConditions.isTrue("Ready", "Serving", "")));
        MeshMembership.condition(cluster).ifPresent(conditions::add);
        cluster.setStatus(status(conditions));
    }

    private static RedisClusterStatus status(List<StatusCondition> conditions) {
        RedisClusterStatus status = new RedisClusterStatus();
        status.setConditions(Conditions.merge(null, conditions, 1L, Instant.EPOCH));
        return status;
    }

    private PodTemplateSpec template() {
        return RedisStatefulSet.desired(cluster, "redis", 6, NodeConfig.initial(cluster))
                .getSpec()
                .getTemplate();
    }

    private List<NetworkPolicyIngressRule> rules() {
        return ClientNetworkPolicy.desired(cluster, Optional.of("redtier-system"))
                .getSpec()
                .getIngress();
    }

    private static List<Integer> ports(NetworkPolicyIngressRule rule) {
        return rule.getPorts().stream().map(port -> port.getPort().getIntVal()).toList();
    }
}
