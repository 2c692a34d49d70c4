package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.runtime.tls.NodeSocketFactory;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** A protection is in effect before the thing that it protects. The embedded cluster enforces no NetworkPolicy. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class ProtectionOrderIT {

    private static final String SPEC = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 64Mi}
            """;
    private static final String MUTUAL_TLS = "tls: {clientCertificates: Required}\n";
    private static final String NO_TLS = "tls: {enabled: false}\n";
    private static final String EXTERNAL = "externalAccess: {type: LoadBalancer, replicas: 1%s}\n";
    private static final String BLOCKED = "podTemplate: {spec: {serviceAccountName: missing}}\n";
    private static final String OPEN = "access: {allowedNamespaces: {from: All}}\n";

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void onlyTheFirstPodsWaitForTheNetworkPolicyAndTheyRequireCertificatesFromTheStart() {
        String foreign = """
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {namespace: policy-first, name: shop-access}
                spec: {podSelector: {matchLabels: {app: mine}}, policyTypes: [Ingress]}
                """;
        kubernetes
                .client()
                .resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: policy-first}")
                .create();
        kubernetes.client().resource(foreign).create();
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "policy-first", SPEC)) {
            shop.awaitCondition("ConfigurationApplied", "False", "NameTaken");
            apply(shop, SPEC + MUTUAL_TLS);
            assertThat(object(shop, StatefulSet.class, "shop").get()).isNull();
            assertThat(shop.condition("NetworkIsolated").orElseThrow().getMessage())
                    .contains("Redis does not start");

            policy(shop).delete();
            shop.awaitHealthy();
            assertRequiresCertificate(shop, shop.binding(), "shop");

            apply(shop, SPEC + MUTUAL_TLS + "networkPolicy: {enabled: false}\n");
            shop.awaitCondition("NetworkIsolated", "False", "Disabled");
            kubernetes.client().resource(foreign).create();
            apply(shop, SPEC + MUTUAL_TLS + "networkPolicy: {enabled: true}\n");
            Resource<StatefulSet> set = object(shop, StatefulSet.class, "shop");
            set.delete();
            eventually("the StatefulSet is repaired without the NetworkPolicy")
                    .until(set::get, found -> found != null && !found.isMarkedForDeletion());
        }
    }

    @Test
    void narrowedAccessAppliesWhileAnotherFieldBlocksTheSpec() {
        String everyNetwork = SPEC + NO_TLS + EXTERNAL.formatted("");
        String oneNetwork = SPEC + NO_TLS + EXTERNAL.formatted(", sourceRanges: [127.0.0.1/8]");
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "narrowed", everyNetwork + OPEN)) {
            Resource<Service> service = object(shop, Service.class, "shop-external");
            Resource<Deployment> proxy = object(shop, Deployment.class, "shop-external");
            eventually().until(() -> proxy.get() != null);
            assertThat(allowsAllNamespaces(shop)).isTrue();

            apply(shop, oneNetwork + BLOCKED);
            assertThat(allowsAllNamespaces(shop)).isFalse();
            assertThat(service.get().getSpec().getLoadBalancerSourceRanges()).containsExactly("127.0.0.0/8");
            shop.awaitCondition("NetworkIsolated", "True", "Applied");

            apply(shop, oneNetwork + OPEN + BLOCKED);
            assertThat(allowsAllNamespaces(shop))
                    .as("wider access applies early")
                    .isFalse();

            apply(shop, oneNetwork);
            assertThat(service.get().getSpec().getLoadBalancerSourceRanges()).containsExactly("127.0.0.0/8");
            apply(shop, everyNetwork + OPEN);
            eventually("the ranges can be removed again")
                    .until(() -> service.get().getSpec().getLoadBalancerSourceRanges(), ranges -> ranges.isEmpty());

            apply(shop, everyNetwork + "paused: true\n");
            shop.awaitCondition("NetworkIsolated", "False", "Outdated");

            apply(shop, SPEC + BLOCKED);
            assertThat(service.get()).isNull();
            assertThat(proxy.get()).isNotNull();
        }
    }

    @Test
    void externalAccessWaitsForTls() {
        String spec = SPEC + "persistence: {mode: AppendOnly, size: 1Gi}\n";
        String published = spec + MUTUAL_TLS + EXTERNAL.formatted("");
        int otherMonth = LocalDate.now(ZoneOffset.UTC).plusMonths(6).getMonthValue();
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "tls-first", spec)) {
            shop.awaitHealthy();
            apply(shop, published + "maintenanceWindow: {start: \"0 3 1 " + otherMonth + " *\"}\n");
            eventually("the address is in the certificate").untilAsserted(() -> assertThat(
                            shop.condition("ExternallyReachable").orElseThrow().getReason())
                    .isNotIn("NoAddress", "NotCertified"));
            assertThat(object(shop, Secret.class, "shop-external").get()).isNull();
            assertThat(object(shop, Deployment.class, "shop-external").get()).isNull();
            shop.awaitCondition("ExternallyReachable", "False", "TlsPending");

            shop.apply(published);
            shop.awaitApplied();
            assertRequiresCertificate(shop, shop.binding(), "shop");
            shop.awaitCondition("ExternallyReachable", "True", "Reachable");
            assertThat(shop.externalBinding().get("uri")).startsWith("rediss://");
            assertRequiresCertificate(shop, shop.externalBinding(), "shop-external");
        }
    }

    @Test
    void aNetworkPolicyForABlockedSpecKeepsThePortsOfAddedContainersOpen() {
        String template = """
                podTemplate:
                  spec:
                    serviceAccountName: missing
                    containers: [{name: agent, image: agent, ports: [{containerPort: 9100}]}]
                """;
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "added-ports", SPEC + template)) {
            shop.awaitCondition("NetworkIsolated", "True", "Applied");

            assertThat(policy(shop).get().getSpec().getIngress().stream()
                            .flatMap(rule -> rule.getPorts().stream())
                            .map(port -> port.getPort().getIntVal()))
                    .contains(9100);
        }
    }

    private static void assertRequiresCertificate(ClusterUnderTest shop, Map<String, String> binding, String service) {
        assertThat(isServed(shop, binding, service, ""))
                .as("a client without a certificate is served")
                .isFalse();
        eventually("a client with the certificate is served")
                .until(() -> isServed(shop, binding, service, binding.get("tls.crt") + binding.get("tls.key")));
        assertThat(isServed(shop, binding, service, "")).isFalse();
    }

    private static boolean isServed(
            ClusterUnderTest shop, Map<String, String> binding, String service, String identity) {
        assertThat(binding).containsEntry("tls", "true");
        NodeSocketFactory sockets = new NodeSocketFactory(
                () -> binding.get("ca.crt"), () -> identity, shop.binding().get("host"));
        try (Jedis jedis =
                new Jedis(new HostAndPort(shop.address(service), 6379), new TlsClient(binding).by(sockets))) {
            return jedis.ping().equals("PONG");
        } catch (JedisConnectionException e) {
            return false;
        }
    }

    /** Applies the spec, and waits until the operator has reconciled it. */
    private static void apply(ClusterUnderTest shop, String spec) {
        shop.apply(spec);
        Long generation =
                object(shop, RedisCluster.class, "shop").get().getMetadata().getGeneration();
        eventually().until(() -> shop.status().getObservedGeneration(), generation::equals);
    }

    private static boolean allowsAllNamespaces(ClusterUnderTest shop) {
        return policy(shop).get().getSpec().getIngress().get(0).getFrom().stream()
                .anyMatch(peer -> new LabelSelector().equals(peer.getNamespaceSelector()));
    }

    private static Resource<NetworkPolicy> policy(ClusterUnderTest shop) {
        return object(shop, NetworkPolicy.class, "shop-access");
    }

    private static <T extends HasMetadata> Resource<T> object(ClusterUnderTest shop, Class<T> kind, String name) {
        return shop.client().resources(kind).inNamespace(shop.namespace()).withName(name);
    }
}
