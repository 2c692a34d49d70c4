package io.redtier.operator.policy.ratelimitservice;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyReader;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.admission.Namespaces;
import io.redtier.operator.policy.Settings;
import io.redtier.operator.webhook.InjectionSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceObjectsTest {

    private static final ObjectMeta METADATA = new ObjectMetaBuilder()
            .withNamespace("shop")
            .withName("redtier-ratelimit")
            .build();
    private static final InjectionSettings INJECTION = Settings.with(
                    Map.of("redtier.injection.image-pull-secrets", "registry"))
            .injection();
    private static final String PODS = "pods: [{namespace: traefik, selector: {matchLabels: {app: traefik}}}]";

    @Test
    void byDefaultTwoPodsStayOutOfTheMeshAndFitAQuota() {
        Deployment deployment = deployment(Namespaces.STRICT, policy("a", PODS));
        PodTemplateSpec pod = deployment.getSpec().getTemplate();

        assertThat(deployment.getSpec().getReplicas()).isEqualTo(2);
        assertThat(pod.getMetadata().getLabels()).containsEntry("sidecar.istio.io/inject", "false");
        assertThat(pod.getSpec().getImagePullSecrets()).extracting("name").containsExactly("registry");
        assertThat(pod.getSpec().getContainers().get(0).getResources())
                .isEqualTo(Namespaces.resources("cpu: 50m, memory: 96Mi", "cpu: '1', memory: 192Mi"));
    }

    @Test
    void theHighestReplicasAndTheOldestResourcesApply() {
        Deployment deployment = deployment(
                NamespaceLimits.NONE,
                policy("c", PODS + ", replicas: 5, resources: {requests: {cpu: '2'}}"),
                policy("b", PODS + ", replicas: 3, resources: {requests: {memory: 512Mi}}"),
                policy("a", PODS));

        assertThat(deployment.getSpec().getReplicas()).isEqualTo(5);
        assertThat(deployment
                        .getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getResources())
                .as("the default limit rises to the request")
                .isEqualTo(Namespaces.resources("cpu: 50m, memory: 512Mi", "memory: 512Mi"));
    }

    @Test
    void onlyTheNamedGatewaysReachTheChecksAndTheMeshTunnel() {
        NetworkPolicy policy = networkPolicy(
                null, policy("a", PODS + ", serviceMesh: Linkerd"), policy("b", PODS + ", networks: [10.1.200.7/18]"));

        assertThat(policy.getSpec().getIngress())
                .containsExactly(
                        rule("""
                        from:
                        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: traefik}}
                          podSelector: {matchLabels: {app: traefik}}
                        - ipBlock: {cidr: 10.1.192.0/18}
                        ports: [{port: 8080, protocol: TCP}, {port: 8081, protocol: TCP}, {port: 4143, protocol: TCP}]
                        """), rule("{from: [{namespaceSelector: {}}], ports: [{port: 9901, protocol: TCP}]}"));
    }

    @Test
    void theKubeletsProbesAreAllowedInIstiosAmbientMode() {
        NetworkPolicy policy = networkPolicy(null, policy("a", PODS + ", serviceMesh: IstioAmbient"));

        assertThat(policy.getSpec().getIngress()).contains(rule("""
                from:
                - ipBlock: {cidr: 169.254.7.127/32}
                - ipBlock: {cidr: "fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128"}
                ports: [{port: 9901, protocol: TCP}]
                """));
    }

    @Test
    void invalidSettingsNeitherLockTheGatewayOutNorOpenTheService() {
        Policy invalid = policy("a", "networks: [10.0.0.300/8]");
        NetworkPolicy before = networkPolicy(null, policy("a", PODS));

        assertThat(invalid.validation().errors())
                .singleElement()
                .asString()
                .startsWith("spec.gateway.networks: \"10.0.0.300/8\"");
        assertThat(networkPolicy(before, invalid)).isEqualTo(before);
        assertThat(networkPolicy(null, invalid).getSpec().getIngress())
                .flatExtracting(NetworkPolicyIngressRule::getPorts)
                .extracting(port -> port.getPort().getIntVal())
                .containsExactly(9901);
    }

    private static NetworkPolicyIngressRule rule(String yaml) {
        return Serialization.unmarshal("---\n" + yaml, NetworkPolicyIngressRule.class);
    }

    private static Deployment deployment(NamespaceLimits limits, Policy... policies) {
        return ServiceDeployment.of(
                METADATA, ServiceSettings.of(List.of(policies), List.of(policies)), INJECTION, limits);
    }

    private static NetworkPolicy networkPolicy(NetworkPolicy current, Policy... policies) {
        return ServiceNetworking.networkPolicy(
                METADATA, ServiceSettings.of(List.of(policies), List.of(policies)), current);
    }

    /** Policies of the same age are ordered by name. */
    private static Policy policy(String name, String gateway) {
        return PolicyReader.read(Serialization.unmarshal("""
                metadata: {namespace: shop, name: %s}
                spec:
                  clusterRef: {name: redis}
                  targetRefs: [{group: networking.k8s.io, kind: Ingress, name: shop}]
                  gateway: {%s}
                  limits:
                    per-ip: {algorithm: FixedWindow, rate: {limit: 10, window: 1m}, key: [{from: ClientIp}]}
                """.formatted(name, gateway), RateLimitPolicy.class));
    }
}
