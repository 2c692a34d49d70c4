package io.redtier.operator.rediscluster.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.CommonMetadata;
import io.redtier.crds.rediscluster.ExternalAccessSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.ReplicaReads;
import io.redtier.crds.rediscluster.ServicesSpec;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.externalaccess.ExternalService;
import io.redtier.operator.rediscluster.resources.Services;
import org.junit.jupiter.api.Test;

class ServiceOptionsTest {

    private final RedisCluster cluster = Specs.sentinel();

    @Test
    void eachServiceGetsOnlyItsOwnSettings() {
        cluster.getSpec()
                .setCommonMetadata(Serialization.unmarshal("labels: {team: all, tier: data}", CommonMetadata.class));
        services("""
                primary: {labels: {team: shop}, ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv6, IPv4]}
                sentinel: {annotations: {service.kubernetes.io/topology-mode: Auto}}
                headless: {labels: {scrape: "no"}}
                """);

        Service primary = Services.PrimaryService.desired(cluster);
        assertThat(primary.getMetadata().getLabels())
                .containsEntry("team", "shop")
                .containsEntry("tier", "data");
        assertThat(primary.getSpec().getIpFamilyPolicy()).isEqualTo("RequireDualStack");
        assertThat(primary.getSpec().getIpFamilies()).containsExactly("IPv6", "IPv4");
        assertThat(read().getMetadata().getLabels()).containsEntry("team", "all");
        assertThat(read().getSpec().getIpFamilyPolicy()).isNull();
        assertThat(Services.SentinelService.desired(cluster).getMetadata().getAnnotations())
                .containsEntry("service.kubernetes.io/topology-mode", "Auto");
        assertThat(Services.NodesService.desired(cluster).getMetadata().getLabels())
                .containsEntry("scrape", "no");
        assertThat(Services.SentinelNodesService.desired(cluster).getMetadata().getLabels())
                .containsEntry("scrape", "no");
    }

    @Test
    void onlyTheReadServicePrefersTheZoneAndOnlyOnRequest() {
        assertThat(read().getSpec().getTrafficDistribution()).isNull();

        cluster.getSpec().setReplicaReads(ReplicaReads.PreferSameZone);
        assertThat(read().getSpec().getTrafficDistribution()).isEqualTo("PreferClose");
        assertThat(Services.PrimaryService.desired(cluster).getSpec().getTrafficDistribution())
                .isNull();

        services("read: {trafficDistribution: PreferSameNode}");
        assertThat(read().getSpec().getTrafficDistribution()).isEqualTo("PreferSameNode");
    }

    @Test
    void theExternalServiceGetsItsClassPolicyAndNodePorts() {
        cluster.getSpec().setExternalAccess(Serialization.unmarshal("""
                type: LoadBalancer
                loadBalancerClass: service.k8s.aws/nlb
                externalTrafficPolicy: Local
                ipFamilies: [IPv6]
                annotations: {scheme: internal}
                nodePorts: {redis: 30379, sentinel: 30381, firstRedisPod: 30400, firstSentinelPod: 30500}
                """, ExternalAccessSpec.class));

        Service service = ExternalService.desired(cluster, 2);

        assertThat(service.getSpec().getLoadBalancerClass()).isEqualTo("service.k8s.aws/nlb");
        assertThat(service.getSpec().getExternalTrafficPolicy()).isEqualTo("Local");
        assertThat(service.getSpec().getIpFamilies()).containsExactly("IPv6");
        assertThat(service.getMetadata().getAnnotations()).containsEntry("scheme", "internal");
        assertThat(service.getSpec().getPorts())
                .extracting(ServicePort::getName, ServicePort::getNodePort)
                .containsExactly(
                        tuple("redis", 30379),
                        tuple("read", null),
                        tuple("sentinel", 30381),
                        tuple("sentinel-0", 30500),
                        tuple("sentinel-1", 30501),
                        tuple("sentinel-2", 30502),
                        tuple("redis-0", 30400),
                        tuple("redis-1", 30401));
    }

    private void services(String yaml) {
        cluster.getSpec().setServices(Serialization.unmarshal(yaml, ServicesSpec.class));
    }

    private Service read() {
        return Services.ReadService.desired(cluster, true);
    }
}
